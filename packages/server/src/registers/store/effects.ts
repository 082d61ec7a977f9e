/** Writes the rows that follow from an entry once it is in the log. Everything here runs within a transaction. */
import { decodeHex } from "@attestry/core";
import { parseErasure, type RecordState } from "@attestry/core/register";
import { addMissingRows, inPieces, putRows } from "../../db/sql/rows.ts";
import { likenessOf } from "../fields/likeness.ts";
import { filedFieldsOf } from "../fields/places.ts";
import type { RegisterSql } from "./context.ts";
import { writeItem } from "./items.ts";
import { type DerivedStep, keysOf, type Pending } from "./values.ts";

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
  await writeDerived(on, register, steps, { mayExist: false });
}

/**
 * Writes the records that result from steps, and their search keys.
 * @param mayExist whether even records of version 1 may have rows already
 */
export async function writeDerived(
  on: RegisterSql,
  register: string,
  steps: readonly DerivedStep[],
  { mayExist }: { readonly mayExist: boolean },
): Promise<void> {
  const touched = steps.flatMap(({ number, after }) => after.map((one) => ({ register, record: one.number, number })));
  await addMissingRows(on, "touched", ["register", "record", "number"], touched);
  const newest = [...new Map(steps.flatMap(({ after }) => after).map((one) => [one.number, one])).values()];
  const records = newest.map((one) => ({ register, record: one.number, state: JSON.stringify(one) }));
  await putRows(on, "records", ["register", "record"], records);

  const changed = newest.filter(({ version }) => mayExist || version > 1).map(({ number }) => number);
  for (const some of inPieces(on.dialect, changed))
    for (const table of ["found_by", "likenesses"] as const)
      await on.db.deleteFrom(table).where("register", "=", register).where("record", "in", some).execute();
  const keys = newest.flatMap((one) => keysOf(one).map((key) => ({ register, key, record: one.number })));
  await addMissingRows(on, "found_by", ["register", "key", "record"], keys);
  const digests = (fieldsOf: (record: RecordState) => RecordState["fields"]) =>
    newest.flatMap((one) =>
      fieldsOf(one).map(({ digest }) => ({ register, digest: decodeHex(digest), record: one.number })),
    );
  await addMissingRows(on, "likenesses", ["register", "record", "digest"], digests(likenessOf));
  // Rows for a record's earlier places stay, since they cannot be found from the record. Readers check the record's
  // current content.
  await addMissingRows(on, "places", ["register", "digest", "record"], digests(filedFieldsOf));
}
