/**
 * Watches a folder that files from cameras or their cards are copied into. Each file is signed once, and a proof is
 * never replaced. New content under a known name is signed as a further recording, unless it is an edit of the signed
 * content: that raises an alarm. So does a file that is cut short, although it is signed.
 */

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { isAppendOnly, proofPathOf } from "@attestry/agent";
import { isAttestryError } from "@attestry/core";
import { canBeSigned } from "@attestry/core/file-subject";
import { repeatUntilDone } from "@attestry/core/internal/every";
import { hasPhotoExtension, recordingNamesOf } from "@attestry/core/internal/sidecars";
import { fileError } from "../../file-errors.ts";
import { sanitize } from "../../terminal/output.ts";
import { readHead, signFile } from "../record-file.ts";
import type { SourceContext } from "../source-context.ts";
import { compareWithSigned, listProofPaths, wasSignedBeside } from "./compare-with-signed.ts";
import {
  type Completeness,
  finishedAfterMs,
  isFinished,
  readCompleteness,
  stalledAfterMs,
} from "./file-completeness.ts";
import { describeIncomplete, type IncompleteFiles, openIncompleteFiles } from "./incomplete-files.ts";
import { scanFolder, type WatchedFile } from "./scan-folder.ts";

/** The shortest time from one scan of the folder to the next, in milliseconds. */
const minScanIntervalMs = 500;

/** The cached state of a file. It is valid until the file is written or replaced, which changes its `stamp`. */
interface TrackedFile {
  readonly file: WatchedFile;
  /** When the file was first seen with this stamp, in monotonic milliseconds. */
  readonly seenSinceMs: number;
  readonly hasGrown: boolean;
  /** Whether the file was signed while it grew: its writer may still have changed the header at the end. */
  wasSignedWhileGrowing: boolean;
  isDone: boolean;
  /** The version with which it is signed. */
  version?: number;
  /** Why the file is not signed, if somebody has to act. */
  alarm?: string | undefined;
  /** The recording beside which this sidecar counts as edited. If that is replaced, both may be another card's. */
  editedBeside?: WatchedFile;
  /** The hash of a file that was found registered, until it is known to be queued or uploaded. */
  unsentDigest?: Uint8Array | undefined;
}

interface DockContext extends SourceContext {
  readonly incompleteFiles: IncompleteFiles;
}

/**
 * Runs until it is stopped.
 * @throws USAGE_FILE when the folder cannot be listed, and any error that stops the recording device
 */
export async function recordFolder(folder: string, sourceContext: SourceContext): Promise<void> {
  const { stop, note, memoryPath } = sourceContext;
  const incompleteFiles = openIncompleteFiles(memoryPath);
  const context: DockContext = { ...sourceContext, incompleteFiles };
  note(`Recording new files in ${sanitize(folder)}. Ctrl-C stops.`);
  let trackedFiles = new Map<string, TrackedFile>();
  let skippedFiles: ReadonlyMap<string, string> = new Map();
  /** Since when each has been unreadable. A folder may be closed to others while it is copied. */
  let unreadableSinceMs: ReadonlyMap<string, number> = new Map();
  let notUploaded = 0;
  const reportHealth = (): void => {
    const entries = [...trackedFiles.values()];
    const waitingCount = entries.filter(({ isDone }) => !isDone).length;
    const unreadableAlarms = [...unreadableSinceMs]
      .filter(([, sinceMs]) => performance.now() - sinceMs >= stalledAfterMs)
      .map(
        ([name]) => `${name} is not signed: ${skippedFiles.get(name)}. Let the user that runs attestry record read it.`,
      );
    const incompleteAlarms = [...trackedFiles.keys()].filter(incompleteFiles.has).map(describeIncomplete);
    context.onFolderScan({
      waiting: waitingCount,
      passedOver: skippedFiles.size,
      ...(notUploaded > 0 && { notUploaded }),
      alarms: [...incompleteAlarms, ...entries.flatMap(({ alarm }) => alarm ?? []), ...unreadableAlarms],
    });
  };
  const hasProof = ({ file }: TrackedFile): number => Number(existsSync(proofPathOf(context.folder, file.name, 1)));

  await repeatUntilDone(async () => {
    const startedAt = performance.now();
    const scan = await scanFolder(folder, resolve(context.folder)).catch((error: unknown) => {
      throw fileError(error, folder, "recorded");
    });
    for (const [name, reason] of scan.skippedFiles)
      if (!skippedFiles.has(name)) note(`${sanitize(name)} is skipped: ${reason}.`);
    skippedFiles = scan.skippedFiles;
    unreadableSinceMs = new Map(scan.unreadableNames.map((name) => [name, unreadableSinceMs.get(name) ?? startedAt]));
    trackedFiles = new Map(
      scan.files.map((file) => [file.name, updateTracked(file, trackedFiles.get(file.name), scan.files)]),
    );
    notUploaded = countNotUploaded([...trackedFiles.values()], context);
    const intervalMs = Math.max(minScanIntervalMs, 20 * (performance.now() - startedAt)); // a full card takes long to scan
    reportHealth();
    // After a restart, every file that is already signed is hashed again. New files must not wait for that.
    const pending = [...trackedFiles.values()]
      .filter(({ isDone }) => !isDone)
      .map((tracked) => ({ tracked, order: hasProof(tracked) }));
    for (const { tracked } of pending.sort((a, b) => a.order - b.order)) {
      const hasWorked = await signIfDue(tracked, trackedFiles, context).catch((error: unknown) =>
        skipUnreadable(tracked, error, context),
      );
      if (hasWorked) reportHealth();
      if (stop.aborted || (hasWorked && performance.now() - startedAt > intervalMs)) break;
    }
    return startedAt + intervalMs - performance.now();
  }, stop);
}

/**
 * Counts the files that were signed without being queued for upload. They are not queued now: somebody may have stored
 * them in another way, and what was erased since must not come back.
 */
function countNotUploaded(files: readonly TrackedFile[], { device, wasUploaded }: SourceContext): number {
  const candidates = files.filter(({ unsentDigest }) => unsentDigest !== undefined);
  if (wasUploaded === undefined || candidates.length === 0) return 0;
  const queuedPaths = new Set(device.uploads().map(({ path }) => path));
  for (const tracked of candidates) {
    const { file, unsentDigest } = tracked;
    if (unsentDigest !== undefined && (queuedPaths.has(file.path) || wasUploaded(file.path, unsentDigest)))
      tracked.unsentDigest = undefined;
  }
  return candidates.filter(({ unsentDigest }) => unsentDigest !== undefined).length;
}

function updateTracked(
  file: WatchedFile,
  previous: TrackedFile | undefined,
  files: readonly WatchedFile[],
): TrackedFile {
  const recording = previous?.editedBeside;
  const hasNewRecording =
    recording !== undefined && files.some(({ name, stamp }) => name === recording.name && stamp !== recording.stamp);
  if (previous?.file.stamp === file.stamp && !hasNewRecording) return previous;
  const hasGrown = previous !== undefined && !previous.isDone && file.size > previous.file.size;
  return {
    file,
    seenSinceMs: performance.now(),
    hasGrown,
    wasSignedWhileGrowing: previous?.wasSignedWhileGrowing ?? false,
    isDone: false,
  };
}

/** Signs the file if it is due. Returns false if it has to wait. */
async function signIfDue(
  tracked: TrackedFile,
  trackedFiles: ReadonlyMap<string, TrackedFile>,
  context: DockContext,
): Promise<boolean> {
  const { file, seenSinceMs, hasGrown, wasSignedWhileGrowing } = tracked;
  const { path, name } = file;
  if (context.device.interrupted().includes(path)) return false;
  const isComplete = await isFinished(path, performance.now() - seenSinceMs, hasGrown);
  const isFirstVersion = !existsSync(proofPathOf(context.folder, name, 1));
  if (!isComplete && !(hasGrown && isFirstVersion && isAppendOnly(await readHead(path)))) return false;
  // A sidecar waits for its recording. If it replaces one beside an older recording, the new one may be on its way.
  const names = hasPhotoExtension(name) ? [] : recordingNamesOf(name);
  const [mainRecording] = names
    .flatMap((otherName) => trackedFiles.get(otherName) ?? [])
    .sort((a, b) => b.seenSinceMs - a.seenSinceMs);
  const mayBeEarly =
    !isFirstVersion &&
    seenSinceMs - (mainRecording?.seenSinceMs ?? seenSinceMs) > finishedAfterMs &&
    performance.now() - seenSinceMs < stalledAfterMs;
  if (mainRecording?.isDone === false || mayBeEarly) return false;

  const comparison = await compareWithSigned(file, context.folder);
  [tracked.isDone, tracked.wasSignedWhileGrowing] = [isComplete, !isComplete];
  if (comparison.kind === "signed") {
    tracked.version = comparison.version;
    if (comparison.isRegistered) tracked.unsentDigest = comparison.digest; // any other is queued with its registration
    if (isComplete) await noteCompleteness(file, context);
    return true;
  }
  if (comparison.kind === "edited" && !wasSignedWhileGrowing && !(await isCompletedCopy(file, context)))
    return raiseAlarm(
      tracked,
      `${name} was changed after it was signed, and is not signed again. ${comparison.changes}`,
      context,
    );
  const nextVersions = names.map((otherName) => listProofPaths(otherName, context.folder).length + 1);
  const version = mainRecording?.version ?? Math.max(comparison.version, ...nextVersions);
  const subject = context.device.subjectOf(name, version);
  // A small file is one segment, so nothing of it is left after an edit. But a recording has only one such sidecar.
  if (
    comparison.kind === "new" &&
    !wasSignedWhileGrowing &&
    mainRecording?.version !== undefined &&
    wasSignedBeside({ name, subject }, { name: mainRecording.file.name, version }, context.folder)
  ) {
    tracked.editedBeside = mainRecording.file;
    return raiseAlarm(
      tracked,
      `${name} was changed after it was signed, and is not signed again. If it belongs to another recording, copy that too, or rename it.`,
      context,
    );
  }
  if (!canBeSigned(subject))
    return raiseAlarm(
      tracked,
      `${name} is not signed: its name is too long or has invisible characters. Rename it.`,
      context,
    );
  if (!isFirstVersion)
    context.note(
      sanitize(`${name} ${signAgainReasons[comparison.kind]} It is now ${subject}; the earlier proof stays.`),
    );
  if (
    !isFirstVersion &&
    (comparison.kind === "new" || comparison.kind === "unknown") &&
    context.device.uploads().some((upload) => upload.path === path)
  )
    context.note(`The earlier ${sanitize(name)} was replaced before it was uploaded, and is not in the stored files.`);
  if (isComplete) await warnIfIncomplete(file, context);
  const isGrowingFileFinished = isComplete
    ? undefined
    : (idleMs: number): Promise<boolean> => isFinished(path, idleMs, true);
  await signFile(path, { name, version, isFinished: isGrowingFileFinished }, context);
  if (!isComplete) await warnIfIncomplete(file, context);
  tracked.version = version;
  return true;
}

async function isCompletedCopy({ path, name }: WatchedFile, { incompleteFiles }: DockContext): Promise<boolean> {
  return incompleteFiles.has(name) && (await readCompleteness(path)) !== "cut";
}

/** Raises or ends the alarm of a file that is cut short. */
async function noteCompleteness({ path, name }: WatchedFile, context: DockContext): Promise<Completeness> {
  const completeness = await readCompleteness(path);
  context.incompleteFiles.note(name, completeness === "cut");
  if (completeness === "cut") context.note(sanitize(describeIncomplete(name)));
  return completeness;
}

async function warnIfIncomplete(file: WatchedFile, context: DockContext): Promise<void> {
  if ((await noteCompleteness(file, context)) === "unknown")
    context.note(
      `${sanitize(file.name)} is signed as it is, but may be incomplete: a transport stream does not show where it ends. ` +
        "Compare its size with the original's. A copy that keeps the file's date (cp -p) is known to be finished.",
    );
}

const signAgainReasons = {
  new: "has different content than before, and is signed as a further recording.",
  unknown: "cannot be compared with its damaged proof, and is signed as a further recording.",
  grown: "has grown since it was signed, and is signed again.",
  edited: "changed when it was finished, and is signed again.",
} as const;

/** Handles an error in reading one file, so that it does not stop the others. Any other error is thrown again. */
function skipUnreadable(tracked: TrackedFile, error: unknown, context: SourceContext): boolean {
  if (!isAttestryError(error) || (error.code !== "USAGE_FILE" && error.code !== "CONFLICT_FILE_CHANGED")) throw error;
  const isBusy = error.code === "CONFLICT_FILE_CHANGED" || !existsSync(tracked.file.path); // retried at the next scan
  return isBusy || raiseAlarm(tracked, `${tracked.file.name} is not signed: ${error.message}`, context);
}

function raiseAlarm(tracked: TrackedFile, alarm: string, { note }: SourceContext): true {
  [tracked.isDone, tracked.alarm] = [true, alarm];
  note(sanitize(alarm));
  return true;
}
