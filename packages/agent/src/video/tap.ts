/** Reads the frames of a stream while it is recorded, so that they can be signed when the recording ends. */

import { type IndexedVideo, indexVideo, type Read } from "@attestry/core/frames";
import { fallbackIf } from "@attestry/core/internal/fallback";

export interface FrameTap {
  /** Resolves when the reader needs more bytes. */
  add(bytes: Uint8Array): Promise<void>;
  /** Undefined if the content is not a video, or cannot be read in one pass without seeking back. Rejects on any other fault. */
  end(): Promise<IndexedVideo | undefined>;
}

/**
 * The most bytes that are buffered for the frame reader. A video that needs more has its index at the end, and is
 * signed without frames.
 */
const mostHeld = 64 * 1024 * 1024;

class OutOfOrder extends Error {}

export function tapFrames(): FrameTap {
  let held: Uint8Array[] = [];
  let [start, end] = [0, 0];
  let state: "open" | "ended" | "done" = "open";
  let waiting: { readonly to: number; resume(): void } | undefined;
  let onWaiting = (): void => {};
  const untilWaiting = (): Promise<void> =>
    new Promise((resolve) => {
      onWaiting = resolve;
    });

  const read: Read = async (from, to, isBrief) => {
    if (from < start || to - start > mostHeld) throw new OutOfOrder("The video cannot be read in order.");
    if (to > end && state === "open") {
      await new Promise<void>((resume) => {
        waiting = { to, resume };
        onWaiting();
      });
    }
    const bytes = new Uint8Array(Math.max(0, Math.min(to, end) - from));
    let [at, passed] = [start, 0];
    for (const part of held) {
      if (at >= to) break;
      if (at + part.length > from) bytes.set(part.subarray(Math.max(0, from - at), to - at), Math.max(0, at - from));
      at += part.length;
      if (isBrief && at <= from) [start, passed] = [at, passed + 1];
    }
    held = held.slice(passed);
    return bytes;
  };

  // Such a stream is signed by its segments alone.
  const indexed = indexVideo(read)
    .catch(fallbackIf((error) => error instanceof OutOfOrder, undefined))
    .finally(() => {
      [state, held] = ["done", []];
      onWaiting();
    });
  indexed.catch(() => {}); // harmless: awaited elsewhere; `end` returns it
  const resume = (): void => {
    waiting?.resume();
    waiting = undefined;
  };
  return {
    async add(bytes) {
      if (state === "done") return;
      held.push(bytes);
      end += bytes.length;
      if (waiting !== undefined && waiting.to > end) return;
      const next = untilWaiting();
      resume();
      await next;
    },
    end() {
      if (state === "open") state = "ended";
      resume();
      return indexed;
    },
  };
}
