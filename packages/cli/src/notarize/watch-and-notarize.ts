/**
 * Notarizes new files in a folder. Only the existing proofs record what is done, so a restart continues where the last
 * run stopped, however it ended.
 */

import { watch as watchFolder } from "node:fs";
import { AttestryError, isAttestryError } from "@attestry/core";
import { repeatUntilDone } from "@attestry/core/internal/every";
import { backOff } from "@attestry/core/retry";
import type { WalkEvents } from "../files/walk-files.ts";
import { quotePath } from "../terminal/output.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import type { NotarizeEvents } from "./notarize-files.ts";
import { type RoundOptions, runWatchRound } from "./watch-round.ts";
import { createWatchedFolder, type FolderOptions, type SettledFile } from "./watched-folder.ts";

export interface WatchOptions extends FolderOptions, RoundOptions {
  /** Stop once every present file has settled and has its result. */
  readonly stopWhenDone: boolean;
}

export interface WatchEvents {
  readonly walkEvents: WalkEvents;
  readonly fileEvents: NotarizeEvents;
  /** Called when the notary is unavailable; the next attempt follows after that many milliseconds. */
  onOutage(error: AttestryError, delayMs: number): void;
}

// In milliseconds. The folder is searched at this interval even without file events, since not every system reports
// events in subfolders. A folder that is slow to search gets a longer interval.
const rescanIntervalMs = 5000;
const debounceMs = 200;
const maxRetryDelayMs = 60_000;

/** Runs until it is stopped, or with `once` until nothing is left to do. @throws errors that are not temporary */
export async function watchAndNotarize(options: WatchOptions, events: WatchEvents): Promise<void> {
  const walkEvents = deduplicateEvents(events.walkEvents);
  const folder = createWatchedFolder(options, walkEvents);
  let connection: IssuerConnection | undefined;
  const connect = async (): Promise<IssuerConnection> => (connection ??= await options.connect());
  let outageCount = 0;
  let hasChanged = false;
  let isIdle = false;
  /** Whether a file changed between the scan and its signature. */
  let hasInterruptedFiles = false;

  /** A run that ends must not pass for complete while it leaves content without a proof. */
  function onUnfinished({ path, stamp }: SettledFile, reason: string): void {
    const explanation = `${reason}. If it is complete: attestry notarize ${quotePath(path)}`;
    const message = `${path} was not notarized, because ${explanation}`;
    if (options.stopWhenDone && stamp.size > 0)
      walkEvents.onProblem(path, new AttestryError("CONFLICT_FILE_CHANGED", message, { data: { path } }));
    else walkEvents.onSkipped(path, explanation);
  }

  /** @throws a temporary error, such as a full disk, after the other files have their results */
  async function handleFiles(files: readonly SettledFile[]): Promise<void> {
    let temporaryError: AttestryError | undefined;
    await runWatchRound(
      files,
      { ...options, connect },
      {
        onUnfinished,
        onOutcome(file, outcome) {
          const error = "error" in outcome ? outcome.error : undefined;
          if (error?.code === "CONFLICT_FILE_CHANGED") hasInterruptedFiles = true;
          else if (error?.facts.retry) temporaryError = error;
          else {
            folder.markDone(file);
            if (outcome.status !== "already") events.fileEvents.onOutcome(file, outcome);
          }
        },
      },
    );
    if (temporaryError !== undefined) throw temporaryError;
  }

  async function runRound(): Promise<number | undefined> {
    [hasChanged, isIdle, hasInterruptedFiles] = [false, false, false];
    const startedAt = performance.now();
    const { settledFiles, hasUnstableFiles } = await folder.scan();
    const scanMs = performance.now() - startedAt;
    try {
      await handleFiles(settledFiles);
      outageCount = 0;
    } catch (error) {
      if (!isAttestryError(error) || !error.facts.retry || options.stopWhenDone) throw error;
      const delayMs = backOff(++outageCount, 1000, maxRetryDelayMs);
      events.onOutage(error, delayMs);
      return delayMs;
    }
    const isWaiting = hasUnstableFiles || hasInterruptedFiles;
    if (options.stopWhenDone && !isWaiting) return undefined;
    isIdle = true;
    if (hasChanged) return debounceMs;
    return isWaiting ? options.quietMs : Math.max(rescanIntervalMs, 20 * scanMs);
  }

  const unwatch = watchForChanges(options.folder, () => {
    hasChanged = true;
    if (isIdle) rounds.wake(debounceMs); // copying a file causes many events: one search for all of them
  });
  const rounds = repeatUntilDone(runRound, options.signal);
  await rounds.finally(unwatch);
}

/** Reports each remark only once for a path. */
function deduplicateEvents(events: WalkEvents): WalkEvents {
  const reported = new Set<string>();
  const isFirst = (remark: string): boolean => reported.size !== reported.add(remark).size;
  return {
    onProblem: (path, error) => void (isFirst(`${error.code} ${path}`) && events.onProblem(path, error)),
    onSkipped: (path, reason) => void (isFirst(`skipped ${path}`) && events.onSkipped(path, reason)),
  };
}

/** Calls back at each change in the folder. @returns a function that ends the watching */
function watchForChanges(folder: string, listener: () => void): () => void {
  try {
    const watcher = watchFolder(folder, listener);
    watcher.on("error", () => watcher.close());
    return () => watcher.close();
  } catch {
    return () => {}; // harmless: tried again; without file events, the periodic search has to be enough
  }
}
