/** Finds the files of a watched folder that have stopped changing, and have no result since they last changed. */
import { createStabilityTracker, type FileStamp, stampKey } from "../files/stability-tracker.ts";
import { hasTemporaryName } from "../files/unfinished-files.ts";
import { type FoundFile, statIfExists, type WalkEvents, walkFiles } from "../files/walk-files.ts";

export interface FolderOptions {
  readonly folder: string;
  readonly out?: string;
  readonly exclude?: readonly string[] | undefined;
  /** How long a file must be unchanged before it is read, in milliseconds; at least 1,000. */
  readonly quietMs: number;
}

/** A file, and its metadata when it was found at rest. */
export interface SettledFile extends FoundFile {
  readonly stamp: FileStamp;
}

export interface WatchedFolder {
  /** `hasUnstableFiles`: some files are still being written. */
  scan(): Promise<{ readonly settledFiles: readonly SettledFile[]; readonly hasUnstableFiles: boolean }>;
  /** Leaves the file out of later scans until it changes. */
  markDone(file: SettledFile): void;
}

export function createWatchedFolder(
  { folder, out, quietMs, exclude }: FolderOptions,
  events: WalkEvents,
): WatchedFolder {
  const stability = createStabilityTracker(quietMs);
  const doneStamps = new Map<string, string>();

  return {
    async scan() {
      const settledFiles: SettledFile[] = [];
      const presentPaths = new Set<string>();
      let hasUnstableFiles = false;
      for await (const file of walkFiles([folder], events, out, exclude)) {
        const stamp = await statIfExists(file.path, events);
        if (stamp === undefined) continue;
        presentPaths.add(file.path);
        if (doneStamps.get(file.path) === stampKey(stamp)) continue;

        const isStable = stability.isStable(file.path, stamp, performance.now());
        if (hasTemporaryName(file.relativePath)) {
          if (isStable) events.onSkipped(file.path, "its name marks it as hidden or unfinished");
        } else if (isStable) settledFiles.push({ ...file, stamp });
        else hasUnstableFiles = true;
      }

      stability.retainOnly(presentPaths);
      for (const path of doneStamps.keys()) if (!presentPaths.has(path)) doneStamps.delete(path);
      return { settledFiles, hasUnstableFiles };
    },
    markDone: ({ path, stamp }) => void doneStamps.set(path, stampKey(stamp)),
  };
}
