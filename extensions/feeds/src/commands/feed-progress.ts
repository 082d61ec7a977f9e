/** A running night's progress: as a line of text, and while a command waits for the night. */

import { formatCount, formatNumber, type Output } from "@attestry/cli/internal/commands";
import type { FeedClient, FeedProgress } from "@attestry/core/client";
import { runEvery } from "@attestry/core/internal/every";
import { formatDuration } from "@attestry/core/internal/units";

const pollIntervalMs = 5000;
const progressLineStart = '{"progress":';

export function formatProgress({ phase, done, total = done, secondsLeft }: FeedProgress): string {
  const percent = Math.floor((100 * done) / Math.max(total, 1));
  const work = {
    reading: `Reading the export: ${formatCount(done, "record")} so far.`,
    taking: `Importing the export: ${formatNumber(done)} of ${formatCount(total, "record")} (${percent}%).`,
    finishing: "Finishing the export: corrections and alarms.",
  }[phase];
  return `${work} Time left: ${secondsLeft === undefined ? "not known yet" : `about ${formatDuration(secondsLeft)}`}.`;
}

export async function withProgress<T>(output: Output, client: FeedClient, feed: string, work: Promise<T>): Promise<T> {
  const polls = runEvery("showing a feed's progress", pollIntervalMs, async (signal) => {
    const state = await client.get(feed).catch(() => undefined); // harmless: optional; the work reports its own errors
    if (state?.progress !== undefined && !signal.aborted) output.note(formatProgress(state.progress));
  });
  return work.finally(() => void polls.stop());
}

/** Takes the lines of progress out of the answer to a sent export. They all come before its result. */
export function splitOffProgress(response: Response, onProgress: (progress: FeedProgress) => void): Response {
  if (!response.ok || response.body === null) return response;
  /** Undefined once the result has begun. */
  let head: string | undefined = "";
  const filter = new TransformStream<string, string>({
    transform(text, controller) {
      if (head === undefined) return controller.enqueue(text);
      head = (head + text).trimStart();
      while (head.startsWith(progressLineStart) && head.includes("\n")) {
        const end = head.indexOf("\n");
        onProgress(JSON.parse(head.slice(0, end)).progress);
        head = head.slice(end).trimStart();
      }
      if (progressLineStart.startsWith(head.slice(0, progressLineStart.length))) return;
      controller.enqueue(head);
      head = undefined;
    },
  });
  const texts = response.body.pipeThrough(new TextDecoderStream()).pipeThrough(filter);
  return new Response(texts.pipeThrough(new TextEncoderStream()), response);
}
