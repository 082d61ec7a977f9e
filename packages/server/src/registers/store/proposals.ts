/** Changes of rule files that wait for approvals. */
import { putRows } from "../../db/sql/rows.ts";
import { fromJson, type RegisterSql, type StoreContext } from "./context.ts";
import type { Proposal } from "./values.ts";

/** Inserts or replaces it. */
export function putProposal({ write }: StoreContext, { register, id, text, approvals, time }: Proposal): Promise<void> {
  const row = { register, id, text, approvals: JSON.stringify(approvals), time };
  return write((on) => putRows(on, "proposals", ["register", "id"], [row]));
}

/** The earliest first. */
export async function listProposals({ db }: RegisterSql, register: string): Promise<Proposal[]> {
  const query = db.selectFrom("proposals").select(["register", "id", "text as text", "approvals", "time"]);
  const rows = await query.where("register", "=", register).orderBy("time").orderBy("id").execute();
  return rows.map(({ approvals, ...row }) => ({ ...row, approvals: fromJson(approvals) }));
}

export async function dropProposals({ write }: StoreContext, register: string): Promise<void> {
  await write(({ db }) => db.deleteFrom("proposals").where("register", "=", register).execute());
}
