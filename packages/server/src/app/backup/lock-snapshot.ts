/** Keeps all that a new snapshot needs locked, in a storage that locks files for a time (docs/reference/deployment.md). */
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { encodeUtf8 } from "@attestry/core";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { type LockState, saveLockState } from "@attestry/platform/internal/folder";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import type { BackupOptions } from "./backup-options.ts";
import { findLastCleanSnapshot } from "./lost-files.ts";
import { segmentName } from "./repository/backup-writer.ts";
import { extendLocks, type LockEnds } from "./repository/extend-locks.ts";
import type { BackupRepository } from "./repository/repository.ts";
import { type Snapshot, snapshotName } from "./repository/snapshot.ts";
import { listCompleteObjects, storageIdOf } from "./vault-objects.ts";

export interface SnapshotLocks {
  /** Undefined if the storage has no locks. */
  readonly state: LockState | undefined;
  /** True if the data folder could not take the state, so that the checks do not know it. */
  readonly isStateUnsaved: boolean;
  /** False also if it is not known. */
  isLocked(name: string): boolean;
}

const cacheSchema = v.array(v.tuple([v.string(), v.number()]));

/**
 * The ends of the locks are cached beside the copy. Without that cache, the storage is asked for each of them once.
 * @param copyPath the copy of the data folder that the snapshot was made from
 * @throws UNAVAILABLE_STORAGE, USAGE_FILE
 */
export async function lockSnapshot(
  { data, location, keysLocation = location, isExtra }: BackupOptions,
  repository: BackupRepository,
  snapshot: Snapshot,
  copyPath: string,
): Promise<SnapshotLocks> {
  const backupId = repository.contentIdOf(encodeUtf8(JSON.stringify([location, keysLocation]))).slice(0, 16);
  const cachePath = join(dirname(copyPath), `locks-${backupId}.json`);
  const cacheText = await readFile(cachePath, "utf8").catch(fallbackIf(isMissing, "[]"));
  const ends: LockEnds = new Map(tryParseJson(cacheText, cacheSchema));
  let neededNames = new Set<string>();
  async function listNames(): Promise<Set<string>> {
    // A repair needs the last snapshot from before the damage.
    const lastClean = snapshot.problems.length > 0 ? await findLastCleanSnapshot(repository) : undefined;
    neededNames = new Set(listNeededNames(lastClean ? [snapshot, lastClean] : [snapshot], copyPath));
    return neededNames;
  }
  const state = await extendLocks(repository, listNames, ends);
  // Chunks come and go by the hour. An erased object stays listed, so that it is not deleted in vain.
  const usefulEnds = [...ends].filter(([name]) => neededNames.has(name) || !/^(chunks|snapshots)\//.test(name));
  // harmless: optional; only a cache
  if (usefulEnds.length > 0) await replacePrivateFile(cachePath, JSON.stringify(usefulEnds)).catch(() => {});
  let isStateUnsaved = false;
  if (!isExtra)
    await saveLockState(data, state).catch(() => {
      isStateUnsaved = true; // harmless: reported; the backup is then not noted as a success
    });
  return { state, isStateUnsaved, isLocked: (name) => ends.has(name) };
}

function* listNeededNames(snapshots: readonly Snapshot[], copyPath: string): Generator<string> {
  for (const { number, files } of snapshots) {
    yield snapshotName(number);
    for (const { chunks } of files) yield* chunks;
  }
  for (const row of listCompleteObjects(copyPath)) {
    if (row.wrapped_key.length === 0) continue; // it was erased after the snapshot that this folder was restored from
    for (let index = 0; index < row.segments; index++) yield segmentName(storageIdOf(row), index);
  }
}
