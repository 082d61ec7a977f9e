/** Finds the entries that hash to each signed head's root, and derives tiles, seen rows and look-up rows from them. */
import { emptyRoot, encodeHex, equalBytes, fullWidth, hashLength, leafHash, parseStatement } from "@attestry/core";
import type { AnyTables, Sql } from "@attestry/platform/internal/db";
import { type AnyRow, readRowPairs, readRowsInKeyOrder } from "@attestry/platform/internal/sql";
import { lookUpKeys } from "../look-up-keys.ts";
import { toBytes, toInteger } from "../store/log-rows.ts";
import { entriesPerRun, splitKeys } from "../store/log-store.ts";
import { growTree, type TreeEdge } from "../tree-edge.ts";
import { keyedTables, type LogCopies, type LogModel, parseHeadRow } from "./log-model.ts";

export interface DerivedEntries {
  /** Indexes of entries of which only the hash is left. */
  readonly lostIndexes: ReadonlySet<number>;
  /** The first batch whose signed root cannot be reached from any source. The model ends before it. */
  readonly brokenBatch?: { readonly from: number; readonly to: number };
}

/** The stored data for one index. */
interface StoredLeaf {
  readonly currentEntry?: Uint8Array | undefined;
  readonly backupEntry?: Uint8Array | undefined;
  /** The leaf hash in the stored tile. */
  readonly tileHash?: Uint8Array | undefined;
}

const hashOf = (entry: Uint8Array | undefined): Uint8Array | undefined => entry && leafHash(entry);

/** The possible sources of a leaf's hash. The first that reproduces the signed root is correct. */
const hashSources: readonly ((stored: StoredLeaf) => Uint8Array | undefined)[] = [
  ({ currentEntry }) => hashOf(currentEntry),
  ({ currentEntry, backupEntry, tileHash }) => hashOf(backupEntry ?? currentEntry) ?? tileHash,
  ({ currentEntry, backupEntry, tileHash }) => hashOf(backupEntry) ?? tileHash ?? hashOf(currentEntry),
  ({ currentEntry, tileHash }) => tileHash ?? hashOf(currentEntry),
];

/** @param model must already contain the heads */
export async function deriveEntries(copies: LogCopies, model: LogModel): Promise<DerivedEntries> {
  const readBatch = createBatchReader(copies);
  const missingHashes = new Map<number, string>();
  let tree: TreeEdge = { size: 0, rootHash: emptyRoot, subtreeRoots: [], partialTiles: [] };
  for await (const row of readRowsInKeyOrder(model, keyedTables.head)) {
    const head = parseHeadRow(row);
    const from = tree.size;
    const batch = await readBatch(from, head.size);
    const extended = growTo(tree, batch, head.rootHash);
    if (extended === undefined) return { lostIndexes: new Set(), brokenBatch: { from, to: head.size - 1 } };
    tree = extended.tree;
    for (const { level, index, hashes } of extended.tiles) model.put(keyedTables.tile, level, index, hashes);
    for (const [offset, hash] of extended.leaves.entries()) {
      const { currentEntry, backupEntry } = batch[offset] as StoredLeaf;
      const entry = [currentEntry, backupEntry].find(
        (candidate) => candidate !== undefined && equalBytes(leafHash(candidate), hash),
      );
      if (entry === undefined) missingHashes.set(from + offset, encodeHex(hash));
      else addEntry(model, from + offset, entry, entry !== currentEntry);
    }
  }
  return { lostIndexes: await findMoved(copies.current, missingHashes, model) };
}

function growTo(
  tree: TreeEdge,
  batch: readonly StoredLeaf[],
  rootHash: Uint8Array,
): (ReturnType<typeof growTree> & { leaves: Uint8Array[] }) | undefined {
  for (const hashSource of hashSources) {
    const leaves = batch.map((stored) => hashSource(stored) ?? new Uint8Array(hashLength));
    const extended = growTree(tree, leaves);
    if (equalBytes(extended.tree.rootHash, rootHash)) return { ...extended, leaves };
  }
  return undefined;
}

function addEntry(model: LogModel, index: number, entry: Uint8Array, isReplaced: boolean): void {
  const statement = parseStatement(entry);
  if (isReplaced) model.put(keyedTables.entry, index, entry);
  model.put(keyedTables.seen, statement.issuedAt ?? 0, leafHash(entry), index);
  for (const key of splitKeys(lookUpKeys(statement)))
    model.put(keyedTables.lookUp, Math.floor(index / entriesPerRun), key, index);
}

/** Looks for missing entries under other indexes. @returns those that are not found */
async function findMoved(
  currentDb: Sql<AnyTables>,
  missingHashes: Map<number, string>,
  model: LogModel,
): Promise<Set<number>> {
  const indexes = new Map([...missingHashes].map(([index, hash]) => [hash, index]));
  const lostIndexes = new Set(missingHashes.keys());
  for await (const row of lostIndexes.size === 0 ? [] : readRowsInKeyOrder(currentDb, keyedTables.entry)) {
    const entry = toBytes(row["entry"]);
    const index = indexes.get(encodeHex(leafHash(entry)));
    if (index !== undefined && lostIndexes.delete(index)) addEntry(model, index, entry, true);
  }
  return lostIndexes;
}

/** Reads consecutive ranges of indexes, in one pass over the tables. */
function createBatchReader({ current, backup }: LogCopies): (from: number, to: number) => Promise<StoredLeaf[]> {
  const pairs = readRowPairs(current, backup, keyedTables.entry);
  let pair: readonly (AnyRow | undefined)[] | undefined = [];
  const indexOf = (rows: readonly (AnyRow | undefined)[]): number => toInteger((rows[0] ?? rows[1])?.["idx"]);
  let tile: { readonly index: number; readonly hashes: Uint8Array } | undefined;
  async function readLeaf(index: number): Promise<Uint8Array | undefined> {
    const tileIndex = Math.floor(index / fullWidth);
    const offset = (index % fullWidth) * hashLength;
    if (tile?.index !== tileIndex) {
      const query = current.db.selectFrom("tile").select("hashes").where("level", "=", 0).where("idx", "=", tileIndex);
      tile = { index: tileIndex, hashes: toBytes((await query.executeTakeFirst())?.["hashes"]) };
    }
    return tile.hashes.length < offset + hashLength ? undefined : tile.hashes.subarray(offset, offset + hashLength);
  }
  return async (from, to) => {
    const batch: StoredLeaf[] = [];
    for (let index = from; index < to; index++) {
      while (pair !== undefined && indexOf(pair) < index) pair = (await pairs.next()).value;
      const rows = pair !== undefined && indexOf(pair) === index ? pair : [];
      const [currentEntry, backupEntry] = rows.map((row) => row && toBytes(row["entry"]));
      batch.push({ currentEntry, backupEntry, tileHash: await readLeaf(index) });
    }
    return batch;
  };
}
