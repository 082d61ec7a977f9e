/**
 * The files of a bucket as they were first written. Object Lock protects versions, not names: anybody who may write can
 * put a new version or a delete marker on top of a locked file ("Object Lock considerations"). So a file here is the
 * oldest version of its name, and is read by that version's id. Replacing a file deletes its earlier versions, which a
 * lock refuses.
 */

import { AttestryError, equalBytes, isAttestryError } from "@attestry/core";
import { LRUCache } from "lru-cache";
import type { Bucket } from "./bucket.ts";
import type { BucketListOptions, ListedObject } from "./bucket-listing.ts";

/** All versions that a bucket has under one name. */
export interface VersionHistory {
  readonly name: string;
  /** The versions and delete markers, newest first. */
  readonly versions: readonly ListedObject[];
  /** The version that is read. Undefined if there are only delete markers. */
  readonly original: ListedObject | undefined;
}

/** Errors of every call: as `Bucket`. */
export interface OriginalVersions {
  /** The histories of the names with that prefix, in the order of the names. */
  listHistories(prefix: string, options?: BucketListOptions): AsyncGenerator<VersionHistory>;
  findHistory(name: string): Promise<VersionHistory | undefined>;
  /** The version that is read, as it was last listed or written. Undefined if there is none. */
  findOriginal(name: string): Promise<Pick<ListedObject, "versionId"> | undefined>;
  /** @param findHistory lists the name's history, if its version is not known yet. Default: `history` */
  read(name: string, findHistory?: () => Promise<VersionHistory | undefined>): Promise<Uint8Array | undefined>;
  /**
   * Writes or replaces a file. If it is interrupted, the file is the old one or the new one.
   * @param previous the name's history, just listed
   */
  write(name: string, bytes: Uint8Array, previous: VersionHistory | undefined): Promise<void>;
  /** Deletes every version, the original last. @throws POLICY_RETAINED */
  erase(history: VersionHistory): Promise<void>;
}

/** The error for a name that is still listed after all its versions were deleted. */
export function createNotErasedError(name: string): AttestryError {
  const hint = "Try again. If it stays, check that nothing else writes to the bucket.";
  return new AttestryError("UNAVAILABLE_STORAGE", `S3 still has a version of ${name} after it was deleted. ${hint}`);
}

export function createOriginalVersions(bucket: Bucket, maxCachedVersions = 20_000): OriginalVersions {
  // A version stays the oldest until it is deleted, so a cached id is either right or not found.
  const versionCache = new LRUCache<string, { readonly versionId: string | undefined }>({
    maxSize: maxCachedVersions, // with `max`, the cache would reserve its whole memory at once
    sizeCalculation: () => 1,
  });

  function cacheVersion(name: string, versionId: string | undefined): void {
    versionCache.set(name, { versionId });
  }

  function historyOf(name: string, versions: readonly ListedObject[]): VersionHistory {
    const original = versions.findLast(({ kind }) => kind === "file");
    if (original !== undefined) cacheVersion(name, original.versionId);
    return { name, versions, original };
  }

  async function* listHistories(prefix: string, options?: BucketListOptions): AsyncGenerator<VersionHistory> {
    let name: string = "";
    let versions: ListedObject[] = [];
    for await (const version of bucket.versions(prefix, options)) {
      if (version.name !== name) {
        if (versions.length > 0) yield historyOf(name, versions);
        name = version.name;
        versions = [];
      }
      versions.push(version);
    }
    if (versions.length > 0) yield historyOf(name, versions);
  }

  async function findHistoryOf(name: string): Promise<VersionHistory | undefined> {
    for await (const candidate of listHistories(name)) if (candidate.name === name) return candidate;
    return undefined;
  }

  async function erase({ name, versions }: VersionHistory): Promise<void> {
    versionCache.delete(name);
    for (const { versionId } of versions) await bucket.remove(name, versionId);
  }

  return {
    listHistories,
    findHistory: findHistoryOf,
    findOriginal: async (name) => versionCache.get(name) ?? (await findHistoryOf(name))?.original,
    erase,
    async read(name, findHistory = () => findHistoryOf(name)) {
      const cached = versionCache.get(name);
      const cachedFile = cached && (await bucket.get(name, cached.versionId));
      if (cachedFile !== undefined) return cachedFile.bytes;
      versionCache.delete(name);
      const original = (await findHistory())?.original;
      return original && (await bucket.get(name, original.versionId))?.bytes;
    },
    async write(name, bytes, previous) {
      const oldFile = previous?.original && (await bucket.get(name, previous.original.versionId));
      if (oldFile !== undefined && equalBytes(oldFile.bytes, bytes)) return;
      const { versionId = "null" } = (await bucket.put(name, bytes)) ?? {};
      // Without versioning, the new file has taken the old one's place.
      const earlierVersions = (previous?.versions ?? []).filter(
        (version) => (version.versionId ?? "null") !== versionId,
      );
      await erase({ name, versions: earlierVersions, original: undefined }).catch((cause: unknown) => {
        if (!isAttestryError(cause) || cause.code !== "POLICY_RETAINED") throw cause;
        throw new AttestryError("UNAVAILABLE_STORAGE", `${name} cannot be replaced. ${cause.message}`, { cause });
      });
      if (versionId !== "null") cacheVersion(name, versionId);
    },
  };
}
