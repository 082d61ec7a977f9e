/**
 * Polls an address, such as a GTFS-realtime feed. Each response is one chunk, byte for byte. Responses are not parsed,
 * so no extension is lost. An error page is counted and left out, even if it comes with status 200, as the pages of
 * proxies and captive portals do. Any other response is recorded, but is marked if it is not new data.
 */
import { readBodyUpTo } from "@attestry/core/internal/body";
import { pause } from "@attestry/core/retry";
import { isWebPage } from "./feed-errors.ts";
import { type FeedHistoryOptions, openFeedHistory } from "./feed-history.ts";
import type { WatchedChunk } from "./staleness.ts";

export interface Feed extends FeedHistoryOptions {
  /** Milliseconds from one request to the next. */
  readonly every: number;
  /** Request headers, such as the feed's API key. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/** The largest response that is accepted. Even the feeds of whole countries have only a few megabytes. */
const maxBytes = 64 * 1024 * 1024;

/** Extensions that show that a URL should return data. Any other URL may be a web page that is recorded on purpose. */
const dataExtensions = /\.(pb|pbf|proto|bin|json|geojson|jsonl|xml|gpx|kml|csv|zip|jpe?g|png)$/i;

/** Thrown for an error page that came in place of the feed's data. */
class ErrorPageError extends Error {}

/**
 * Ends when `stop` aborts.
 * @param onError called with the reason for a failed request, and with undefined on recovery. The outage is signed as
 * a gap
 * @param onErrorPage called for each answer that is an error page
 */
export async function* fetchFeed(
  feed: Feed,
  stop: AbortSignal,
  onError: (reason: string | undefined) => void,
  onErrorPage: () => void = () => {},
): AsyncGenerator<WatchedChunk> {
  const { url, every, headers = {} } = feed;
  const noteAnswer = openFeedHistory(feed);
  let expectsData = dataExtensions.test(new URL(url).pathname);
  let followsOutage = false;
  const startedAt = performance.now();
  for (let nextRequestAt = startedAt; !stop.aborted;) {
    try {
      const signal = AbortSignal.any([stop, AbortSignal.timeout(Math.max(every, 5000))]);
      const bytes = await readBody(await fetch(url, { headers, signal }));
      const isPage = isWebPage(bytes);
      if (isPage && expectsData) throw new ErrorPageError("it responded with a web page instead of its data");
      onError(undefined);
      if (bytes.length > 0) {
        yield { bytes, followsOutage, staleness: noteAnswer(bytes) };
        [expectsData, followsOutage] = [!isPage, false];
      }
    } catch (error) {
      if (stop.aborted) return;
      followsOutage = true;
      if (error instanceof ErrorPageError) onErrorPage();
      onError(reasonOf(error));
    }
    nextRequestAt = Math.max(nextRequestAt + every, performance.now());
    await pause(nextRequestAt - performance.now(), { signal: stop });
  }
}

async function readBody(response: Response): Promise<Uint8Array> {
  if (!response.ok) {
    await response.body?.cancel();
    throw new ErrorPageError(`it responded with status ${response.status}`);
  }
  return readBodyUpTo(response, maxBytes, () => new Error("its response exceeds 64 MiB"));
}

function reasonOf(error: unknown): string {
  const { message, cause, name } = error as Error & { cause?: { code?: string; message?: string } };
  if (name === "TimeoutError") return "the request timed out";
  return cause?.code ?? cause?.message ?? message;
}
