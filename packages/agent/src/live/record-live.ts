/**
 * Records a live source into one file after another. A file is begun only when there is something that it can begin
 * with, and room for that. So neither silence nor a full disk makes empty files, and neither ends the recording.
 */
import type { EndReason } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { pause } from "@attestry/core/retry";
import { diskFullRetryMs, isDiskFull } from "../content-file.ts";
import { type Clock, type Recorder, tickIntervalMs } from "../recorder.ts";
import { maxTimedSegmentBytes, type SegmentSize, type SourceChunk } from "../segmenter.ts";
import { createStreamTimeline, type StreamTimeline } from "../timeline/stream-timeline.ts";
import type { FileOrigin, StreamUnit } from "../timeline/stream-unit.ts";

export interface LiveSource {
  readonly chunks: AsyncIterable<SourceChunk> | readonly SourceChunk[];
  readonly segment: SegmentSize;
  readonly maxDurationMs?: number | undefined;
  readonly contentType?: string | undefined;
  readonly hasCheckedTimes?: boolean | undefined;
}

export interface FileStart {
  /** Milliseconds since 1970. */
  readonly time: number;
  /** The milliseconds before it that were lost to a full disk, and are in no earlier file's gap. */
  readonly lostMs: number;
}

export interface LiveDeps {
  readonly clock: Clock;
  readonly backlog: LiveBacklog;
  /** Whether a new file of this many bytes fits on the disk. */
  hasRoom(length: number): Promise<boolean>;
  startFile(start: FileStart): Promise<Recorder>;
}

/** What a full disk has left undone. It outlasts a connection. */
export interface LiveBacklog {
  /** The milliseconds of input that were lost because no file could be begun. */
  lostMs: number;
  /** Ends the last file, whose end could not be stored. */
  finishFile?: (() => Promise<void>) | undefined;
}

interface OpenFile {
  readonly recorder: Recorder;
  readonly startedAtMs: number;
  video: { readonly timeline: StreamTimeline; readonly headerNumber: number; origin?: FileOrigin } | undefined;
}

/** A video's file ends at the first key frame once fewer marks than this are left. */
const marksUntilKeyFrame = 5000;
/**
 * A file outlasts an outage of the picture for this long, since ffmpeg needs an option to read a file without any. Then
 * it ends on time, so that the last pictures get their proof and are uploaded.
 */
const maxPictureWaitMs = 60_000;
/** A chunk of plain bytes is split if it would make more segments than this. */
const maxSegmentsPerChunk = 8192;
/** The share of the time that is spent on syncing messages before they are acknowledged. */
const maxSyncShare = 0.2;

/** Resolves when the source has ended or `stop` has aborted. */
export async function recordLive(source: LiveSource, stop: AbortSignal, deps: LiveDeps): Promise<void> {
  const { clock, backlog } = deps;
  const { segment, maxDurationMs = Number.POSITIVE_INFINITY } = source;
  const segmentBytes = segment.unit === "bytes" ? segment.size : maxTimedSegmentBytes;
  let file: OpenFile | undefined;
  let nextAttemptAtMs = Number.NEGATIVE_INFINITY;
  let nextSyncAtMs = Number.NEGATIVE_INFINITY;
  /** When the last chunk without time stamps was lost. */
  let lostAtMs: number | undefined;
  let pictureAtMs = clock.elapsed();
  const isDue = ({ startedAtMs }: OpenFile): boolean => clock.elapsed() - startedAtMs >= maxDurationMs;
  const hasMarksFor = ({ recorder }: OpenFile, length: number): boolean => recorder.marksLeft > length / segmentBytes;

  /** Runs the action unless the disk is full, or was so a moment ago. */
  async function attempt(action: () => Promise<boolean>): Promise<void> {
    if (clock.elapsed() < nextAttemptAtMs) return;
    try {
      await backlog.finishFile?.();
      backlog.finishFile = undefined;
      if (await action()) return;
    } catch (error) {
      backlog.finishFile = isDiskFull(error) ? backlog.finishFile : undefined;
      if (!isDiskFull(error)) throw error;
    }
    nextAttemptAtMs = clock.elapsed() + diskFullRetryMs;
  }

  async function beginFile(length: number, playedMs: number): Promise<OpenFile | undefined> {
    const [time, startedAtMs] = [clock.now() - playedMs, clock.elapsed()];
    await attempt(async () => {
      if (!(await deps.hasRoom(length))) return false;
      file = { recorder: await deps.startFile({ time, lostMs: backlog.lostMs }), startedAtMs, video: undefined };
      backlog.lostMs = 0;
      return true;
    });
    return file;
  }

  async function endFile(reason: EndReason, next?: StreamUnit): Promise<void> {
    if (file === undefined) return;
    const { recorder, video } = file;
    file = undefined;
    recorder.addBreaks(video?.timeline.lastBreaks(clock.elapsed(), next) ?? []);
    if (video === undefined && reason === "continued") recorder.addSilence();
    [backlog.finishFile, nextAttemptAtMs] = [() => recorder.end(reason), Number.NEGATIVE_INFINITY];
    await attempt(async () => true);
  }

  async function addUnit(unit: StreamUnit, waitedMs: number): Promise<void> {
    const nowMs = clock.elapsed();
    if (unit.frameTimes.length > 0) pictureAtMs = nowMs;
    if (file !== undefined) {
      const isSameStream = file.video?.headerNumber === unit.headerNumber;
      const isLong = isDue(file) || file.recorder.marksLeft < marksUntilKeyFrame;
      const mustEnd = !isSameStream || file.video?.timeline.needsNewFile(unit) || !hasMarksFor(file, unit.byteLength);
      const mayEnd = unit.entry !== "none" || (unit.lacksPicture && nowMs - pictureAtMs >= maxPictureWaitMs);
      if (mustEnd || (isLong && mayEnd)) await endFile("continued", isSameStream ? unit : undefined);
    }
    const hasOnlyOthers = unit.frameTimes.length === 0 && unit.others !== undefined;
    const mayBegin = unit.entry !== "none" || unit.lacksPicture || (hasOnlyOthers && backlog.lostMs === 0);
    const { fromMs, toMs } = (hasOnlyOthers ? unit.others : undefined) ?? unit;
    const current = file ?? (mayBegin ? await beginFile(unit.byteLength, toMs - fromMs) : undefined);
    if (current === undefined) {
      if (mayBegin || backlog.lostMs > 0) backlog.lostMs += toMs - fromMs;
      return;
    }
    current.video ??= {
      timeline: createStreamTimeline(unit, nowMs, source.hasCheckedTimes),
      headerNumber: unit.headerNumber,
    };
    const { recorder, video } = current;
    await video.timeline.add(unit, nowMs, waitedMs, async (placement) => {
      const origin = video.origin ?? unit.beginFile();
      const header = video.origin === undefined ? origin.header : new Uint8Array();
      const parts = unit.partsAt(origin, recorder.writtenBytes + header.length);
      const isWritten = await recorder.writeUnit(header, parts, placement);
      if (isWritten) video.origin = origin;
      return isWritten;
    });
  }

  /** A broker discards what outgrows its queue, so the disk's syncs must not set the pace of its messages. */
  async function syncIfDue(recorder: Recorder | undefined): Promise<void> {
    const fromMs = clock.elapsed();
    if (fromMs < nextSyncAtMs) return;
    await recorder?.sync();
    nextSyncAtMs = fromMs + (clock.elapsed() - fromMs) / maxSyncShare;
  }

  /** Returns false if the disk is full. */
  async function addBytes(chunk: SourceChunk): Promise<boolean> {
    if (file !== undefined && (isDue(file) || !hasMarksFor(file, chunk.bytes.length))) await endFile("continued");
    if (file !== undefined) file.video = undefined;
    const nowMs = clock.elapsed();
    if (lostAtMs !== undefined) backlog.lostMs += Math.max(1, nowMs - lostAtMs);
    const isFirst = file === undefined;
    const current = file ?? (await beginFile(chunk.bytes.length, 0));
    lostAtMs = current === undefined ? nowMs : undefined;
    if (!(await current?.recorder.write(isFirst ? { ...chunk, followsOutage: false } : chunk))) return false;
    if (chunk.delivery !== undefined) await syncIfDue(current?.recorder);
    chunk.delivery?.acknowledge();
    return true;
  }

  // The timer must not end a file in the middle of a write.
  let queue: Promise<unknown> = Promise.resolve();
  let failure: { readonly error: unknown } | undefined;
  const inTurn = <T>(action: () => Promise<T>): Promise<T> => {
    const result = queue.then(action);
    queue = result.catch((error: unknown) => {
      failure ??= { error };
    });
    return result;
  };
  async function tick(): Promise<void> {
    file?.recorder.tick();
    if (file === undefined) await attempt(async () => true);
    else if (isDue(file) && (file.video?.timeline.isSilent(clock.elapsed()) ?? true)) await endFile("continued");
  }
  const tickInTurn = (): Promise<void> => inTurn(tick).catch(() => {}); // harmless: awaited elsewhere; `failure` has it
  const ticker = runEvery("timing a recording", tickIntervalMs, tickInTurn, { ref: true });

  try {
    let readyAtMs = clock.elapsed();
    let isEmpty = true;
    for await (const chunk of source.chunks) {
      if (failure !== undefined) throw failure.error;
      const { unit, delivery } = chunk;
      const waitedMs = clock.elapsed() - readyAtMs;
      if (unit !== undefined) await inTurn(() => addUnit(unit, waitedMs));
      else if (delivery !== undefined) {
        // The sender keeps what is not acknowledged, so the chunk waits for room instead of being dropped.
        while (!delivery.isWithdrawn() && !(await inTurn(() => addBytes(chunk))) && !stop.aborted)
          await pause(diskFullRetryMs, { signal: stop });
      } else
        for (const piece of splitChunk(chunk, maxSegmentsPerChunk * segmentBytes)) await inTurn(() => addBytes(piece));
      [readyAtMs, isEmpty] = [clock.elapsed(), false];
      // A video's reader still has whole units when it is stopped, and then ends by itself.
      if (stop.aborted && unit === undefined) break;
    }
    // An input without a single byte is signed as empty. An input with a known type had bytes, but none to play.
    if (isEmpty && !stop.aborted && source.contentType === undefined) await inTurn(() => beginFile(0, 0));
  } finally {
    await ticker.stop();
    if (lostAtMs !== undefined) backlog.lostMs += Math.max(1, clock.elapsed() - lostAtMs);
    await inTurn(() => endFile(stop.aborted ? "stopped" : "input"));
  }
  if (failure !== undefined) throw failure.error;
}

function* splitChunk(chunk: SourceChunk, length: number): Generator<SourceChunk> {
  for (let offset = 0; offset < chunk.bytes.length; offset += length)
    yield { ...chunk, bytes: chunk.bytes.subarray(offset, offset + length) };
}
