/** Objections to applications. */
import { fromJson, type RegisterSql } from "./context.ts";
import type { RegisterTables } from "./schema.ts";
import { byTime, type Objection } from "./values.ts";

/** The objections to one application, oldest first. */
export async function listObjections({ db }: RegisterSql, register: string, application: number): Promise<Objection[]> {
  const query = db.selectFrom("objections").selectAll().where("register", "=", register);
  const rows = await query.where("application", "=", application).execute();
  return rows.map(fromRow).sort(byTime(({ party }) => party));
}

function fromRow({ signed, settled, ...row }: RegisterTables["objections"]): Objection {
  return { ...row, signed: fromJson(signed), settled: settled ?? undefined };
}
