/** Issued extracts, in `registers.db`. */
import type { Extract, RegisterStore } from "../store.ts";
import type { AtOnce } from "./at-once.ts";
import type { Queries } from "./queries.ts";

type ExtractMethods = AtOnce<Pick<RegisterStore, "addExtract" | "listOutdated">>;

export function extractMethods({ all, run }: Queries): ExtractMethods {
  const add = run("INSERT INTO extracts VALUES (?, ?, ?, ?, ?, 0)");
  const select = `SELECT entry, leaf_hash, register, record, version FROM extracts JOIN records USING (register, record)
    WHERE is_outdated = 0 AND version < json_extract(state, '$.since')`;
  const listAll = all(select);
  const listOf = all(`${select} AND register = ? AND record = ?`);
  return {
    addExtract: ({ entry, leafHash, register, record, version }) => add(entry, leafHash, register, record, version),
    listOutdated: (of) =>
      (of === undefined ? listAll() : listOf(of.register, of.record)).map(
        ({ leaf_hash: leafHash, ...row }) => ({ ...row, leafHash }) as unknown as Extract,
      ),
  };
}
