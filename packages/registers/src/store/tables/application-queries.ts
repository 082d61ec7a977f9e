/** Applications, with the values that came with them. */

import { runPrepared, splitIntoBatches } from "@attestry/platform/internal/db";
import { deleteRows, limitRows, selectRows } from "@attestry/platform/internal/sql";
import { fromApplicationRow as fromRow } from "./application-rows.ts";
import type { RegisterSql, RegisterStore } from "./store-types.ts";
import type { StoredApplication } from "./stored-types.ts";

/** The states of applications that have priority over later ones. */
const pendingStates = ["waiting", "submitted"];
const allStates = ["received", ...pendingStates, "registered", "refused"];

/** An application that is not in the log, with its seal. */
export async function readUnsignedApplication(
  sql: RegisterSql,
  register: string,
  number: number,
): Promise<{ readonly application: StoredApplication; readonly seal: string } | undefined> {
  const row = (await selectRows(sql, "applications", { register, number })).find(({ seal }) => seal !== "");
  return row && { application: fromRow(row), seal: row.seal };
}

export interface ApplicationFilter {
  readonly record?: string | undefined;
  readonly state?: StoredApplication["state"] | undefined;
  readonly before?: number | undefined;
}

/**
 * Newest first. Applications in the state `received` are omitted, unless the filter asks for that state: it then
 * returns those that have a signature. The filter `waiting` includes `submitted`.
 */
export async function listApplications(
  { db, dialect }: RegisterSql,
  register: string,
  { record, state, before = Number.MAX_SAFE_INTEGER }: ApplicationFilter,
  limit: number,
): Promise<StoredApplication[]> {
  let query = db
    .selectFrom("applications")
    .selectAll()
    .where("register", "=", register)
    .where("number", "<", before)
    .where(state === "received" ? "approvals" : "state", "<>", state === "received" ? "[]" : "received");
  const states = state === undefined ? allStates : state === "waiting" ? pendingStates : [state];
  if (record !== undefined || !states.includes("registered")) {
    // These are few. Without the subquery, SQLite would pass all applications in the order of their numbers.
    const numbers = db.selectFrom("applications").select("number").where("state", "in", states);
    const inRegister = numbers.where("register", "=", register);
    query = query.where("number", "in", record === undefined ? inRegister : inRegister.where("record", "=", record));
  } else if (state !== undefined) query = query.where("state", "=", state);
  return (await limitRows(dialect, query.orderBy("number", "desc"), limit).execute()).map(fromRow);
}

/** Pending applications, oldest first: those that touch any of these records, or all of the register. */
export async function listWaiting(
  sql: RegisterSql,
  register: string,
  records?: readonly string[],
): Promise<StoredApplication[]> {
  const pages =
    records === undefined
      ? [selectWaiting(sql, register).execute()]
      : splitIntoBatches(sql.dialect, records, 2).map((chunk) =>
          runPrepared(sql, "waiting on records", [register, ...chunk], ([register, ...records]) =>
            selectWaitingOn(sql, register, records),
          ),
        );
  const rows = (await Promise.all(pages)).flat();
  // Sorted here: with ORDER BY, SQLite would scan all applications in the order of their numbers.
  return [...new Map(rows.map((row) => [row.number, row])).values()].sort((a, b) => a.number - b.number).map(fromRow);
}

/** The pending applications, and those that have been pending and may become so again. */
export async function listUndecidedNumbers({ db }: RegisterSql, register: string): Promise<number[]> {
  const rows = await db
    .selectFrom("applications")
    .select("number")
    .where("state", "in", ["received", ...pendingStates])
    .where("register", "=", register)
    .where("seal", "=", "")
    .execute();
  return rows.map(({ number }) => number);
}

const selectWaiting = ({ db }: RegisterSql, register: string) =>
  db.selectFrom("applications").selectAll().where("state", "in", pendingStates).where("register", "=", register);

function selectWaitingOn(sql: RegisterSql, register: string, records: readonly string[]) {
  const byOtherRecord = sql.db
    .selectFrom("also_about")
    .crossJoin("applications") // makes SQLite read the tables in this order
    .selectAll("applications")
    .whereRef("applications.register", "=", "also_about.register")
    .whereRef("applications.number", "=", "also_about.number")
    .where("also_about.register", "=", register)
    .where("state", "in", pendingStates)
    .where("also_about.record", "in", records);
  return selectWaiting(sql, register).where("record", "in", records).unionAll(byOtherRecord);
}

/** Deletes unsigned applications from before that time, with their secrets. */
export function dropUnsignedBefore({ write }: RegisterStore, before: number): Promise<number> {
  return write((sql) =>
    deleteApplications(sql, [selectUnlogged(sql).where("state", "=", "received").where("time", "<", before)]),
  );
}

/** Deletes those of these applications that are not in the log, with their secrets. Returns how many. */
export function dropUnlogged({ write }: RegisterStore, register: string, numbers: readonly number[]): Promise<number> {
  return write((sql) => {
    const registerQuery = selectUnlogged(sql).where("register", "=", register);
    return deleteApplications(
      sql,
      splitIntoBatches(sql.dialect, numbers).map((chunk) => registerQuery.where("number", "in", chunk)),
    );
  });
}

const selectUnlogged = ({ db }: RegisterSql) =>
  db.selectFrom("applications").select(["register", "number"]).where("seal", "<>", "");

async function deleteApplications(
  sql: RegisterSql,
  queries: readonly ReturnType<typeof selectUnlogged>[],
): Promise<number> {
  const keys = (await Array.fromAsync(queries, (query) => query.execute())).flat();
  for (const key of keys)
    for (const table of ["applications", "applied_secrets", "also_about"] as const) await deleteRows(sql, table, key);
  return keys.length;
}
