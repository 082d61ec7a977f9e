/** Finds the entry that a statement replaces. The statement has only its leaf hash, which no index has. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { entryHashes, equalBytes, fullWidth, hashLength, type Statement } from "@attestry/core";
import type { EntryPage, EntryQuery, FoundEntry } from "../../log/find-entries.ts";
import type { LogStore } from "../../log/store/log-store.ts";

interface FindReplacedDeps {
  find(query: EntryQuery): Promise<EntryPage>;
  entry(index: number): Promise<FoundEntry>;
  readonly store: Pick<LogStore, "readTile">;
}

/** How many entries of the record number are tried before the log's leaf hashes are searched. */
const maxEntriesOfNumber = 16;

/** As `Notary.findReplaced`. */
export async function findReplaced(
  { find, entry, store }: FindReplacedDeps,
  { issuer, subject, relation }: Statement,
  beforeIndex: number,
): Promise<FoundEntry | undefined> {
  if (relation?.kind !== "supersedes") return undefined;
  const isTarget = ({ statement }: FoundEntry): boolean =>
    statement.issuer === issuer && entryHashes(statement).some((hash) => equalBytes(hash, relation.target));

  const { entries } = await find({ issuer, subject, beforeIndex, limit: maxEntriesOfNumber });
  const underNumber = entries.find(isTarget);
  if (underNumber !== undefined) return underNumber;

  const index = await findLeaf(store, relation.target, beforeIndex);
  return index === undefined ? undefined : [await entry(index)].find(isTarget);
}

/** Reads the leaf hashes a tile at a time, from the newest. */
async function findLeaf(
  store: FindReplacedDeps["store"],
  leafHash: Uint8Array,
  beforeIndex: number,
): Promise<number | undefined> {
  for (let tile = Math.ceil(beforeIndex / fullWidth) - 1; tile >= 0; tile--) {
    const offset = Buffer.from((await store.readTile(0, tile)) ?? []).indexOf(leafHash);
    if (offset % hashLength === 0) return tile * fullWidth + offset / hashLength;
    await nextTurn(); // SQLite answers at once, so other requests would wait for the whole search
  }
  return undefined;
}
