/** State derived from steps, in a shared database: the resulting records and their search keys. */
import { decodeHex } from "@attestry/core";
import type { RecordState } from "@attestry/core/register";
import { likenessOf } from "../fields/likeness.ts";
import { soughtFieldsOf } from "../fields/places.ts";
import { type DerivedStep, keysOf } from "../store.ts";
import { inPieces, insertAll, toBytes } from "./rows.ts";
import type { RegisterKind, Writing } from "./tables.ts";

/** @param isAnew whether some rows may already exist */
export async function putSteps(
  tables: Writing,
  kind: RegisterKind,
  register: string,
  steps: readonly DerivedStep[],
  isAnew = false,
): Promise<void> {
  const known = isAnew ? await readTouched(tables, register, steps) : new Set();
  const touched = steps.flatMap(({ number, after }) =>
    after.map((record) => ({ register, record: record.number, number })),
  );
  const added = touched.filter(({ record, number }) => !known.has(`${number} ${record}`));
  await insertAll(tables, kind, "register_touched", added);
  const last = new Map(steps.flatMap(({ after }) => after).map((record) => [record.number, record]));
  const records = [...last.values()];
  const changed = records.filter(({ version }) => isAnew || version > 1).map(({ number }) => number);
  for (const some of inPieces(kind, changed))
    for (const table of ["register_record", "register_found_by", "register_place", "register_likeness"] as const)
      await tables.deleteFrom(table).where("register", "=", register).where("record", "in", some).execute();
  const rows = records.map((record) => ({
    register,
    record: record.number,
    since: record.since,
    state: JSON.stringify(record),
  }));
  await insertAll(tables, kind, "register_record", rows);
  const digestsOf = (fields: RecordState["fields"]): Uint8Array[] =>
    [...new Set(fields.map(({ digest }) => digest))].map((digest) => toBytes(decodeHex(digest)));
  const keys = records.flatMap((record) =>
    [...new Set(keysOf(record))].map((key) => ({ register, key, record: record.number })),
  );
  await insertAll(tables, kind, "register_found_by", keys);
  const places = records.flatMap((record) =>
    digestsOf(soughtFieldsOf(record)).map((digest) => ({ register, digest, record: record.number })),
  );
  await insertAll(tables, kind, "register_place", places);
  const likenesses = records.flatMap((record) =>
    digestsOf(likenessOf(record)).map((digest) => ({ register, record: record.number, digest })),
  );
  await insertAll(tables, kind, "register_likeness", likenesses);
}

/** Which of these steps already have rows, by number and record: the notary may not delete such rows. */
async function readTouched(tables: Writing, register: string, steps: readonly DerivedStep[]): Promise<Set<string>> {
  const found = new Set<string>();
  for (const record of new Set(steps.flatMap(({ after }) => after.map((one) => one.number)))) {
    const query = tables.selectFrom("register_touched").select("number").where("register", "=", register);
    for (const { number } of await query.where("record", "=", record).execute()) found.add(`${number} ${record}`);
  }
  return found;
}
