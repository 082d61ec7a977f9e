/** Applications, with the values that came with them. */
import { take } from "../../db/sql/dialect.ts";
import { addMissingRows, inPieces, insertRows, putRows } from "../../db/sql/rows.ts";
import { othersOf } from "../fields/other-records.ts";
import { fromJson, type RegisterSql, type StoreContext } from "./context.ts";
import { addNews } from "./news-rows.ts";
import type { RegisterTables } from "./schema.ts";
import { toSecretRow } from "./secret-rows.ts";
import type { Application, Secret } from "./values.ts";

/** The states of applications that hold a place in line. */
const pending = ["waiting", "submitted"];

export async function readApplication(
  { db }: RegisterSql,
  register: string,
  number: number,
): Promise<Application | undefined> {
  const query = db.selectFrom("applications").selectAll().where("register", "=", register).where("number", "=", number);
  return (await query.execute()).map(fromRow)[0];
}

/**
 * Inserts or replaces it, and stores the event of its new state.
 * @param secrets the values behind its step's hashes: permanent once it is registered, deleted if it is refused
 */
export function putApplication(
  { write }: StoreContext,
  application: Application,
  secrets: readonly Secret[] = [],
): Promise<void> {
  const { register, number, record, time, step, approvals, state, reason, reasonCode = "UNKNOWN" } = application;
  const row = {
    register,
    number,
    record,
    time,
    step,
    approvals: JSON.stringify(approvals),
    state,
    reason,
    reason_code: reasonCode,
  };
  return write(async (on) => {
    await putRows(on, "applications", ["register", "number"], [row]);
    const applied = secrets.map((secret) => ({ register, number, ...toSecretRow(on, secret) }));
    if (state !== "refused") await insertRows(on, "applied_secrets", applied);
    else
      await on.db.deleteFrom("applied_secrets").where("register", "=", register).where("number", "=", number).execute();
    if (state !== "received") return addNews(on, state === "submitted" ? "waiting" : state, application);
    const others = othersOf(step).map((other) => ({ register, record: other, number }));
    await addMissingRows(on, "also_about", ["register", "record", "number"], others);
  });
}

export interface ApplicationFilter {
  readonly record?: string | undefined;
  readonly state?: Application["state"] | undefined;
  readonly before?: number | undefined;
}

/** Newest first, without those that no party has signed. `waiting` includes `submitted`. */
export async function listApplications(
  { db, dialect }: RegisterSql,
  register: string,
  { record, state, before = Number.MAX_SAFE_INTEGER }: ApplicationFilter,
  limit: number,
): Promise<Application[]> {
  let query = db
    .selectFrom("applications")
    .selectAll()
    .where("register", "=", register)
    .where("number", "<", before)
    .where("state", "<>", "received");
  if (record !== undefined) query = query.where("record", "=", record);
  if (state !== undefined) query = query.where("state", "in", state === "waiting" ? pending : [state]);
  return (await take(dialect, query.orderBy("number", "desc"), limit).execute()).map(fromRow);
}

/** Pending applications, oldest first: those that touch any of these records, or all of the register. */
export async function listWaiting(
  { db, dialect }: RegisterSql,
  register: string,
  records?: readonly string[],
): Promise<Application[]> {
  const own = db.selectFrom("applications").selectAll().where("state", "in", pending).where("register", "=", register);
  const others = db
    .selectFrom("also_about")
    .crossJoin("applications") // makes SQLite read the tables in this order
    .selectAll("applications")
    .whereRef("applications.register", "=", "also_about.register")
    .whereRef("applications.number", "=", "also_about.number")
    .where("also_about.register", "=", register)
    .where("state", "in", pending);
  const queries =
    records === undefined
      ? [own]
      : inPieces(dialect, records, 2).map((some) =>
          own.where("record", "in", some).unionAll(others.where("also_about.record", "in", some)),
        );
  const rows = (await Promise.all(queries.map((query) => query.execute()))).flat();
  // Sorted here: with ORDER BY, SQLite would walk through all applications by their numbers.
  return [...new Map(rows.map((row) => [row.number, row])).values()].sort((a, b) => a.number - b.number).map(fromRow);
}

/** Deletes unsigned applications from before that time, with their secrets. Runs at most once a minute. */
export async function dropReceived(store: StoreContext, before: number): Promise<void> {
  if (before < store.droppedUntil + 60) return;
  store.droppedUntil = before;
  await store.write(async ({ db }) => {
    const old = db.selectFrom("applications").select(["register", "number"]).where("state", "=", "received");
    for (const { register, number } of await old.where("time", "<", before).execute())
      for (const table of ["applications", "applied_secrets", "also_about"] as const)
        await db.deleteFrom(table).where("register", "=", register).where("number", "=", number).execute();
  });
}

function fromRow({ approvals, reason_code: reasonCode, ...row }: RegisterTables["applications"]): Application {
  return { ...row, approvals: fromJson(approvals), reasonCode } as Application;
}
