/** State derived from a step, in `registers.db`: the resulting records and their search keys. */
import { decodeHex } from "@attestry/core";
import { likenessOf } from "../fields/likeness.ts";
import { soughtFieldsOf } from "../fields/places.ts";
import { type DerivedStep, keysOf } from "../store.ts";
import { likenessMethods } from "./likeness.ts";
import { placeMethods } from "./places.ts";
import type { Queries } from "./queries.ts";

export function derivedWriter(queries: Queries): (register: string, step: DerivedStep) => void {
  const { run } = queries;
  const { addPlace } = placeMethods(queries);
  const { putLikeness } = likenessMethods(queries);
  const touch = run("INSERT OR IGNORE INTO touched (register, record, number) VALUES (?, ?, ?)");
  const putRecord = run("INSERT OR REPLACE INTO records (register, record, state) VALUES (?, ?, ?)");
  const forget = run("DELETE FROM found_by WHERE register = ? AND record = ?");
  const find = run("INSERT OR IGNORE INTO found_by (register, key, record) VALUES (?, ?, ?)");
  return (register, { number, after }) => {
    for (const record of after) {
      touch(register, record.number, number);
      putRecord(register, record.number, JSON.stringify(record));
      if (record.version > 1) forget(register, record.number);
      for (const key of keysOf(record)) find(register, key, record.number);
      for (const { digest } of soughtFieldsOf(record)) addPlace(register, decodeHex(digest), record.number);
      const digests = likenessOf(record).map(({ digest }) => decodeHex(digest));
      if (digests.length > 0 || record.version > 1) putLikeness(register, record.number, digests);
    }
  };
}
