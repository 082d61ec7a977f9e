/**
 * Handles a database that lost data: a delayed standby took over, or an older copy was restored. The process that knew
 * a newer head tells all notaries through the row of `log`: it stores the size that the log had, negated. No batch
 * matches a negative size, so nobody extends the log until an operator has decided.
 */
import { AttestryError } from "@attestry/core";
import type { Database } from "@attestry/platform/internal/db";
import type { Head } from "../log-store.ts";
import type { LogSql } from "./log-sql-dialect.ts";

const recoveryHint =
  "Restore the newest copy: the server that failed may still have it. If it is lost for good, go on with a successor log (docs/reference/recovery.md#a-successor).";

/** The error message for a negative size in the row of `log`. */
export function describeLoss(size: number): string {
  return `A notary had seen ${-size} entries, and the database lacks some of them: it is an older copy, or was a delayed standby. Registration has stopped. ${recoveryHint}`;
}

/** @throws FATAL_CORRUPT when a process has reported that the log lost entries */
export function checkNoLoss(size: number): void {
  if (size < 0) throw new AttestryError("FATAL_CORRUPT", describeLoss(size), { data: { had: -size } });
}

/** Stops all notaries from extending the log. */
export async function reportLoss(database: Database, sql: LogSql, lostHead: Pick<Head, "size">): Promise<void> {
  await database.query(sql.reportLoss, [-lostHead.size]);
}
