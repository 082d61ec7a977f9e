/**
 * Notarizes new files in a folder. Only the existing proofs record what is done, so a restart continues where the last
 * run stopped, however it ended.
 */

import { readFileSync, watch as watchFolder } from "node:fs";
import { basename } from "node:path";
import { type AttestryError, decodeSavedProof, isAttestryError, type ProofFile, parseProofFile } from "@attestry/core";
import { repeatUntilDone } from "@attestry/core/internal/every";
import { backOff } from "@attestry/core/retry";
import { createStabilityTracker, type FileStamp, stampKey } from "../files/stability-tracker.ts";
import { type FoundFile, statIfExists, type WalkEvents, walkFiles } from "../files/walk-files.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import { type NotarizeEvents, notarizeFiles } from "./notarize-files.ts";
import { findOtherLog } from "./proof-status.ts";
import { proofPathFor } from "./sign-file.ts";

export interface WatchOptions {
  readonly folder: string;
  readonly out?: string;
  readonly exclude?: readonly string[] | undefined;
  /** How long a file must be unchanged before it is notarized, in milliseconds; at least 1,000. */
  readonly quietMs: number;
  /** Stop once every present file is complete and notarized. */
  readonly stopWhenDone: boolean;
  /** As in `StatementOptions`. */
  readonly refusesOtherNotaries: boolean;
  connect(): Promise<IssuerConnection>;
  /** As `listLogOrigins`. Called for each proof that was there before this run. */
  fetchLogOrigins(): Promise<readonly string[] | undefined>;
  readonly signal: AbortSignal;
}

export interface WatchEvents {
  readonly walkEvents: WalkEvents;
  readonly fileEvents: NotarizeEvents;
  /** Called when the notary is unavailable; the next attempt follows after that many milliseconds. */
  onOutage(error: AttestryError, delayMs: number): void;
}

interface FolderScan {
  readonly readyFiles: readonly FoundFile[];
  /** Whether some files are still being written. */
  readonly hasUnstableFiles: boolean;
}

// In milliseconds. The folder is searched at this interval even without file events, since not every system reports
// events in subfolders. A folder that is slow to search gets a longer interval.
const rescanIntervalMs = 5000;
const debounceMs = 200;
const maxRetryDelayMs = 60_000;

/** Runs until it is stopped, or with `once` until nothing is left to do. @throws errors that are not temporary */
export async function watchAndNotarize(options: WatchOptions, events: WatchEvents): Promise<void> {
  const scanner = createScanner(options, events.walkEvents);
  const { out, refusesOtherNotaries } = options;
  const statementOptions = { renewChanged: true, refusesOtherNotaries, ...(out !== undefined && { out }) };
  let connection: IssuerConnection | undefined;
  let outageCount = 0;
  let hasChanged = false;
  let isIdle = false;

  async function runRound(): Promise<number | undefined> {
    [hasChanged, isIdle] = [false, false];
    const startedAt = performance.now();
    const { readyFiles, hasUnstableFiles } = await scanner.scan();
    try {
      if (readyFiles.length > 0) {
        connection ??= await options.connect();
        const notarizeOptions = { connection: Promise.resolve(connection), ...statementOptions };
        const stopError = await notarizeFiles(
          untilStopped(readyFiles, options.signal),
          notarizeOptions,
          scanner.trackOutcomes(events.fileEvents),
        );
        const failure = stopError ?? scanner.takeError();
        if (failure !== undefined) throw failure;
      }
      outageCount = 0;
    } catch (error) {
      if (!isAttestryError(error) || !error.facts.retry || options.stopWhenDone) throw error;
      const delayMs = backOff(++outageCount, 1000, maxRetryDelayMs);
      events.onOutage(error, delayMs);
      return delayMs;
    }
    if (options.stopWhenDone && !hasUnstableFiles) return undefined;
    isIdle = true;
    if (hasChanged) return debounceMs;
    return hasUnstableFiles ? options.quietMs : Math.max(rescanIntervalMs, 20 * (performance.now() - startedAt));
  }

  const unwatch = watchForChanges(options.folder, () => {
    hasChanged = true;
    if (isIdle) rounds.wake(debounceMs); // copying a file causes many events: one search for all of them
  });
  const rounds = repeatUntilDone(runRound, options.signal);
  await rounds.finally(unwatch);
}

async function* untilStopped(files: readonly FoundFile[], stop: AbortSignal): AsyncGenerator<FoundFile> {
  for (const file of files) if (!stop.aborted) yield file;
}

interface Scanner {
  scan(): Promise<FolderScan>;
  /** Wraps the events to remember each result: a file with a result is ignored until it changes. */
  trackOutcomes(events: NotarizeEvents): NotarizeEvents;
  /** A temporary error that prevented writing a proof, such as a full disk; read once after each run. */
  takeError(): AttestryError | undefined;
}

function createScanner(options: WatchOptions, walkEvents: WalkEvents): Scanner {
  const { folder, out, quietMs, exclude } = options;
  const stability = createStabilityTracker(quietMs);
  const currentStamps = new Map<string, string>();
  const finishedStamps = new Map<string, string>();
  const events = deduplicateEvents(walkEvents);
  let lastError: AttestryError | undefined;
  /** A file with another notary's proof is read after all, since it matters whose key has signed that. */
  async function isProvenHere(file: FoundFile, stamp: FileStamp): Promise<boolean> {
    const proof = readProofSince(proofPathFor(file, out), stamp);
    if (proof === undefined) return false;
    const logOrigins = await options.fetchLogOrigins();
    return logOrigins === undefined || findOtherLog(proof, { logOrigins }) === undefined;
  }
  const isNew = async (file: FoundFile, stamp: FileStamp): Promise<boolean> => {
    const key = stampKey(stamp);
    currentStamps.set(file.path, key);
    // Rely on the proof's time only for a file that has no result in this run yet. A file that has one may have changed
    // between hashing and signing, so its proof can be newer than a change that it does not cover.
    if (!finishedStamps.has(file.path) && (await isProvenHere(file, stamp))) finishedStamps.set(file.path, key);
    return finishedStamps.get(file.path) !== key;
  };
  return {
    async scan() {
      const readyFiles: FoundFile[] = [];
      const presentPaths = new Set<string>();
      let hasUnstableFiles = false;
      for await (const file of walkFiles([folder], events, out, exclude)) {
        const stamp = await statIfExists(file.path, events);
        if (stamp === undefined || /^\.|\.crdownload$/.test(basename(file.path))) continue;
        presentPaths.add(file.path);
        if (!(await isNew(file, stamp))) continue;
        if (stability.isStable(file.path, stamp, performance.now())) readyFiles.push(file);
        else hasUnstableFiles = true;
      }
      stability.retainOnly(presentPaths);
      for (const path of finishedStamps.keys()) if (!presentPaths.has(path)) finishedStamps.delete(path);
      for (const path of currentStamps.keys()) if (!presentPaths.has(path)) currentStamps.delete(path);
      return { readyFiles, hasUnstableFiles };
    },
    trackOutcomes: ({ onBytes, onOutcome }) => ({
      onBytes,
      onOutcome(file, outcome) {
        const error = "error" in outcome ? outcome.error : undefined;
        if (error?.code === "CONFLICT_FILE_CHANGED") return; // the file is still being written
        if (error?.facts.retry) {
          if (outcome.status === "failed") lastError = error;
          return;
        }
        finishedStamps.set(file.path, currentStamps.get(file.path) ?? "");
        onOutcome(file, outcome);
      },
    }),
    takeError() {
      const error = lastError;
      lastError = undefined;
      return error;
    },
  };
}

/** The existing proof, if it was signed in a later second than the file's last change, and so is of its current content. */
function readProofSince(proofPath: string, { mtimeMs, ctimeMs }: FileStamp): ProofFile | undefined {
  try {
    const proof = parseProofFile(decodeSavedProof(readFileSync(proofPath)));
    const isLater = Math.max(mtimeMs, ctimeMs) < (proof.statement.issuedAt ?? 0) * 1000;
    return proof.receipts.length > 0 && isLater ? proof : undefined;
  } catch {
    return undefined; // harmless: tried again; missing or unreadable: the file's content decides
  }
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
