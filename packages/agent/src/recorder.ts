/**
 * One recording: its content goes into a file where it is not one already, each segment's mark into the tree as it ends, and the newest tree
 * is signed and kept in the spool. What was signed is on the disk first.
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
  type QuotedCheckpoint,
  type StartMark,
} from "@attestry/core";
import { createCutter, type Piece, type SegmentSize } from "./cutter.ts";
import { type Head, type Identity, signHead } from "./signing.ts";
import type { Spool, Spooled } from "./spool.ts";

/** What a device goes by. The tests set it wrong. */
export interface Clock {
  /** Milliseconds since 1970; may be wrong, and may be set at any time. */
  now(): number;
  /** Milliseconds since any moment, by a clock that is never set. */
  elapsed(): number;
}

export const systemClock: Clock = { now: () => Date.now(), elapsed: () => performance.now() };

export interface RecorderOptions {
  readonly spool: Spool;
  readonly recording: Omit<Spooled, "statement" | "hasEnded">;
  /** Whether the content is written to the recording's path; else it is there already. */
  readonly keeps: boolean;
  readonly segment: SegmentSize;
  identity(): Identity;
  /** The checkpoint that the start quotes. */
  readonly after: QuotedCheckpoint | undefined;
  readonly clock: Clock;
  /** Makes room on a full disk; false when there is nothing to be dropped. */
  makeRoom(): Promise<boolean>;
  onHead(head: Head): void;
  /** Told each mark as it is made; it is not signed yet. */
  onMark(mark: Mark): void;
}

export interface Recorder {
  /** Whether a proof file has no room for more segments, so that the next recording must go on. */
  readonly isFull: boolean;
  /** @throws what keeps the recording from going on */
  write(piece: Piece): Promise<void>;
  /** To be called every now and then: ends a segment whose time is over although nothing more comes. */
  tick(): void;
  gap(reason: GapReason, at: number): void;
  /** Resolves when all is signed and on the disk. */
  end(reason: EndReason): Promise<void>;
}

/** Where a recorder begins: at the start, or after the marks that are in the spool. */
export interface ResumeState {
  readonly marks: readonly Mark[];
  /** The hash of the content up to there. */
  readonly running: Hash;
}

/** Milliseconds without any content that are signed as a gap. */
const silence = 3000;
/** Marks for which there must be room: those of one piece, gaps, and the end. */
const fullAt = 32;
/** Milliseconds. */
const longestRest = 100;
/** Milliseconds until a disk that was full is tried again. */
const retryFull = 1000;

/** @param standing a start that is not in the spool yet, or all that is in it */
export async function openRecorder(options: RecorderOptions, standing: StartMark | ResumeState): Promise<Recorder> {
  const isNew = "kind" in standing;
  const { marks, running } = isNew ? { marks: [], running: createHash("sha256") } : standing;
  const { spool, recording, clock, segment, identity } = options;
  const content = options.keeps ? await open(recording.path, "r+") : undefined;
  const frontier = createFrontier();
  for (const mark of marks) frontier.append(leafHash(encodeMark(mark)));
  const last = marks.at(-1);
  const { offset, from } = endOf(last);
  const began = clock.elapsed() - from;
  const elapsed = (): number => clock.elapsed() - began;

  let pending: Uint8Array[] = [];
  let since = 0;
  let prefix = running.copy();
  let hasEnded = false;
  const add = (mark: Mark): void => {
    const bytes = encodeMark(mark);
    frontier.append(leafHash(bytes));
    if (pending.length === 0) since = clock.elapsed();
    pending.push(bytes);
    options.onMark(mark);
    prefix = running.copy();
    signing ??= signAll();
  };
  /** Of a file all segments go into one recording, however long it is: towards its end they get longer. */
  const scale = (): number => {
    if (options.keeps) return 1;
    return maxMarks - frontier.size < fullAt ? Number.POSITIVE_INFINITY : 2 ** Math.floor(frontier.size / 10_000);
  };
  const cutter = createCutter(segment, running, { offset, from }, add, scale);
  let written = offset;
  let lastCame = from;
  let lastArrival = from;
  /** Milliseconds that the last piece plays: the next may take as long to come. */
  let playing = 0;
  let fullSince: number | undefined;
  let nextTry = 0;

  let signing: Promise<void> | undefined;
  let failure: unknown;
  /** Signs what has ended until nothing is left. It rests in between: what a quick source ends meanwhile is signed, and synced, together. */
  async function signAll(): Promise<void> {
    try {
      while (pending.length > 0) {
        const marks = pending;
        pending = [];
        const began = performance.now();
        await signOnce(marks, since);
        await sleep(Math.min(longestRest, 4 * (performance.now() - began)));
      }
    } catch (error) {
      failure ??= error;
    } finally {
      signing = undefined;
    }
  }

  async function signOnce(marks: readonly Uint8Array[], since: number): Promise<void> {
    const head = { size: frontier.size, rootHash: frontier.root() };
    const [digest, isLast] = [new Uint8Array(prefix.copy().digest()), hasEnded];
    await content?.datasync();
    const claims = {
      ...recording,
      issuedAt: Math.floor(clock.now() / 1000),
      digest,
      recording: head,
      after: options.after,
    };
    const statement = await signHead(claims, identity());
    spool.commit(recording.id, head.size - marks.length, marks, statement, isLast);
    options.onHead({ ...recording, statement, hasEnded: isLast, size: head.size, since });
  }

  function gap(reason: GapReason, until: number): void {
    cutter.end(lastCame);
    const start = cutter.from;
    const duration = Math.max(0, Math.round(until) - start);
    add({ kind: "gap", from: start, duration, offset: cutter.offset, reason });
    cutter.skipTo(start + duration);
    lastCame = start + duration;
  }

  /** False when there is no room for it. */
  async function keep(bytes: Uint8Array): Promise<boolean> {
    if (content === undefined) return true;
    if (clock.elapsed() < nextTry) return false;
    for (;;) {
      if (spool.hasRoom() && (await writeWhole(content, bytes, written))) {
        written += bytes.length;
        return true;
      }
      if (!(await options.makeRoom())) break;
    }
    nextTry = clock.elapsed() + retryFull;
    return false;
  }

  if (isNew) add(standing);
  return {
    get isFull() {
      return maxMarks - frontier.size < fullAt;
    },
    async write(piece) {
      if (failure !== undefined) throw failure;
      const now = elapsed();
      const at = piece.at ?? Math.max(now, piece.notBefore ?? 0);
      if (!(await keep(piece.bytes))) {
        if (fullSince === undefined) cutter.end(at);
        fullSince ??= at;
        return;
      }
      if (fullSince !== undefined) gap("disk-full", at);
      else if (
        piece.at === undefined &&
        now - lastArrival >= Math.max(silence, 2 * playing, segment.unit === "seconds" ? 2 * segment.size : 0)
      )
        gap("silence", Math.max(now, lastCame));
      fullSince = undefined;
      cutter.add(piece, at);
      if (piece.notBefore !== undefined && at > lastCame) playing = at - lastCame;
      [lastCame, lastArrival] = [at, now];
      if (pending.length > 1000) await signing;
    },
    tick: () => cutter.tick(elapsed()),
    gap,
    async end(reason) {
      if (fullSince !== undefined) gap("disk-full", elapsed());
      cutter.end(lastCame);
      await signing;
      hasEnded = true;
      add({ kind: "end", from: cutter.from, offset: cutter.offset, reason });
      await signing;
      await content?.datasync();
      await content?.close();
      if (failure !== undefined) throw failure;
      spool.setPrevious(recording.id, frontier.root());
    },
  };
}

/** Where what follows a mark begins. */
export function endOf(mark: Mark | undefined): { readonly offset: number; readonly from: number } {
  if (mark === undefined || mark.kind === "start") return { offset: 0, from: 0 };
  const [length, duration] = [mark.kind === "segment" ? mark.length : 0, mark.kind === "end" ? 0 : mark.duration];
  return { offset: mark.offset + length, from: mark.from + duration };
}

/** False when the disk is full. What was written of it by then is cut off at once: a power cut would leave it behind what is signed. */
async function writeWhole(file: FileHandle, bytes: Uint8Array, position: number): Promise<boolean> {
  try {
    for (let at = 0; at < bytes.length; )
      at += (await file.write(bytes, at, bytes.length - at, position + at)).bytesWritten;
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== "ENOSPC" && code !== "EDQUOT") throw error;
    await file.truncate(position);
    return false;
  }
}
