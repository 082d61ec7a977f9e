/** A device's status: what it has recorded since its start, and how much of that is registered. */
import type { AttestryError, Mark } from "@attestry/core";
import type { Clock } from "./recorder.ts";
import type { Backlog } from "./registrar.ts";

export interface DeviceStatus {
  /** Counted since the program started, like all counts here. */
  readonly segments: number;
  readonly bytes: number;
  readonly gaps: number;
  /** Milliseconds since 1970, by the device's clock; undefined before the first segment. */
  readonly lastSegment: number | undefined;
  /** When a segment was last signed, in monotonic milliseconds. */
  readonly signedAtMs?: number | undefined;
  /** Marks that are signed and not registered yet. */
  readonly waiting: number;
  /** The age in seconds of the oldest mark that is not registered yet; 0 when there is none. */
  readonly waitedFor: number;
  /** The error of the last attempt, if any. */
  readonly lastError: AttestryError | undefined;
  /** Why an interrupted recording could not be ended, until it is. */
  readonly resumeProblem?: string | undefined;
  /** Recent latencies from a segment's end to its receipt, in seconds, unordered. */
  readonly receiptLatencies: readonly number[];
}

export interface DeviceStats {
  onMark(mark: Mark, lacksPicture?: boolean): void;
  /** Called when the marks so far are signed. */
  onSigned(): void;
  /** @param latencyMs the time since the end of the segment */
  onReceipt(latencyMs: number): void;
  status(backlog: Backlog): DeviceStatus;
}

/** How many receipt latencies are stored: enough for one hour of two-second segments. */
const maxLatencySamples = 1800;

export function createDeviceStats(clock: Clock): DeviceStats {
  let segments = 0;
  let bytes = 0;
  let gaps = 0;
  let receiptCount = 0;
  let lastSegment: number | undefined;
  let markedAtMs: number | undefined;
  let signedAtMs: number | undefined;
  const receiptLatencies: number[] = [];
  return {
    onMark(mark, lacksPicture = false) {
      if (mark.kind === "gap" && mark.duration > 0) gaps += 1;
      if (mark.kind !== "segment") return;
      segments += 1;
      bytes += mark.length;
      markedAtMs = clock.elapsed();
      if (!lacksPicture) lastSegment = clock.now();
    },
    onSigned() {
      signedAtMs = markedAtMs;
    },
    onReceipt(latencyMs) {
      receiptLatencies[receiptCount++ % maxLatencySamples] = latencyMs / 1000;
    },
    status({ markCount, oldestMarkAtMs, lastError }) {
      const waitedFor = oldestMarkAtMs === undefined ? 0 : Math.max(0, clock.elapsed() - oldestMarkAtMs) / 1000;
      return {
        segments,
        bytes,
        gaps,
        lastSegment,
        signedAtMs,
        waiting: markCount,
        waitedFor,
        lastError,
        receiptLatencies,
      };
    },
  };
}
