/** Reads the stored content of the log's entries: steps, rule files and erasures. */

import { encodeUtf8 } from "@attestry/core";
import { runPrepared, splitIntoBatches } from "@attestry/platform/internal/db";
import { limitRows } from "@attestry/platform/internal/sql";
import type { StoredStep } from "../../model/history-step.ts";
import type { RegisterTables } from "./register-schema.ts";
import type { RegisterSql } from "./store-types.ts";
import type { LoggedStep, StoredEntry } from "./stored-types.ts";

/** Oldest first. @param afterEntry only rule files whose log entry is later than this one */
export function listRules({ db }: RegisterSql, afterEntry = -1): Promise<RegisterTables["rules"][]> {
  const query = db.selectFrom("rules").select(["register", "text as text", "entry"]);
  return query.where("entry", ">", afterEntry).orderBy("entry").execute();
}

/** All steps that changed a record, in log order, which may differ from the order of arrival. */
export async function readSteps(sql: RegisterSql, register: string, record: string): Promise<StoredStep[]> {
  return (await selectSteps(sql, register, [record])).map(({ number, step, entry }) => ({ number, step, entry }));
}

/** As `readSteps`, for many records at once. */
export async function readHistories(
  sql: RegisterSql,
  register: string,
  records: readonly string[],
): Promise<ReadonlyMap<string, readonly StoredStep[]>> {
  const pages = await Promise.all(
    splitIntoBatches(sql.dialect, records).map((chunk) => selectSteps(sql, register, chunk)),
  );
  return Map.groupBy(pages.flat(), ({ record }) => record);
}

async function selectSteps(sql: RegisterSql, register: string, records: readonly string[]) {
  const rows = await runPrepared(sql, "steps of records", [register, ...records], ([register, ...records]) =>
    sql.db
      .selectFrom("touched")
      .crossJoin("steps") // makes SQLite read the tables in this order
      .select(["record", "steps.number", "step", "entry"])
      .whereRef("steps.register", "=", "touched.register")
      .whereRef("steps.number", "=", "touched.number")
      .where("touched.register", "=", register)
      .where("record", "in", records),
  );
  return rows.sort((a, b) => a.entry - b.entry);
}

/** Steps, rule files and erasures by their entries in the log. */
export async function scanEntries(
  { db, dialect }: RegisterSql,
  afterEntry: number,
  limit: number,
): Promise<StoredEntry[]> {
  const steps = db.selectFrom("steps").select(["entry", "step as bytes"]).where("entry", ">", afterEntry);
  const rules = db.selectFrom("rules").select(["entry", "text as text"]).where("entry", ">", afterEntry);
  const erasures = db.selectFrom("erasures").select(["entry", "body as bytes"]).where("entry", ">", afterEntry);
  const [stepRows, ruleRows, erasureRows] = await Promise.all([
    limitRows(dialect, steps.orderBy("entry"), limit).execute(),
    limitRows(dialect, rules.orderBy("entry"), limit).execute(),
    limitRows(dialect, erasures.orderBy("entry"), limit).execute(),
  ]);
  const texts = ruleRows.map(({ entry, text }): StoredEntry => ({ entry, bytes: encodeUtf8(text) }));
  return [...stepRows, ...texts, ...erasureRows].sort((a, b) => a.entry - b.entry).slice(0, limit);
}

/** A page of steps, in log order. */
export function scanSteps({ db, dialect }: RegisterSql, afterEntry: number, limit: number): Promise<LoggedStep[]> {
  return limitRows(
    dialect,
    db.selectFrom("steps").selectAll().where("entry", ">", afterEntry).orderBy("entry"),
    limit,
  ).execute();
}

/** The last step in the log. */
export function readNewestStep({ db, dialect }: RegisterSql): Promise<LoggedStep | undefined> {
  return limitRows(dialect, db.selectFrom("steps").selectAll().orderBy("entry", "desc"), 1).executeTakeFirst();
}

/** The steps at these entries of the log, in its order. */
export async function readStepsAt({ db, dialect }: RegisterSql, entries: readonly number[]): Promise<LoggedStep[]> {
  const pages = splitIntoBatches(dialect, entries).map((chunk) =>
    db.selectFrom("steps").selectAll().where("entry", "in", chunk),
  );
  return (await Promise.all(pages.map((page) => page.execute()))).flat().sort((a, b) => a.entry - b.entry);
}
