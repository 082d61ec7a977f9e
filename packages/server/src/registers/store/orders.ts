/** Courts' orders, with the records that they name. */
import { addMissingRows, putRows } from "../../db/sql/rows.ts";
import { fromJson, type RegisterSql, type StoreContext } from "./context.ts";
import type { RegisterTables } from "./schema.ts";
import type { KeptOrder } from "./values.ts";

/** Inserts or replaces it. @param records the records that it names, besides those already stored */
export function putOrder({ write }: StoreContext, order: KeptOrder, records: readonly string[]): Promise<void> {
  const { register, number, body, time, ended = null } = order;
  const [approvals, applications] = [JSON.stringify(order.approvals), JSON.stringify(order.applications)];
  const named = records.map((record) => ({ register, record, number }));
  return write(async (on) => {
    await putRows(
      on,
      "orders",
      ["register", "number"],
      [{ register, number, body, approvals, time, ended, applications }],
    );
    await addMissingRows(on, "ordered", ["register", "record", "number"], named);
  });
}

export async function readOrder({ db }: RegisterSql, register: string, number: string): Promise<KeptOrder | undefined> {
  const query = db.selectFrom("orders").selectAll().where("register", "=", register).where("number", "=", number);
  return (await query.execute()).map(fromRow)[0];
}

/** All that name the record. */
export async function listOrders({ db }: RegisterSql, register: string, record: string): Promise<KeptOrder[]> {
  const query = db
    .selectFrom("ordered")
    .innerJoin("orders", (join) =>
      join.onRef("orders.register", "=", "ordered.register").onRef("orders.number", "=", "ordered.number"),
    )
    .selectAll("orders")
    .where("ordered.register", "=", register)
    .where("record", "=", record);
  return (await query.orderBy("ordered.number").execute()).map(fromRow);
}

function fromRow({ approvals, ended, applications, ...row }: RegisterTables["orders"]): KeptOrder {
  return { ...row, approvals: fromJson(approvals), ended: ended ?? undefined, applications: fromJson(applications) };
}
