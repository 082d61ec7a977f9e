/** Finds records that look like one another by the keyed hashes of their values, without reading a value. */

import type { LikenessStore } from "../store.ts";
import type { AtOnce } from "./at-once.ts";
import type { Queries } from "./queries.ts";

export const likenessTables = `
  CREATE TABLE IF NOT EXISTS likenesses (register TEXT, record TEXT, digest BLOB, PRIMARY KEY (register, record, digest))
    STRICT, WITHOUT ROWID;
  CREATE INDEX IF NOT EXISTS likenesses_by_digest ON likenesses (digest);
`;

interface LikenessMethods extends AtOnce<LikenessStore> {
  /** Replaces the record's stored values. */
  putLikeness(register: string, record: string, digests: readonly Uint8Array[]): void;
}

export function likenessMethods({ all, run }: Queries): LikenessMethods {
  const drop = run("DELETE FROM likenesses WHERE register = ? AND record = ?");
  const add = run("INSERT OR IGNORE INTO likenesses (register, record, digest) VALUES (?, ?, ?)");
  const find = all(`WITH own AS (
      SELECT look_up FROM applied_secrets WHERE register = ?1 AND number = ?3 AND look_up IS NOT NULL
      UNION SELECT look_up FROM likenesses JOIN secrets USING (digest) WHERE register = ?1 AND record = ?2 AND look_up IS NOT NULL)
    SELECT likenesses.record, count(DISTINCT own.look_up) AS same
    FROM own JOIN secrets USING (look_up) JOIN likenesses USING (digest)
    WHERE likenesses.register = ?1 AND likenesses.record <> ?2
    GROUP BY likenesses.record HAVING same >= 2 ORDER BY same DESC, likenesses.record LIMIT 3`);
  return {
    putLikeness(register, record, digests) {
      drop(register, record);
      for (const digest of digests) add(register, record, digest);
    },
    findAlike: (register, record, application) =>
      find(register, record, application).map((row) => row["record"] as string),
  };
}
