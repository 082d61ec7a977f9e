/**
 * The map's buckets in a local SQLite file. The file is a cache and is not trusted: the process holds a checksum of
 * every bucket, and saves the checksums under the log's signature. What fails its check is built again from the log.
 * The SQL is written by hand, since the map reads synchronously, several times for each register step.
 */
import { rmSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { concatBytes, encodeUtf8, equalBytes, type Signer, sha256, verifySignature } from "@attestry/core";
import { type BucketStore, bucketCount } from "@attestry/core/map";
import { emptyWalOnThread } from "@attestry/platform/internal/db";
import { fileSizeOf } from "@attestry/platform/internal/sqlite";
import { type IsAwaited, inChunks } from "@attestry/platform/internal/system";
import { createBucketCache } from "./bucket-cache.ts";

/** The part of the log that a map was built from. */
export interface CoveredTree {
  readonly size: number;
  readonly rootHash: Uint8Array;
}

export interface MapFile extends BucketStore {
  /** The part of the log that the file covered when it was opened; undefined for a new or discarded one. */
  readonly covered: CoveredTree | undefined;
  /** Whether there are so many unsaved changes that they should be saved before more are added. */
  readonly isFull: boolean;
  /**
   * Saves the changes so far in one transaction. What is written meanwhile is left to the next save. Until it has
   * ended, neither start another nor close the file.
   */
  save(covered: CoveredTree, isAwaited?: IsAwaited): Promise<void>;
  close(): void;
}

/** A bucket on the disk differs from the bucket that this process wrote. */
export class DamagedMapError extends Error {}

const noBytes = new Uint8Array();
const hashLength = 32;
/** The length of a bucket's slot: its checksum, then its hash in the tree. Zeros mean "none". */
const slotLength = 2 * hashLength;
const emptyState = 0;
const unhashedState = 1;
const hashedState = 2;

/** The limits in bytes on all buckets in memory, and on the unsaved ones. As many again may be on their way to the file. */
const maxCacheBytes = 32 * 2 ** 20;
const maxUnsavedBytes = 16 * 2 ** 20;
/** How many buckets are saved together, while requests wait. */
const saveBatchSize = 64;
/** A larger write-ahead file is emptied. That copies and syncs all of it, so another thread does it. */
const maxWalBytes = 16 * 2 ** 20;

const schema = `
  CREATE TABLE IF NOT EXISTS bucket (number INTEGER PRIMARY KEY, leaves BLOB NOT NULL);
  CREATE TABLE IF NOT EXISTS hashes (number INTEGER PRIMARY KEY, slot BLOB NOT NULL);
  CREATE TABLE IF NOT EXISTS saved (one INTEGER PRIMARY KEY, size INTEGER NOT NULL, root BLOB NOT NULL, signature BLOB NOT NULL);`;

/**
 * Opens the file, and starts a new one if it is missing, damaged, or not signed by this key.
 * @param signer undefined for a temporary file, which no other process can open and which is deleted when this process
 * ends
 */
export async function openMapFile(path: string, signer: Signer | undefined): Promise<MapFile> {
  if (signer === undefined) return createMapFile(connect(""), undefined, new Uint8Array(bucketCount * slotLength));
  let database: DatabaseSync | undefined;
  try {
    database = connect(path);
    const slots = new Uint8Array(bucketCount * slotLength);
    for (const { number, slot } of database.prepare("SELECT number, slot FROM hashes").iterate())
      slots.set(slot as Uint8Array, Number(number) * slotLength);
    const savedRow = database.prepare("SELECT size, root, signature FROM saved").get();
    if (savedRow === undefined && Buffer.alloc(slots.length).equals(slots))
      return createMapFile(database, signer, slots);
    const covered = { size: Number(savedRow?.["size"]), rootHash: savedRow?.["root"] as Uint8Array };
    if (await verifySignature(signer.publicKey, toBeSigned(covered, slots), savedRow?.["signature"] as Uint8Array))
      return createMapFile(database, signer, slots, covered);
  } catch {
    // harmless: cache; whatever is wrong with the cache file, it is rebuilt.
  }
  database?.close();
  return resetMapFile(path, signer);
}

/** Replaces the file by an empty one. */
export function resetMapFile(path: string, signer: Signer | undefined): MapFile {
  if (signer !== undefined) for (const suffix of ["", "-wal", "-shm"]) rmSync(path + suffix, { force: true });
  return createMapFile(connect(signer === undefined ? "" : path), signer, new Uint8Array(bucketCount * slotLength));
}

function connect(path: string): DatabaseSync {
  const database = new DatabaseSync(path, { timeout: 1000 });
  try {
    // Commits are atomic but not synced: after a power cut the map is older, and catches up.
    database.exec("PRAGMA page_size = 8192; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL");
    database.exec(`PRAGMA wal_autocheckpoint = 0; ${schema}`);
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

function toBeSigned({ size, rootHash }: CoveredTree, slots: Uint8Array): Uint8Array {
  return concatBytes(encodeUtf8(`attestry map file 1\n${size}\n`), rootHash, sha256(slots));
}

function createMapFile(
  database: DatabaseSync,
  signer: Signer | undefined,
  slots: Uint8Array,
  covered?: CoveredTree,
): MapFile {
  const select = database.prepare("SELECT leaves FROM bucket WHERE number = ?");
  const putBucket = database.prepare("INSERT OR REPLACE INTO bucket VALUES (?, ?)");
  const putSlot = database.prepare("INSERT OR REPLACE INTO hashes VALUES (?, ?)");
  const putSaved = database.prepare("INSERT OR REPLACE INTO saved VALUES (1, ?, ?, ?)");
  const slotBytes = (bucket: number, offset: number, length = hashLength): Uint8Array =>
    slots.subarray(bucket * slotLength + offset, bucket * slotLength + offset + length);
  const states = covered === undefined ? new Uint8Array(bucketCount) : statesOf(slots);
  /** The lengths of the unsaved buckets. */
  let unsavedLengths = new Map<number, number>();
  let changedSlots = new Set<number>();
  let unsavedBytes = 0;
  /**
   * `savingLengths` has the lengths of the buckets in the running save. If such a bucket is written during the save,
   * `overwrittenLeaves` keeps the content that the bucket had when the save began.
   */
  let savingLengths = new Map<number, number>();
  const overwrittenLeaves = new Map<number, Uint8Array>();
  const cache = createBucketCache(maxCacheBytes, (bucket) => unsavedLengths.has(bucket) || savingLengths.has(bucket));

  function load(bucket: number): Uint8Array {
    let leaves: unknown;
    try {
      leaves = select.get(bucket)?.["leaves"];
    } catch (cause) {
      throw new DamagedMapError(`Bucket ${bucket} of the map cannot be read.`, { cause });
    }
    if (!(leaves instanceof Uint8Array) || !equalBytes(sha256(leaves), slotBytes(bucket, 0)))
      throw new DamagedMapError(`Bucket ${bucket} of the map was changed on the disk.`);
    cache.set(bucket, leaves);
    return leaves;
  }

  async function commitBuckets(
    buckets: readonly number[],
    newCovered: CoveredTree,
    isAwaited?: IsAwaited,
  ): Promise<void> {
    const savedSlots = slots.slice();
    database.exec("BEGIN IMMEDIATE");
    try {
      for await (const batch of inChunks(buckets, saveBatchSize, isAwaited))
        for (const bucket of batch) {
          const slot = savedSlots.subarray(bucket * slotLength, (bucket + 1) * slotLength);
          if (savingLengths.has(bucket)) {
            const leaves = overwrittenLeaves.get(bucket) ?? (cache.get(bucket) as Uint8Array);
            const checksum = sha256(leaves);
            slot.set(checksum);
            slotBytes(bucket, 0).set(checksum);
            putBucket.run(bucket, leaves);
          }
          putSlot.run(bucket, slot);
        }
      const signature = (await signer?.sign(toBeSigned(newCovered, savedSlots))) ?? new Uint8Array(1);
      putSaved.run(newCovered.size, newCovered.rootHash, signature);
      database.exec("COMMIT");
    } finally {
      if (database.isTransaction) database.exec("ROLLBACK");
    }
  }

  return {
    covered,
    get isFull() {
      return unsavedBytes > maxUnsavedBytes;
    },
    has: (bucket) => states[bucket] !== emptyState,
    read: (bucket) => (states[bucket] === emptyState ? noBytes : (cache.get(bucket) ?? load(bucket))),
    write(bucket, leaves) {
      if (savingLengths.has(bucket) && !overwrittenLeaves.has(bucket))
        overwrittenLeaves.set(bucket, (cache.get(bucket) as Uint8Array).slice());
      unsavedBytes += leaves.length - (unsavedLengths.get(bucket) ?? 0);
      unsavedLengths.set(bucket, leaves.length);
      cache.set(bucket, leaves);
      changedSlots.add(bucket);
      states[bucket] = unhashedState;
      slots.fill(0, bucket * slotLength + hashLength, (bucket + 1) * slotLength);
    },
    readHash: (bucket) => (states[bucket] === hashedState ? slotBytes(bucket, hashLength) : undefined),
    writeHash(bucket, hash) {
      slotBytes(bucket, hashLength).set(hash);
      changedSlots.add(bucket);
      states[bucket] = hashedState;
    },
    async save(newCovered, isAwaited) {
      const buckets = Array.from(Uint16Array.from(changedSlots).sort());
      [savingLengths, unsavedLengths, changedSlots, unsavedBytes] = [unsavedLengths, new Map(), new Set(), 0];
      try {
        await commitBuckets(buckets, newCovered, isAwaited);
      } catch (error) {
        unsavedLengths = new Map([...savingLengths, ...unsavedLengths]);
        unsavedBytes = unsavedLengths.values().reduce((sum, length) => sum + length, 0);
        for (const bucket of buckets) changedSlots.add(bucket);
        throw error;
      } finally {
        savingLengths = new Map();
        overwrittenLeaves.clear();
      }
      const path = database.location();
      if (path && fileSizeOf(`${path}-wal`) > maxWalBytes) await emptyWalOnThread(path);
    },
    close: () => database.close(),
  };
}

function statesOf(slots: Uint8Array): Uint8Array {
  const words = new Uint32Array(slots.buffer);
  const isSet = (offset: number): boolean => words.subarray(offset / 4, (offset + hashLength) / 4).some(Boolean);
  return new Uint8Array(bucketCount).map((_, bucket) => {
    if (!isSet(bucket * slotLength)) return emptyState;
    return isSet(bucket * slotLength + hashLength) ? hashedState : unhashedState;
  });
}
