/** Writes the rows that follow from an entry once it is in the log. Everything here runs within a transaction. */
import { decodeHex } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import { parseErasure, type RecordState } from "@attestry/core/register";
import { writeItems } from "@attestry/notary/internal/collections";
import { addMissingRows, splitIntoBatches } from "@attestry/platform/internal/db";
import { itemKinds, type RegisterItemChange, writeItem } from "./item-kinds.ts";
import type { RegisterSql } from "./store-types.ts";

/** An entry waiting to enter the log, with its signed statement. */
export interface NewPendingEntry {
  /** `outdated`: marks an extract as no longer current. `state`: has only facts. */
  readonly kind: "rules" | "step" | "outdated" | "erasure" | "state";
  readonly register: string;
  /** The step's number, the rule file's version, or the outdated extract's log entry; otherwise 0. */
  readonly number: number;
  readonly statement: Uint8Array;
  /** The statement's facts, to spare parsing it. They have no column. */
  readonly facts?: readonly StatedFact[];
  /** The rule file, the registered step, or the erasure; empty for `outdated`, and random bytes for `state`. */
  readonly body: Uint8Array;
  /** The records as they are after the step, its own first. */
  readonly after: readonly RecordState[];
  /** The other items as they are after the entry. */
  readonly changes: readonly RegisterItemChange[];
}

export interface PendingEntry extends NewPendingEntry {
  /** The position in the queue. Entries are settled in this order. */
  readonly place: number;
}

interface LoggedPendingEntry extends PendingEntry {
  readonly entry: number;
}

/**
 * Applies the entries in order. Consecutive steps of one register are written together. If somebody has inserted a row
 * with the key of a new one, it is left alone and fails its check later; an error here would stop all registers.
 */
export async function applyLoggedEntries(
  sql: RegisterSql,
  loggedEntries: readonly LoggedPendingEntry[],
): Promise<void> {
  let steps: LoggedPendingEntry[] = [];
  for (const [index, loggedEntry] of loggedEntries.entries()) {
    const { kind, register, body, entry } = loggedEntry;
    if (kind === "rules")
      await addMissingRows(sql, "rules", ["entry"], [{ entry, register, text: new TextDecoder().decode(body) }]);
    if (kind === "erasure") await applyErasure(sql, loggedEntry);
    for (const change of loggedEntry.changes) await writeItem(sql, change);
    if (kind !== "step") continue;
    steps.push(loggedEntry);
    const next = loggedEntries[index + 1];
    if (next?.kind === "step" && next.register === register) continue;
    await addSteps(sql, register, steps);
    steps = [];
  }
}

async function applyErasure(sql: RegisterSql, { body, entry }: LoggedPendingEntry): Promise<void> {
  const { register, record, digests } = parseErasure(body);
  const digestBytes = digests.map((digest) => decodeHex(digest));
  for (const chunk of splitIntoBatches(sql.dialect, digestBytes))
    await sql.db.deleteFrom("secrets").where("digest", "in", chunk).execute();
  await addMissingRows(sql, "erasures", ["entry"], [{ entry, register, record, body }]);
}

async function addSteps(sql: RegisterSql, register: string, steps: readonly LoggedPendingEntry[]): Promise<void> {
  const rows = steps.map(({ number, body, entry }) => ({ register, number, step: body, entry }));
  await addMissingRows(sql, "steps", ["register", "number"], rows);
  const touchedRows = steps.flatMap(({ number, after }) =>
    after.map((record) => ({ register, record: record.number, number })),
  );
  await addMissingRows(sql, "touched", ["register", "record", "number"], touchedRows);
  const newestRecords = new Map(steps.flatMap(({ after }) => after).map((record) => [record.number, record]));
  await writeItems(sql, itemKinds.record, register, newestRecords, ({ version }) => version === 1);
}
