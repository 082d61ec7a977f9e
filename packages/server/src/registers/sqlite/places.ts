/**
 * An index from places to records. Rows remain when a record changes, so readers must check the record's current
 * content.
 */

import type { PlaceStore } from "../store.ts";
import type { AtOnce } from "./at-once.ts";
import type { Queries } from "./queries.ts";

export const placeTables = `
  CREATE TABLE IF NOT EXISTS places (register TEXT, digest BLOB, record TEXT, PRIMARY KEY (register, digest, record))
    STRICT, WITHOUT ROWID;
`;

interface PlaceMethods extends AtOnce<PlaceStore> {
  addPlace(register: string, digest: Uint8Array, record: string): void;
}

export function placeMethods({ all, run }: Queries): PlaceMethods {
  const add = run("INSERT OR IGNORE INTO places (register, digest, record) VALUES (?, ?, ?)");
  const find = all("SELECT record FROM places WHERE register = ? AND digest = ?");
  return {
    addPlace: add,
    findPlaces(register, digests) {
      const rows = digests.flatMap((digest) => find(register, digest));
      return [...new Set(rows.map((row) => row["record"] as string))].sort();
    },
  };
}
