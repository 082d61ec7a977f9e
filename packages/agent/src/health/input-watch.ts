/**
 * Notes when a live source last delivered new data that was signed. A camera's sound or positions without a picture do
 * not count.
 */

import { msPerDay } from "@attestry/core/internal/units";
import type { Device } from "../device.ts";
import type { DeviceStatus } from "../device-stats.ts";
import type { SourceChunk } from "../segmenter.ts";
import type { Staleness, WatchedChunk } from "../sources/staleness.ts";

export interface InputProgress {
  readonly kind: "picture" | "message" | "data";
  /** Whether any has arrived since the recorder started. */
  readonly hasArrived: boolean;
  /** Seconds since the last new one that was signed, or else since the start. */
  readonly silentFor: number;
  /** Why what arrives does not end the silence. */
  readonly cause?: Staleness["reason"] | "unsigned" | undefined;
  /** The seconds of silence that are a problem. */
  readonly maxSilence: number;
  /** Set once the input has ended. It has `failed` if it was empty, or had run for too long to be one shift. */
  readonly ending?: "finished" | "failed" | undefined;
}

export interface InputSettings {
  /** A camera's stream never pauses. Messages and piped data may. */
  readonly source: "stream" | "messages" | "pipe";
  /** The time that a source may take by design: a segment's length, or the interval of polling. */
  readonly paceMs: number;
  /** The operator's own limit. */
  readonly maxSilenceMs?: number | undefined;
}

export interface InputWatch {
  /** Returns the device with a `record` that is watched. */
  watch(device: Device): Device;
  /** Notes that the input has ended although nobody stopped the recorder. */
  end(): void;
  /** @param status of the device. Without it, whatever has arrived counts as signed */
  read(status?: Pick<DeviceStatus, "signedAtMs">): InputProgress;
}

const maxPictureSilenceMs = 30_000;
/** A mistyped topic never delivers, while a topic that has delivered may just be quiet. */
const maxFirstWaitMs = 120_000;
const maxMessageSilenceMs = 3_600_000;
const maxShiftMs = msPerDay;

/** @param elapsed a monotonic clock, in milliseconds */
export function createInputWatch(
  { source, paceMs, maxSilenceMs }: InputSettings,
  elapsed: () => number = () => performance.now(),
): InputWatch {
  const startedAt = elapsed();
  let arrivedAt: number | undefined;
  let staleReason: Staleness["reason"] | undefined;
  let isVideo = false;
  let ending: InputProgress["ending"];

  function noteArrival(staleness: Staleness | undefined): void {
    staleReason = staleness?.reason;
    const ageMs = staleness === undefined ? 0 : staleness.ageMs;
    if (ageMs !== undefined) arrivedAt = elapsed() - ageMs;
    else if (staleReason === "retained") arrivedAt ??= startedAt; // the topic is not mistyped
  }

  async function* observe(chunks: AsyncIterable<WatchedChunk> | readonly WatchedChunk[]): AsyncGenerator<SourceChunk> {
    for await (const chunk of chunks) {
      if (!chunk.isHeader && chunk.unit?.frameTimes.length !== 0) noteArrival(chunk.staleness);
      yield chunk;
    }
  }

  function defaultSilenceMs(): number {
    if (isVideo || source === "stream") return maxPictureSilenceMs;
    return arrivedAt === undefined ? maxFirstWaitMs : maxMessageSilenceMs;
  }

  return {
    watch: (device) => ({
      ...device,
      record(input, stop) {
        isVideo = source !== "messages" && input.contentType?.startsWith("video/") === true;
        return device.record({ ...input, chunks: observe(input.chunks) }, stop);
      },
    }),
    end() {
      ending = arrivedAt === undefined || elapsed() - startedAt >= maxShiftMs ? "failed" : "finished";
    },
    read({ signedAtMs = startedAt } = { signedAtMs: elapsed() }) {
      const maxSilence = Math.ceil((maxSilenceMs ?? Math.max(defaultSilenceMs(), 2 * paceMs)) / 1000);
      const secondsSince = (timeMs: number): number => Math.floor((elapsed() - timeMs) / 1000);
      const quietFor = secondsSince(arrivedAt ?? startedAt);
      const unsignedFor = secondsSince(signedAtMs + paceMs); // a segment is signed when it ends

      return {
        ending,
        kind: source === "messages" ? "message" : isVideo ? "picture" : "data",
        hasArrived: arrivedAt !== undefined,
        silentFor: Math.max(quietFor, unsignedFor),
        cause: quietFor <= maxSilence && unsignedFor > maxSilence ? "unsigned" : staleReason,
        maxSilence,
      };
    },
  };
}
