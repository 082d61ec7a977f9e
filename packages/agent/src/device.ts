/**
 * A device that records under one name into one folder. It starts and ends recordings, registers them when online, and
 * writes their proofs. It also ends the recordings that an earlier run left open.
 */

import { open } from "node:fs/promises";
import { dirname, join } from "node:path";
import { AttestryError, isAttestryError, type Mark, parseStatement, type QuotedCheckpoint } from "@attestry/core";
import { encodeFileSubject, parseFileSubject } from "@attestry/core/file-subject";
import { runEvery } from "@attestry/core/internal/every";
import { makeFolder, syncFolderSync } from "@attestry/files";
import { createEvidenceStore } from "./attest/evidence-store.ts";
import type { Attester } from "./attester.ts";
import { hasRoomFor, isDiskFull } from "./content-file.ts";
import { createDeviceStats, type DeviceStatus } from "./device-stats.ts";
import { type FileStart, type LiveBacklog, recordLive } from "./live/record-live.ts";
import { type Clock, createRecorder, type Recorder, type RecorderOptions, tickIntervalMs } from "./recorder.ts";
import { fileNameOf, findUnusedPath, proofPathOf, proofPathOfHead } from "./recording-paths.ts";
import { createRegistrar, type NotaryConnection } from "./registrar.ts";
import { resumeRecording } from "./resume-recording.ts";
import type { SegmentSize, SourceChunk } from "./segmenter.ts";
import { buildRecordingProof, quotedNoteOf, type RecordingHead, type SignerIdentity } from "./sign-head.ts";
import { openSpool, type SpooledRecording, type Upload } from "./spool.ts";
import type { VideoFile } from "./video/video-file.ts";

export interface DeviceOptions {
  /** Prefix of its recordings' names; letters, digits, dots and dashes. */
  readonly name: string;
  readonly folder: string;
  /** Where the state of unfinished recordings and uploads is kept. Default: `folder`. */
  readonly stateFolder?: string | undefined;
  /** The signer. Called at every use, since the signer's name may be known only after the first contact. */
  identity(): SignerIdentity;
  /** The name to sign for an existing file, given its path below the watched folder. */
  signedNameOf(file: string): string;
  readonly attester: Attester;
  readonly connection: NotaryConnection;
  readonly clock: Clock;
  /** The checkpoint that a new recording quotes in its start mark; undefined when offline. */
  newestCheckpoint(): Promise<QuotedCheckpoint | undefined>;
  /** Writes a proof file durably, replacing an earlier one. */
  writeProof(path: string, proof: Uint8Array): void;
  /** Whether proven recordings are uploaded. `uploads` then lists them until `uploaded` is called. */
  readonly stores?: boolean | undefined;
  /** The planned time between two log entries of one recording. Default: each segment is registered as it ends. */
  readonly registerIntervalMs?: number | undefined;
  /** Frees space on a full disk; false when nothing can be deleted. */
  makeRoom(): Promise<boolean>;
  /** Called when a recording has its proof. `isRegistered`: the proof includes the log's receipt. */
  onProof(recording: FinishedRecording): void;
  /** Called for a recording that the log will never have. Its content and its signed proof stay on the device. */
  onWithdrawn?(recording: FinishedRecording, error: AttestryError): void;
  onTrouble(error: AttestryError): void;
}

export interface FinishedRecording {
  /** Path of the content. */
  readonly path: string;
  readonly proof: string;
  readonly isRegistered: boolean;
}

/** A source to record. */
export interface RecordingSource {
  readonly chunks: AsyncIterable<SourceChunk> | readonly SourceChunk[];
  /** A finished video file that has already been read. If this is set, `chunks` is empty. */
  readonly video?: VideoFile | undefined;
  readonly segment: SegmentSize;
  /** Whether the frames are signed too, if the chunks are a video. Default: if segments are measured in seconds. */
  readonly signsFrames?: boolean | undefined;
  /** Milliseconds until the next recording starts. By default it starts when the proof file is full. */
  readonly maxDurationMs?: number | undefined;
  /** Path of existing content. Without it, the content is written into the folder. */
  readonly path?: string | undefined;
  /** For an existing file: its path below the watched folder, with slashes. Default: the file's name. */
  readonly name?: string | undefined;
  /** For an existing file: 2 for the second content signed under that name, and so on. */
  readonly version?: number | undefined;
  /** Extension of the written file: ".mp4". */
  readonly extension?: string | undefined;
  readonly contentType?: string | undefined;
  /** For a live video: whether `openCamera` has checked its time stamps, so that a late arrival is no gap. */
  readonly hasCheckedTimes?: boolean | undefined;
}

export interface Device {
  /** The content paths of the recordings that an interrupted run left open, and that `resume` has not ended yet. */
  interrupted(): readonly string[];
  /**
   * Ends the interrupted recordings and returns their paths. This reads their content; new content can be recorded
   * meanwhile. After a failure it can be called again.
   */
  resume(): Promise<readonly string[]>;
  /** The subject under which an existing file is signed. @param file its path below the watched folder */
  subjectOf(file: string, version: number): string;
  /** Records until the source ends or `stop` aborts. @throws the error that stopped the recording */
  record(source: RecordingSource, stop: AbortSignal): Promise<void>;
  /** What a full disk has left undone. It is done when the next file begins. */
  backlog(): Readonly<LiveBacklog>;
  /**
   * Waits up to `timeoutMs` until everything is registered. Returns the error that prevented this, if any.
   */
  settle(timeoutMs: number): Promise<AttestryError | undefined>;
  status(): DeviceStatus;
  /** Pending uploads, oldest first. They survive a restart. */
  uploads(): readonly Upload[];
  /** @param proof which of the uploads with that path. Default: all. */
  uploaded(path: string, proof?: string): void;
  /** Queues a recording that the notary has lost. */
  uploadAgain(upload: Upload): void;
  close(): Promise<void>;
}

/** @throws CONFLICT_LOCKED when another process records under that name into that folder, UNAVAILABLE_STORAGE */
export function openDevice(options: DeviceOptions): Device {
  const { name, folder, stateFolder = folder, identity, clock, connection } = options;
  const spool = openSpool(join(stateFolder, `.${name}.spool`));
  const evidenceStore = createEvidenceStore(
    join(stateFolder, `.${name}.evidence`),
    options.attester,
    options.onTrouble,
  );
  const checkpointNotes = new Map<number, Uint8Array>();
  const stats = createDeviceStats(clock);
  const backlog: LiveBacklog = { lostMs: 0 };
  const onMark = (mark: Mark, lacksPicture: boolean): void => stats.onMark(mark, lacksPicture);

  const subjectOf = (file: string, version: number): string =>
    encodeFileSubject({ device: name, file: options.signedNameOf(file), version });

  function writeFinalProof(head: RecordingHead, proof: Uint8Array | undefined): void {
    const proofPath = proofPathOfHead(folder, head, spool.readFileName(head.id));
    const marks = spool.readMarks(head.id);
    if (marks.length === 0) return; // the file was recorded again meanwhile
    const fullProof = buildRecordingProof(
      head.statement,
      { marks, frames: spool.readFrameMarks(head.id) },
      proof,
      checkpointNotes.get(head.id),
      evidenceStore.find(marks[0]),
    );
    try {
      options.writeProof(proofPath, fullProof);
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "UNAVAILABLE_STORAGE") throw error;
      spool.releaseReserve();
      options.writeProof(proofPath, fullProof);
    }
    for (const { id, path, subject } of spool.list())
      if (path === head.path && subject === head.subject && id < head.id) deleteRecording(id);
    if (proof !== undefined)
      deleteRecording(head.id, options.stores ? { path: head.path, proof: proofPath } : undefined);
    options.onProof({ path: head.path, proof: proofPath, isRegistered: proof !== undefined });
  }

  function deleteRecording(id: number, upload?: Upload): void {
    const [startMark] = spool.readMarks(id);
    spool.remove(id, upload);
    evidenceStore.delete(startMark);
  }

  const registrar = createRegistrar(connection, identity, {
    onRegistered(head, proof) {
      stats.onReceipt(clock.elapsed() - head.oldestMarkAtMs);
      const note = quotedNoteOf(proof);
      if (note !== undefined) checkpointNotes.set(head.id, note);
      if (!head.hasEnded) return;
      writeFinalProof(head, proof);
      checkpointNotes.delete(head.id);
    },
    onWithdrawn(head, error) {
      const proof = proofPathOfHead(folder, head, spool.readFileName(head.id));
      writeFinalProof(head, undefined); // the disk may have been full when the recording ended
      deleteRecording(head.id);
      checkpointNotes.delete(head.id);
      options.onWithdrawn?.({ path: head.path, proof, isRegistered: false }, error);
    },
    onLastStatement: (head, stage) => evidenceStore.renew(spool.readMarks(head.id)[0], stage),
    onError: options.onTrouble,
    clock,
    intervalMs: options.registerIntervalMs ?? 0,
  });

  function onHead(head: RecordingHead): void {
    stats.onSigned();
    try {
      if (head.hasEnded) writeFinalProof(head, undefined);
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      // The proof is written again when the recording is registered.
      options.onTrouble(
        isAttestryError(error) ? error : new AttestryError("UNAVAILABLE_STORAGE", undefined, { cause: error }),
      );
    }
    registrar.enqueue(head);
  }

  async function startRecording(source: RecordingSource, start?: FileStart): Promise<Recorder> {
    const { path, extension = "", contentType, segment: segmentSize, version = 1 } = source;
    const checkpoint = await options.newestCheckpoint();
    const time = Math.max(0, Math.round(start?.time ?? clock.now()));
    // After a power cut, a path may be in the spool although its file was never created.
    const usedPaths = new Set(spool.list().map((entry) => entry.path));
    const newPath = path === undefined ? findUnusedPath(folder, name, time, extension, usedPaths) : undefined;
    const contentPath = path ?? (newPath as string);
    const file = source.name ?? fileNameOf(contentPath);
    const subject = path === undefined ? file : subjectOf(file, version);
    makeFolder(dirname(proofPathOf(folder, file, version)));
    const previousRoot = latestRecording?.subject === subject ? latestRecording.previousRoot : findPreviousRoot();
    latestRecording = { subject, previousRoot };
    const description = { path: contentPath, subject, contentType };
    const recording = { ...description, id: spool.addRecording(description, file) };
    // The file is created after its spool entry, so that a power cut cannot leave a file that the spool does not list.
    if (newPath !== undefined) {
      await (await open(newPath, "wx")).close();
      syncFolderSync(folder);
    }
    const { makeRoom: freeDiskSpace } = options;
    const recorderOptions: RecorderOptions = {
      spool,
      recording,
      segmentSize,
      identity,
      quotedCheckpoint: checkpoint,
      lostMs: start?.lostMs,
      clock,
      freeDiskSpace,
      onHead,
      onMark,
      writesContent: newPath !== undefined,
      signsFrames: source.signsFrames ?? segmentSize.unit === "seconds",
    };
    const { unit } = segmentSize;
    return createRecorder(recorderOptions, {
      kind: "start",
      time,
      unit,
      evidence: await evidenceStore.create(identity().signer.publicKey, checkpoint),
      previous: previousRoot,
      after: checkpoint,
    });
  }

  /**
   * The last signed root hash of the previous recording. If that recording was interrupted, it may not be closed yet.
   */
  function findPreviousRoot(): Uint8Array | undefined {
    const endedId = spool.readPreviousId();
    const lastStatement = spool
      .list()
      .findLast(({ id, statement }) => id >= endedId && statement !== undefined)?.statement;
    return lastStatement === undefined ? spool.readPreviousRoot() : parseStatement(lastStatement).recording?.rootHash;
  }

  /**
   * The newest recording's subject, and the root hash of the recording before it. If the same file is recorded again,
   * the new recording names that same predecessor, and so replaces the first one in the chain of recordings.
   */
  let latestRecording: { readonly subject: string; readonly previousRoot: Uint8Array | undefined } | undefined;

  // If an interrupted run had signed nothing of an existing file, the file is recorded from scratch. Resuming would
  // sign only its bytes, not its frames.
  for (const { id, subject, statement } of spool.list())
    if (statement === undefined && parseFileSubject(subject) !== undefined) deleteRecording(id);
  const interruptedRecordings: readonly SpooledRecording[] = spool.list(); // recordings that earlier runs left open
  const unresumedIds = new Set(interruptedRecordings.map(({ id }) => id));
  let restartedAt: number | undefined;
  let resumeProblem: string | undefined;

  async function resume(): Promise<readonly string[]> {
    restartedAt ??= clock.now();
    let failure: Error | undefined;
    // The spool is read anew, since a failed attempt may have signed a part.
    for (const spooled of spool.list().filter(({ id }) => unresumedIds.has(id))) {
      try {
        await resumeRecording(spooled, { ...options, spool, onHead, restartedAt });
        unresumedIds.delete(spooled.id);
      } catch (error) {
        failure ??= error as Error;
      }
    }
    resumeProblem = failure?.message;
    if (failure !== undefined) throw failure;
    return interruptedRecordings.map(({ path }) => path);
  }

  return {
    subjectOf,
    interrupted: () => interruptedRecordings.filter(({ id }) => unresumedIds.has(id)).map(({ path }) => path),
    resume,
    async record(source, stop) {
      if (source.path !== undefined) return recordExisting(await startRecording(source), source, stop);
      const space = { ensureReserve: spool.ensureReserve, free: options.makeRoom };
      const trialPath = join(folder, `.attestry-${name}-room.tmp`);
      const hasRoom = (length: number): Promise<boolean> => hasRoomFor(length, trialPath, space);
      await recordLive(source, stop, { clock, backlog, hasRoom, startFile: (start) => startRecording(source, start) });
    },
    backlog: () => backlog,
    settle: (timeoutMs) => registrar.drain(timeoutMs),
    status: () => ({ ...stats.status(registrar.backlog()), resumeProblem }),
    uploads: () => spool.listUploads(),
    uploaded: spool.removeUpload,
    uploadAgain: (upload) => spool.addUpload(upload),
    async close() {
      await registrar.stop();
      spool.close();
    },
  };
}

/** Signs content that is already in a file. */
async function recordExisting(recorder: Recorder, source: RecordingSource, stop: AbortSignal): Promise<void> {
  const ticker = runEvery("timing a recording", tickIntervalMs, () => recorder.tick(), { ref: true });
  if (source.video !== undefined) recorder.writeVideo(source.video);
  try {
    for await (const chunk of source.chunks) {
      await recorder.write(chunk);
      if (stop.aborted) break;
    }
  } finally {
    void ticker.stop();
    await recorder.end(stop.aborted ? "stopped" : "input");
  }
}
