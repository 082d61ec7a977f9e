/** Changes of rule files that wait for approvals. */
import { fromJson, type RegisterSql } from "./context.ts";
import { byTime, type Proposal } from "./values.ts";

/** The earliest first. */
export async function listProposals({ db }: RegisterSql, register: string): Promise<Proposal[]> {
  const query = db.selectFrom("proposals").select(["register", "id", "text as text", "approvals", "time"]);
  const rows = await query.where("register", "=", register).execute();
  return rows
    .map(({ approvals, ...row }): Proposal => ({ ...row, approvals: fromJson(approvals) }))
    .sort(byTime(({ id }) => id));
}
