/**
 * Finds every entry that has a given file hash or subject. A verifier concludes from this search that a file was never
 * registered, or which entry was its first, so it must not depend on the database's look-up rows. Instead, this index is
 * built from proved entries.
 */

import { AttestryError, type Signer } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { parseIfStatement } from "@attestry/core/map";
import { alwaysAwaited, withTimeout, yieldToRequests } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { digestKey, issuerKey, lookUpKeys, subjectKey } from "../look-up-keys.ts";
import { type AdmittedEntry, entriesPerRun, type LookUpRange, lookUpKeyBytes } from "../store/log-store.ts";
import { createDigestFile, type DigestBlock, entryLength, recordLength } from "./digest-file.ts";
import { createKeyFilter } from "./key-filter.ts";
import type { CoveredTree } from "./map-file.ts";
import type { MismatchTracker } from "./mismatches.ts";
import { isTreePrefix, type ProofSource, readProvedRuns } from "./read-proved.ts";

export interface DigestIndex {
  /**
   * The indexes of the entries under a key, newest first. It may return entries of other files, but leaves none out.
   * @param key from `digestIndexKeyOf` or `subjectIndexKeyOf`
   * @throws UNAVAILABLE_STORAGE while the index is being built; FATAL_CORRUPT when an entry that it needs is damaged
   */
  lookUp(key: Uint8Array, range: Omit<LookUpRange, "order">): Promise<number[]>;
  /**
   * Returns a quick test of whether an entry below `to` may have a key. It never denies a key that `lookUp` would find.
   * The first call reads the whole index.
   * @throws as `lookUp`
   */
  openFilter(to: number): Promise<(key: Uint8Array) => boolean>;
}

export interface WritableDigestIndex extends DigestIndex {
  /** Adds entries that this process has just appended, so that they need not be read again. */
  onAppended(from: number, entries: readonly Pick<AdmittedEntry, "lookUpKeys">[], covered: CoveredTree): void;
  close(): Promise<void>;
}

export interface DigestIndexOptions extends ProofSource {
  /** The newest head that the log's keys signed. */
  readonly head: () => CoveredTree;
  readonly file: { readonly path: string; readonly signer: Signer };
  readonly mismatches: MismatchTracker;
  readonly logger: Pick<Logger, "error">;
  /** Entries in a block: a power of two, and at most 65,536. */
  readonly blockLength?: number;
}

/** Offsets in a record. It holds prefixes of an entry's digest key or subject key and of its issuer key, then its position in the block. */
const issuerOffset = 6;
const positionOffset = 10;
/** Milliseconds that a search waits for the index to catch up. */
const catchUpTimeoutMs = 10_000;
/** Entries that are indexed together, while requests wait. */
const chunkLength = 128;
const mismatchItem = { part: "log", kind: "digest-index" };

/** The prefix of the index records for the file with that hash: those of one issuer, or of all issuers. */
export function digestIndexKeyOf(digest: Uint8Array, issuer?: string): Uint8Array {
  return issuer === undefined ? digest.subarray(0, issuerOffset) : joinKeys(digestKey(digest), 0, issuerKey(issuer), 0);
}

export function subjectIndexKeyOf(subject: string, issuer: string): Uint8Array {
  return joinKeys(subjectKey(subject), 0, issuerKey(issuer), 0);
}

/** An entry's `digestIndexKeyOf` and `subjectIndexKeyOf`, cut from its look-up keys. */
export function indexKeysOf(keys: Uint8Array): [digest: Uint8Array, subject: Uint8Array] {
  return [joinKeys(keys, 0, keys, lookUpKeyBytes), joinKeys(keys, 2 * lookUpKeyBytes, keys, lookUpKeyBytes)];
}

/** Copies byte by byte, since views of the two keys would cost several times as much. */
function joinKeys(value: Uint8Array, valueAt: number, issuer: Uint8Array, issuerAt: number): Uint8Array {
  const key = new Uint8Array(positionOffset);
  for (let byte = 0; byte < positionOffset; byte++)
    key[byte] = (byte < issuerOffset ? value[valueAt + byte] : issuer[issuerAt + byte - issuerOffset]) ?? 0;
  return key;
}

/** Creates the index. Its file and the log are not read until they are needed. */
export function createDigestIndex(options: DigestIndexOptions): WritableDigestIndex {
  const { head, mismatches, logger, blockLength = entriesPerRun } = options;
  const file = createDigestFile(options.file.path, options.file.signer, blockLength);
  /** The last block is still being filled, unless `size` is a multiple of `blockLength`. */
  let blocks: DigestBlock[] = [];
  let currentRecords = Buffer.alloc(0);
  let size = 0;
  const writeLock = createLock();
  const filter = createKeyFilter();
  /** The numbers of the blocks that were loaded from the file, and whose keys the filter lacks so far. */
  const unfilteredBlocks = new Set<number>();
  const filterLock = createLock();
  let catchingUp: Promise<void> | undefined;
  /** How many searches wait for `catchingUp`. */
  let waitingCount = 0;
  let lastCatchUpIndex = 0;
  let isFileDamaged = false;
  let isClosed = false;

  function report(err: unknown): void {
    if (!isClosed) logger.error({ err }, "the index of files' hashes could not be updated");
  }

  /** @param keys the entry's look-up keys */
  function add(keys: Uint8Array, covered: CoveredTree): void {
    const position = size % blockLength;
    if (position === 0) {
      const records = Buffer.alloc(blockLength * entryLength);
      blocks.push({
        read: async (_firstByte, entryCount) => records.subarray(0, entryCount * entryLength),
        readAll: async () => records,
      });
      currentRecords = records;
    }
    let offset = position * entryLength;
    for (const key of indexKeysOf(keys)) {
      currentRecords.set(key, offset);
      offset = currentRecords.writeUInt16BE(position, offset + positionOffset);
      filter.add(key, size);
    }
    size += 1;
    if (size % blockLength !== 0) return;
    const currentBlocks = blocks;
    const blockNumber = blocks.length - 1;
    const records = currentRecords;
    const save = async (): Promise<void> => {
      currentBlocks[blockNumber] = await file.write(blockNumber, records, covered);
    };
    writeLock.run(save).catch(report); // on a full disk, the block stays in memory
  }

  async function loadSaved(): Promise<void> {
    while (size === blocks.length * blockLength && size + blockLength <= head().size && !isClosed) {
      const blockNumber = blocks.length;
      const block = await file.load(blockNumber);
      if (block === undefined || !(await isTreePrefix(options, block.covered, head()))) return;
      if (blocks.length !== blockNumber) continue;
      size = blocks.push(block) * blockLength;
      unfilteredBlocks.add(blockNumber);
    }
  }

  async function indexNewEntries(): Promise<void> {
    if (!isFileDamaged) await loadSaved();
    for await (const { from, entries, covered } of readProvedRuns(options, size, head())) {
      if (isClosed) throw new AttestryError("UNAVAILABLE_STOPPING");
      while (size < covered.size) {
        if (from > size) return; // the index was discarded meanwhile
        for (const entry of entries.slice(size - from, size - from + chunkLength)) add(keysOf(entry), covered);
        await yieldToRequests(() => waitingCount > 0);
      }
    }
  }

  function catchUp(): Promise<void> {
    catchingUp ??= indexNewEntries().finally(() => {
      catchingUp = undefined;
    });
    return catchingUp;
  }

  async function awaitSize(targetSize: number): Promise<void> {
    const message = "The notary is still building its index of files. Try again in a minute.";
    const onTimeout = () => Promise.reject(new AttestryError("UNAVAILABLE_STORAGE", message));
    for (const deadline = performance.now() + catchUpTimeoutMs; size < targetSize;) {
      waitingCount += 1;
      await withTimeout(deadline - performance.now(), catchUp(), onTimeout).finally(() => waitingCount--);
    }
  }

  /** Drops the damaged block and all later ones. */
  function discard(currentBlocks: DigestBlock[], blockNumber: number): void {
    if (currentBlocks !== blocks) return;
    mismatches.report(mismatchItem);
    isFileDamaged = true;
    blocks = blocks.slice(0, blockNumber);
    size = blockNumber * blockLength;
    for (const number of unfilteredBlocks) if (number >= blockNumber) unfilteredBlocks.delete(number);
    mismatches.clear(mismatchItem);
  }

  async function lookUp(key: Uint8Array, range: Omit<LookUpRange, "order">): Promise<number[]> {
    const { from, to, limit } = range;
    await awaitSize(to);
    const currentBlocks = blocks;
    const indexes = [] as number[];
    if (size < to) return lookUp(key, range); // another search has discarded a block
    for (let blockNumber = Math.ceil(to / blockLength) - 1; (blockNumber + 1) * blockLength > from; blockNumber--) {
      const start = blockNumber * blockLength;
      if (!unfilteredBlocks.has(blockNumber) && !filter.mayHave(key, start, start + blockLength)) continue;
      const records = await currentBlocks[blockNumber]?.read(key[0] as number, to - start);
      if (records === undefined) {
        discard(currentBlocks, blockNumber);
        return lookUp(key, range);
      }
      for (const position of positionsOf(key, records).reverse()) {
        const index = start + position;
        if (index >= from && index < to && indexes.push(index) === limit) return indexes;
      }
    }
    return indexes;
  }

  async function openFilter(to: number): Promise<(key: Uint8Array) => boolean> {
    await awaitSize(to);
    if (unfilteredBlocks.size > 0) await filterLock.run(filterSavedBlocks);
    // A block may have been discarded meanwhile.
    return size < to || unfilteredBlocks.size > 0 ? openFilter(to) : (key) => filter.mayHave(key, 0, to);
  }

  async function filterSavedBlocks(): Promise<void> {
    for (const blockNumber of unfilteredBlocks) {
      const currentBlocks = blocks;
      const records = await currentBlocks[blockNumber]?.readAll();
      if (records === undefined) return discard(currentBlocks, blockNumber);

      for (let offset = 0; offset < records.length; offset += recordLength)
        filter.add(records.subarray(offset, offset + issuerOffset), blockNumber * blockLength);
      unfilteredBlocks.delete(blockNumber);
      await yieldToRequests(alwaysAwaited);
    }
  }

  return {
    lookUp,
    openFilter,
    onAppended(from, entries, covered) {
      if (from === size) for (const entry of entries) add(entry.lookUpKeys, covered);
      else if (from - Math.max(size, lastCatchUpIndex) > blockLength) {
        lastCatchUpIndex = from; // catch up now, so that the next search has few entries to read
        catchUp().catch(report);
      }
    },
    async close() {
      isClosed = true;
      await catchingUp?.catch(() => {}); // harmless: awaited elsewhere
      await writeLock.idle();
    },
  };
}

function keysOf(entry: Uint8Array): Uint8Array {
  const statement = parseIfStatement(entry);
  return statement ? lookUpKeys(statement) : new Uint8Array();
}

/**
 * The positions of the records with that key, in ascending order. The unused end of a block is zeros, which read as
 * position 0 again, and an entry's two records may be equal.
 */
function positionsOf(key: Uint8Array, records: Buffer): number[] {
  const positions: number[] = [];
  for (
    let offset = records.indexOf(key);
    offset >= 0;
    offset = records.indexOf(key, offset - (offset % recordLength) + recordLength)
  ) {
    if (offset % recordLength !== 0) continue;
    const position = records.readUInt16BE(offset + positionOffset);
    if (position > (positions.at(-1) ?? -1)) positions.push(position);
  }
  return positions;
}
