/** Courts' orders, with the records that they name. */
import { fromJson, type RegisterSql } from "./context.ts";
import type { RegisterTables } from "./schema.ts";
import type { StoredOrder } from "./values.ts";

export async function readOrder(
  { db }: RegisterSql,
  register: string,
  number: string,
): Promise<StoredOrder | undefined> {
  const query = db.selectFrom("orders").selectAll().where("register", "=", register).where("number", "=", number);
  return (await query.execute()).map(fromRow)[0];
}

/** The numbers of the orders that name the record, or of all orders of the register; sorted. */
export async function listOrderNumbers({ db }: RegisterSql, register: string, record?: string): Promise<string[]> {
  const query =
    record === undefined
      ? db.selectFrom("orders").select("number").where("register", "=", register)
      : db.selectFrom("ordered").select("number").where("register", "=", register).where("record", "=", record);
  return (await query.execute()).map(({ number }) => number).sort();
}

function fromRow({ approvals, ended, applications, ...row }: RegisterTables["orders"]): StoredOrder {
  return { ...row, approvals: fromJson(approvals), ended: ended ?? undefined, applications: fromJson(applications) };
}
