/**
 * One recording. Its content is written to a file, unless the source is already a file. Each segment's mark is added to
 * the tree when the segment ends. The newest tree is signed and stored in the spool. Content is on disk before it is
 * signed.
 */
import { createHash, type Hash } from "node:crypto";
import { type FileHandle, open } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import {
  createFrontier,
  type EndReason,
  encodeMark,
  type GapReason,
  leafHash,
  type Mark,
  maxMarks,
  maxProofFileLength,
  type QuotedCheckpoint,
  type StartMark,
} from "@attestry/core";
import { frameTreeOf, type IndexedVideo } from "@attestry/core/frames";
import { readFileState } from "@attestry/files/internal/state";
import { createSegmenter, type SegmentSize, type SourceChunk } from "./segmenter.ts";
import { type RecordingHead, type SignerIdentity, signHead } from "./sign-head.ts";
import type { Spool, SpooledRecording } from "./spool.ts";
import { createFrameTap } from "./video/frame-tap.ts";
import type { VideoFile } from "./video/video-file.ts";

/** A device's clocks. Tests supply wrong ones. */
export interface Clock {
  /** Milliseconds since 1970; may be wrong, and may be set at any time. */
  now(): number;
  /** Monotonic milliseconds. */
  elapsed(): number;
}

export const systemClock: Clock = { now: () => Date.now(), elapsed: () => performance.now() };

export interface RecorderOptions {
  readonly spool: Spool;
  readonly recording: Omit<SpooledRecording, "statement" | "hasEnded">;
  /** Whether the content is written to the recording's path; otherwise the file exists already. */
  readonly writesContent: boolean;
  readonly segmentSize: SegmentSize;
  /** Whether the frames are signed too, if the content that is written is a video. */
  readonly signsFrames: boolean;
  identity(): SignerIdentity;
  /** The checkpoint that the recording's start mark quotes. */
  readonly quotedCheckpoint: QuotedCheckpoint | undefined;
  readonly clock: Clock;
  /** Frees space on a full disk; false when nothing can be deleted. */
  freeDiskSpace(): Promise<boolean>;
  onHead(head: RecordingHead): void;
  /** Called for each new mark, before it is signed. */
  onMark(mark: Mark): void;
}

export interface Recorder {
  /** Whether the proof file can hold no more segments, so that a new recording must start. */
  readonly isFull: boolean;
  /** @throws the error that stops the recording */
  write(chunk: SourceChunk): Promise<void>;
  /** Records a finished video file at once, instead of chunk by chunk. */
  writeVideo(file: VideoFile): void;
  /** Call periodically: ends a segment that is due although no input arrives. */
  tick(): void;
  addGap(reason: GapReason, untilMs: number): void;
  /**
   * Resolves when everything is signed and on the disk.
   * @param video the whole content, for a recording that was resumed
   */
  end(reason: EndReason, video?: IndexedVideo): Promise<void>;
}

/** Where a recorder begins: at the start, or after the marks that are in the spool. */
export interface ResumeState {
  readonly marks: readonly Mark[];
  /** The hash of the content so far. */
  readonly running: Hash;
}

/**
 * The shortest pause in the input, in milliseconds, that is signed as a gap. Long chunks or segments raise this
 * threshold.
 */
const minGapMs = 3000;
/** A recording is full when fewer marks than this are left: enough for one more chunk, gaps, and the end mark. */
const reservedMarks = 32;
/** The bytes of a proof file that are reserved for everything except the marks. */
const reservedProofBytes = 768 * 1024;
/** The most bytes that one mark takes in a proof file. */
const maxMarkBytes = 64;
/** The longest that `signAll` sleeps after a signature, in milliseconds. */
const maxSignPauseMs = 100;
/** Milliseconds until a write to a full disk is retried. */
const diskFullRetryMs = 1000;

/** @param resumeFrom the start mark of a new recording, or the state of an interrupted one from the spool */
export async function createRecorder(options: RecorderOptions, resumeFrom: StartMark | ResumeState): Promise<Recorder> {
  const isNew = "kind" in resumeFrom;
  const { marks, running } = isNew ? { marks: [], running: createHash("sha256") } : resumeFrom;
  const { spool, recording, clock, segmentSize, identity } = options;
  const contentFile = options.writesContent ? await open(recording.path, "r+") : undefined;
  const frontier = createFrontier();
  for (const mark of marks) frontier.append(leafHash(encodeMark(mark)));
  const lastMark = marks.at(-1);
  const { offset, from } = positionAfter(lastMark);
  const startedAt = clock.elapsed() - from;
  const elapsedMs = (): number => clock.elapsed() - startedAt;

  let pendingMarks: Uint8Array[] = [];
  let pendingSince = 0;
  let prefixHash = running.copy();
  let hasEnded = false;
  const frameTap = options.signsFrames ? createFrameTap() : undefined;
  let videoFile: VideoFile | undefined;
  let frames: readonly Uint8Array[] = [];
  const addMark = (mark: Mark): void => {
    const bytes = encodeMark(mark);
    frontier.append(leafHash(bytes));
    if (pendingMarks.length === 0) pendingSince = clock.elapsed();
    pendingMarks.push(bytes);
    options.onMark(mark);
    prefixHash = running.copy();
    signing ??= signAll();
  };
  /** The factor for the segment length. It grows for a long file, so that a file of any length fits one recording. */
  const segmentScale = (): number => {
    if (options.writesContent) return 1;
    return maxMarks - frontier.size < reservedMarks
      ? Number.POSITIVE_INFINITY
      : 2 ** Math.floor(frontier.size / 10_000);
  };
  const segmenter = createSegmenter(segmentSize, running, { offset, from }, addMark, segmentScale);
  let writtenBytes = offset;
  let lastChunkMs = from;
  let lastArrivalMs = from;
  /** Duration of the last chunk in milliseconds: the next may take as long to arrive. */
  let lastDurationMs = 0;
  let diskFullSince: number | undefined;
  let nextWriteAt = 0;
  /** Whether the content has its own timestamps. If so, the clock is ignored, however slowly the content is read. */
  let isSelfTimed = false;
  /** Only a live source has gaps: a pause while a file is read or copied is not a gap in the recording. */
  const isLive = options.writesContent || segmentSize.unit === "seconds";

  let signing: Promise<void> | undefined;
  let failure: unknown;
  /**
   * Signs ended segments until none is left. It pauses in between, so that a fast source's segments are signed and
   * synced in batches.
   */
  async function signAll(): Promise<void> {
    try {
      while (pendingMarks.length > 0) {
        const marks = pendingMarks;
        pendingMarks = [];
        const signStart = performance.now();
        await signOnce(marks, pendingSince);
        await sleep(Math.min(maxSignPauseMs, 4 * (performance.now() - signStart)));
      }
    } catch (error) {
      failure ??= error;
    } finally {
      signing = undefined;
    }
  }

  async function signOnce(marks: readonly Uint8Array[], oldestMarkAtMs: number): Promise<void> {
    const head = { size: frontier.size, rootHash: frontier.root() };
    const digest = videoFile?.segment.digest ?? new Uint8Array(prefixHash.copy().digest());
    const isLast = hasEnded;
    const signedFrames = isLast ? frames : [];
    await contentFile?.datasync();
    const claims = {
      ...recording,
      issuedAt: Math.floor(clock.now() / 1000),
      digest,
      recording: head,
      ...(signedFrames.length > 0 && { frames: frameTreeOf(signedFrames).head }),
      after: options.quotedCheckpoint,
    };
    const statement = await signHead(claims, identity());
    spool.commit(recording.id, head.size - marks.length, marks, statement, isLast, signedFrames);
    options.onHead({ ...recording, statement, hasEnded: isLast, markCount: head.size, oldestMarkAtMs });
  }

  function addGap(reason: GapReason, untilMs: number): void {
    segmenter.end(lastChunkMs);
    const start = segmenter.nextStartMs;
    const duration = Math.max(0, Math.round(untilMs) - start);
    addMark({ kind: "gap", from: start, duration, offset: segmenter.offset, reason });
    segmenter.skipTo(start + duration);
    lastChunkMs = start + duration;
  }

  /** Appends the bytes to the content file. Returns false when the disk is full. */
  async function writeChunk(bytes: Uint8Array): Promise<boolean> {
    if (contentFile === undefined) return true;
    if (clock.elapsed() < nextWriteAt) return false;
    for (;;) {
      if (spool.ensureReserve() && (await writeFully(contentFile, bytes, writtenBytes))) {
        writtenBytes += bytes.length;
        return true;
      }
      if (!(await options.freeDiskSpace())) break;
    }
    nextWriteAt = clock.elapsed() + diskFullRetryMs;
    return false;
  }

  if (isNew) addMark(resumeFrom);
  return {
    get isFull() {
      return maxMarks - frontier.size < reservedMarks;
    },
    async write(chunk) {
      if (failure !== undefined) throw failure;
      const now = elapsedMs();
      isSelfTimed ||= chunk.at !== undefined && !options.writesContent;
      const timeMs = chunk.at ?? Math.max(now, chunk.notBefore ?? 0);
      if (!(await writeChunk(chunk.bytes))) {
        if (diskFullSince === undefined) segmenter.end(timeMs);
        diskFullSince ??= timeMs;
        return;
      }
      if (diskFullSince !== undefined) addGap("disk-full", timeMs);
      else if (chunk.followsOutage) addGap("silence", now);
      else if (
        isLive &&
        chunk.at === undefined &&
        now - lastArrivalMs >=
          Math.max(minGapMs, 2 * lastDurationMs, segmentSize.unit === "seconds" ? 2 * segmentSize.size : 0)
      )
        addGap("silence", Math.max(now, lastChunkMs));
      diskFullSince = undefined;
      segmenter.add(chunk, timeMs);
      if (chunk.notBefore !== undefined && timeMs > lastChunkMs) lastDurationMs = timeMs - lastChunkMs;
      [lastChunkMs, lastArrivalMs] = [timeMs, now];
      await frameTap?.add(chunk.bytes);
      if (pendingMarks.length > 1000) await signing;
    },
    writeVideo(file) {
      videoFile = file;
      segmenter.addHashed(file.segment);
    },
    tick: () => (isSelfTimed ? undefined : segmenter.tick(elapsedMs())),
    addGap,
    async end(reason, resumedVideo) {
      if (diskFullSince !== undefined) addGap("disk-full", elapsedMs());
      segmenter.end(lastChunkMs);
      // A fault in reading the frames is thrown only after the recording was closed, so that its segments are signed.
      const faults: unknown[] = [];
      const video =
        (await frameTap?.end().catch((error: unknown) => void faults.push(error))) ?? videoFile?.video ?? resumedVideo;
      frames = video?.marks(maxProofFileLength - reservedProofBytes - maxMarkBytes * frontier.size) ?? [];
      await signing;
      hasEnded = true;
      addMark({ kind: "end", from: segmenter.nextStartMs, offset: segmenter.offset, reason });
      await signing;
      await contentFile?.datasync();
      await contentFile?.close();
      if (failure !== undefined) throw failure;
      if (faults.length > 0) throw faults[0];
      spool.setPreviousRoot(recording.id, frontier.root());
    },
  };
}

/** The byte offset and the time at which the next mark begins. */
export function positionAfter(mark: Mark | undefined): { readonly offset: number; readonly from: number } {
  if (mark === undefined || mark.kind === "start") return { offset: 0, from: 0 };
  const length = mark.kind === "segment" ? mark.length : 0;
  const duration = mark.kind === "end" ? 0 : mark.duration;
  return { offset: mark.offset + length, from: mark.from + duration };
}

/**
 * Returns false when the disk is full. A partial write is truncated at once, so that a power cut cannot leave unsigned
 * bytes at the end of the file.
 */
async function writeFully(file: FileHandle, bytes: Uint8Array, position: number): Promise<boolean> {
  try {
    for (let offset = 0; offset < bytes.length; )
      offset += (await file.write(bytes, offset, bytes.length - offset, position + offset)).bytesWritten;
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // Gramine, whose files have no times, has no code for a full disk either (pal_linux_error.h).
    const isFullInEnclave = code === "EACCES" && readFileState(file.fd).times === undefined;
    if (code !== "ENOSPC" && code !== "EDQUOT" && !isFullInEnclave) throw error;
    await file.truncate(position);
    return false;
  }
}
