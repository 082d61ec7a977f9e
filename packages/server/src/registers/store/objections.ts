/** Objections to applications. */
import { putRows } from "../../db/sql/rows.ts";
import { fromJson, type RegisterSql, type StoreContext } from "./context.ts";
import type { RegisterTables } from "./schema.ts";
import type { Objection } from "./values.ts";

/** Adds it, or replaces that party's earlier objection. */
export function putObjection({ write }: StoreContext, objection: Objection): Promise<void> {
  const { register, application, party, reason, time, signed, settled = null } = objection;
  const row = { register, application, party, reason, time, signed: JSON.stringify(signed), settled };
  return write((on) => putRows(on, "objections", ["register", "application", "party"], [row]));
}

/** The open objections of a whole register, oldest first. */
export async function listOpenObjections({ db }: RegisterSql, register: string): Promise<Objection[]> {
  const query = db.selectFrom("objections").selectAll().where("register", "=", register);
  return (await query.where("settled", "is", null).orderBy("time").execute()).map(fromRow);
}

/** The objections to one application, oldest first. */
export async function listObjections({ db }: RegisterSql, register: string, application: number): Promise<Objection[]> {
  const query = db.selectFrom("objections").selectAll().where("register", "=", register);
  return (await query.where("application", "=", application).orderBy("time").execute()).map(fromRow);
}

function fromRow({ signed, settled, ...row }: RegisterTables["objections"]): Objection {
  return { ...row, signed: fromJson(signed), settled: settled ?? undefined };
}
