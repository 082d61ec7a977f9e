/** Writes the rows that follow from an entry once it is in the log. Everything here runs within a transaction. */
import { decodeHex } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import { parseErasure, type RecordState } from "@attestry/core/register";
import { addMissingRows, inPieces } from "../../db/sql/rows.ts";
import { writeItems } from "../../log/state/items.ts";
import type { RegisterSql } from "./context.ts";
import { type ItemChange, items, writeItem } from "./item-kinds.ts";

/** An entry waiting to enter the log, with its signed statement. */
export interface NewPending {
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
  readonly changes: readonly ItemChange[];
}

export interface Pending extends NewPending {
  /** The position in the queue. Entries are settled in this order. */
  readonly place: number;
}

interface Logged extends Pending {
  readonly entry: number;
}

/**
 * Applies the entries in order. Consecutive steps of one register are written together. If somebody has inserted a row
 * with the key of a new one, it is left alone and fails its check later; an error here would stop all registers.
 */
export async function applyLogged(on: RegisterSql, logged: readonly Logged[]): Promise<void> {
  let steps: Logged[] = [];
  for (const [at, one] of logged.entries()) {
    const { kind, register, body, entry } = one;
    if (kind === "rules")
      await addMissingRows(on, "rules", ["entry"], [{ entry, register, text: new TextDecoder().decode(body) }]);
    if (kind === "erasure") await erase(on, one);
    for (const change of one.changes) await writeItem(on, change);
    if (kind !== "step") continue;
    steps.push(one);
    const next = logged[at + 1];
    if (next?.kind === "step" && next.register === register) continue;
    await addSteps(on, register, steps);
    steps = [];
  }
}

async function erase(on: RegisterSql, { body, entry }: Logged): Promise<void> {
  const { register, record, digests } = parseErasure(body);
  for (const some of inPieces(
    on.dialect,
    digests.map((digest) => decodeHex(digest)),
  ))
    await on.db.deleteFrom("secrets").where("digest", "in", some).execute();
  await addMissingRows(on, "erasures", ["entry"], [{ entry, register, record, body }]);
}

async function addSteps(on: RegisterSql, register: string, steps: readonly Logged[]): Promise<void> {
  const rows = steps.map(({ number, body, entry }) => ({ register, number, step: body, entry }));
  await addMissingRows(on, "steps", ["register", "number"], rows);
  const touched = steps.flatMap(({ number, after }) => after.map((one) => ({ register, record: one.number, number })));
  await addMissingRows(on, "touched", ["register", "record", "number"], touched);
  const newest = new Map(steps.flatMap(({ after }) => after).map((one) => [one.number, one]));
  await writeItems(on, items.record, register, newest, ({ version }) => version === 1);
}
