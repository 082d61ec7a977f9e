/**
 * Polls an address, such as a GTFS-realtime feed. Each response is one piece, byte for byte. Responses are not parsed,
 * so no extension is lost.
 */
import { pause } from "@attestry/core/retry";
import type { Piece } from "../cutter.ts";

export interface Feed {
  readonly url: string;
  /** Milliseconds from one request to the next. */
  readonly every: number;
  /** Request headers, such as the feed's API key. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/** The largest feeds of whole countries have a few megabytes. */
const maxBytes = 64 * 1024 * 1024;

/**
 * Ends when `stop` aborts.
 * @param onTrouble called with the reason for a failed request, and with undefined on recovery. A gap records the
 * outage
 */
export async function* fetchFeed(
  { url, every, headers = {} }: Feed,
  stop: AbortSignal,
  onTrouble: (why: string | undefined) => void,
): AsyncGenerator<Piece> {
  const began = performance.now();
  for (let next = began; !stop.aborted; ) {
    try {
      const signal = AbortSignal.any([stop, AbortSignal.timeout(Math.max(every, 5000))]);
      const bytes = await read(await fetch(url, { headers, signal }));
      onTrouble(undefined);
      if (bytes.length > 0) yield { bytes };
    } catch (error) {
      if (stop.aborted) return;
      onTrouble(reasonOf(error));
    }
    next = Math.max(next + every, performance.now());
    await pause(next - performance.now(), { signal: stop });
  }
}

async function read(response: Response): Promise<Uint8Array> {
  if (!response.ok) {
    await response.body?.cancel();
    throw new Error(`it responded with status ${response.status}`);
  }
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const part of response.body ?? []) {
    length += part.length;
    if (length > maxBytes) throw new Error("its response exceeds 64 MiB");
    parts.push(part);
  }
  return new Uint8Array(Buffer.concat(parts));
}

function reasonOf(error: unknown): string {
  const { message, cause, name } = error as Error & { cause?: { code?: string; message?: string } };
  if (name === "TimeoutError") return "the request timed out";
  return cause?.code ?? cause?.message ?? message;
}
