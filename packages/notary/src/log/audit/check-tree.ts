/**
 * The main pass of the audit, over entries and heads in order. When an entry and its tile disagree, the signed root
 * hash of the next head decides which is correct; if that cannot, the entry's row for detecting duplicates decides.
 */
import { createFrontier, encodeHex, equalBytes, type Frontier, fullWidth, hashLength, leafHash } from "@attestry/core";
import type { AdmittedEntry, Head } from "../store/log-store.ts";
import type { AuditContext } from "./audit-context.ts";
import { checkHeads, createRootChecker } from "./check-heads.ts";
import { createLookUpChecker, type LookUpChecker } from "./look-up-checker.ts";
import { readPresentEntries, reasonOf } from "./scan-store.ts";
import type { SeenChecker } from "./seen-checker.ts";
import { createTileChecker, type TileChecker } from "./tile-checker.ts";

/** Entries read at a time; a divisor of `entriesPerRun`. */
const chunkSize = 1024;
/**
 * The most leaves that may wait for a head. Batches are smaller, so this limit applies only when heads were removed.
 */
const maxPendingLeaves = 65_536;

/** Returns the size up to which the log was audited. */
export async function* checkTree(context: AuditContext, seenChecker: SeenChecker): AsyncGenerator<void, number> {
  const checkers = {
    seenChecker,
    lookUpChecker: createLookUpChecker(context),
    tileChecker: createTileChecker(context),
  };
  const rootChecker = createRootChecker(context);
  let frontier = createFrontier();
  for await (const heads of checkHeads(context)) {
    for (const head of heads) {
      let leaves: AuditedLeaf[] = [];
      for (let from = frontier.size; from < head.size;) {
        const to = Math.min(head.size, from + chunkSize - (from % chunkSize));
        leaves.push(...(await readLeaves(context, checkers, from, to)));
        from = to;
        if (leaves.length < maxPendingLeaves && from < head.size) continue;
        frontier = await extendAndCheck(context, checkers, frontier, leaves, from === head.size ? head : undefined);
        leaves = [];
        context.onProgress?.(from, context.newestHead?.size ?? from);
        yield;
      }
      await rootChecker.check(head, frontier.root());
    }
    yield;
  }
  await checkers.tileChecker.finish();
  await checkers.lookUpChecker.finish(frontier.size);
  await rootChecker.finish();
  yield;
  return frontier.size;
}

interface Checkers {
  readonly seenChecker: SeenChecker;
  readonly lookUpChecker: LookUpChecker;
  readonly tileChecker: TileChecker;
}

/** A leaf hash according to the entry and to the tile. */
interface AuditedLeaf {
  readonly index: number;
  readonly entryHash: Uint8Array | undefined;
  readonly tileHash: Uint8Array | undefined;
  /** The index rows that follow from the stored entry, or why it cannot be parsed; undefined if it is missing. */
  readonly rows: DerivedRows | undefined;
  /** The index that the table for detecting duplicates has for the stored entry. */
  readonly seenIndex: number | undefined;
  readonly isUnreadable: boolean;
}

type DerivedRows = Pick<AdmittedEntry, "issuedAt" | "lookUpKeys"> | { readonly reason: string };

interface DerivedEntry {
  readonly leafHash: Uint8Array;
  readonly rows: DerivedRows;
}

async function readLeaves(context: AuditContext, checkers: Checkers, from: number, to: number): Promise<AuditedLeaf[]> {
  const { entries, unreadableIndexes } = await readPresentEntries(context, from, to);
  const tileHashes = await checkers.tileChecker.readLeaves(from, to);
  const derivedEntries = new Map([...entries].map(([index, entry]) => [index, tryDeriveEntry(context, entry, index)]));
  const seenIndexes = await findSeen(checkers.seenChecker, derivedEntries);
  return tileHashes.map((hash, offset): AuditedLeaf => {
    const index = from + offset;
    const { leafHash: entryHash, rows } = derivedEntries.get(index) ?? {};
    return {
      index,
      entryHash,
      tileHash: hash,
      rows,
      seenIndex: seenIndexes.get(index),
      isUnreadable: unreadableIndexes.has(index),
    };
  });
}

function tryDeriveEntry({ deriveEntry }: AuditContext, entry: Uint8Array, index: number): DerivedEntry {
  const hash = leafHash(entry);
  try {
    return { leafHash: hash, rows: deriveEntry(entry, index) };
  } catch (error) {
    return { leafHash: hash, rows: { reason: reasonOf(error) } };
  }
}

async function findSeen(
  seenChecker: SeenChecker,
  derivedEntries: ReadonlyMap<number, DerivedEntry>,
): Promise<Map<number, number>> {
  const statements = [...derivedEntries].flatMap(([index, { leafHash, rows }]) =>
    "lookUpKeys" in rows ? [{ index, leafHash, issuedAt: rows.issuedAt }] : [],
  );
  const indexes = await seenChecker.findIndexes(statements);
  return new Map(
    statements.flatMap(({ index }, position) => (indexes[position] === undefined ? [] : [[index, indexes[position]]])),
  );
}

/** Extends the tree by the leaves up to a head; reports what is wrong with them and with their rows. */
async function extendAndCheck(
  context: AuditContext,
  checkers: Checkers,
  frontier: Frontier,
  leaves: readonly AuditedLeaf[],
  head: Head | undefined,
): Promise<Frontier> {
  const { chooseHash, extendedFrontier, nodes } = await extendWithBestHashes(
    checkers.seenChecker,
    frontier,
    leaves,
    head,
  );
  for (const leaf of leaves) {
    reportLeaf(context, leaf, chooseHash(leaf));
    checkRowsOf(context, checkers, leaf, chooseHash(leaf));
    await checkers.lookUpChecker.checkRunBefore(leaf.index + 1);
  }
  for (const node of nodes) checkers.tileChecker.addNode(...node);
  await checkers.tileChecker.checkFullTiles();
  return extendedFrontier;
}

/** Chooses which of a leaf's two hashes, the entry's or the tile's, the audit takes as correct. */
type HashChooser = (leaf: AuditedLeaf) => Uint8Array;

const unknownHash = new Uint8Array(hashLength);

const preferEntryHash: HashChooser = ({ entryHash, tileHash }) => entryHash ?? tileHash ?? unknownHash;
const preferTileHash: HashChooser = ({ entryHash, tileHash }) => tileHash ?? entryHash ?? unknownHash;
const preferSeenHash: HashChooser = (leaf) =>
  leaf.seenIndex === leaf.index ? preferEntryHash(leaf) : preferTileHash(leaf);

interface ExtendedTree {
  readonly chooseHash: HashChooser;
  readonly extendedFrontier: Frontier;
  readonly nodes: Parameters<TileChecker["addNode"]>[];
}

/**
 * Picks the `HashChooser` that reproduces the head's root hash. If none does, it picks the one that follows the table for
 * detecting duplicates.
 */
async function extendWithBestHashes(
  seenChecker: SeenChecker,
  frontier: Frontier,
  leaves: readonly AuditedLeaf[],
  head: Head | undefined,
): Promise<ExtendedTree> {
  const defaultTree = extendTree(frontier, leaves, preferSeenHash);
  const leadsToHead = ({ extendedFrontier }: ExtendedTree) =>
    head === undefined || equalBytes(extendedFrontier.root(), head.rootHash);
  if (leadsToHead(defaultTree)) return defaultTree;
  for (const chooseHash of [preferEntryHash, preferTileHash]) {
    const candidate = extendTree(frontier, leaves, chooseHash);
    if (leadsToHead(candidate)) return candidate;
  }
  // Entry and tile may both have been changed: the row for detecting duplicates may still have the leaf hash.
  const storedLeafHashes = await seenChecker.findLeafHashes(
    leaves.filter(({ seenIndex, index }) => seenIndex !== index).map(({ index }) => index),
  );
  const candidate = extendTree(frontier, leaves, (leaf) => storedLeafHashes.get(leaf.index) ?? preferSeenHash(leaf));
  return leadsToHead(candidate) ? candidate : defaultTree;
}

function extendTree(frontier: Frontier, leaves: readonly AuditedLeaf[], chooseHash: HashChooser): ExtendedTree {
  const extendedFrontier = createFrontier(frontier.size, frontier.nodes);
  const nodes: ExtendedTree["nodes"] = [];
  for (const leaf of leaves) {
    extendedFrontier.append(chooseHash(leaf), (level, index, hash) => {
      if (level > 0 && level % 8 === 0) nodes.push([level, index, hash]);
    });
  }
  return { chooseHash, extendedFrontier, nodes };
}

/** Checks an entry's duplicate-detection and look-up rows, unless the entry itself is wrong. */
function checkRowsOf(
  context: AuditContext,
  { seenChecker, lookUpChecker }: Checkers,
  leaf: AuditedLeaf,
  correctHash: Uint8Array,
): void {
  const { index, entryHash, rows, seenIndex } = leaf;
  const isCorrect = entryHash !== undefined && equalBytes(entryHash, correctHash);
  if (isCorrect && rows !== undefined && "lookUpKeys" in rows) {
    seenChecker.check({ issuedAt: rows.issuedAt, leafHash: entryHash }, index, seenIndex);
    lookUpChecker.add(index, rows.lookUpKeys);
    return;
  }
  lookUpChecker.add(index, undefined);
  if (!isCorrect) seenChecker.addWrongEntry(index, correctHash);
  if (isCorrect && rows !== undefined && "reason" in rows) {
    const message = `Entry ${index} is not a statement: ${rows.reason}`;
    context.findings.push({
      code: "entry-unreadable",
      params: { entry: index },
      record: "entry",
      problem: "changed",
      at: { index },
      message,
    });
  }
}

function reportLeaf({ findings }: AuditContext, leaf: AuditedLeaf, correctHash: Uint8Array): void {
  const { index, entryHash, tileHash, seenIndex, isUnreadable } = leaf;
  const expected = encodeHex(correctHash);
  if (entryHash === undefined) {
    const message = `Entry ${index} is missing.`;
    if (!isUnreadable)
      findings.push({
        code: "entry-missing",
        params: { entry: index },
        record: "entry",
        problem: "missing",
        at: { index },
        expected,
        message,
      });
  } else if (!equalBytes(entryHash, correctHash)) {
    const message = `Entry ${index} is not the one that was registered${seenIndex === undefined ? "" : `; it is entry ${seenIndex}`}.`;
    findings.push({
      code: "entry-changed",
      params: { entry: index },
      record: "entry",
      problem: "changed",
      at: { index },
      expected,
      found: encodeHex(entryHash),
      message,
    });
  }
  if (tileHash !== undefined && !equalBytes(tileHash, correctHash)) {
    const at = { level: 0, index: Math.floor(index / fullWidth), position: index % fullWidth };
    const message = `The leaf hash of entry ${index} in its tile is not that of the entry that was registered.`;
    findings.push({
      code: "proof-data-differs",
      record: "tile",
      problem: "changed",
      at,
      expected,
      found: encodeHex(tileHash),
      message,
    });
  }
}
