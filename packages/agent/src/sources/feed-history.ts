/** Tells a feed's new answers from its errors and from the answers that it gave before, also before a restart. */
import { hash } from "node:crypto";
import { looseObject, v } from "@attestry/core/internal/schema";
import { isWebPage, statesError } from "./feed-errors.ts";
import { readSourceMemory, writeSourceMemory } from "./source-memory.ts";
import type { Staleness } from "./staleness.ts";

export interface FeedHistoryOptions {
  readonly url: string;
  /** Whether an answer that the feed gave before counts as new data, as for a sensor whose value is steady. */
  readonly allowsRepeats?: boolean | undefined;
  /** Where the answers are remembered from one run to the next. */
  readonly memoryPath?: string | undefined;
}

/** Enough for a feed whose servers each hold another old answer. */
const maxRememberedAnswers = 100;

/** Returns a function that notes an answer, and gives undefined if the answer is new data. */
export function openFeedHistory({
  url,
  allowsRepeats,
  memoryPath,
}: FeedHistoryOptions): (answer: Uint8Array) => Staleness | undefined {
  const feed = shortHashOf(url); // a URL may contain an API key
  const schema = looseObject({
    feed: v.literal(feed),
    answers: v.array(v.string()),
    time: v.number(),
    isPage: v.boolean(),
  });
  let last = readSourceMemory(memoryPath, schema);
  let newAtMs = last && performance.now() - Math.max(0, Date.now() - last.time);

  return (answer) => {
    const isPage = isWebPage(answer);
    const ageMs = newAtMs === undefined ? undefined : performance.now() - newAtMs;
    if (statesError(answer) || (isPage && last?.isPage === false)) return { reason: "error", ageMs };

    const answerHash = shortHashOf(answer);
    const earlierHashes = last?.answers ?? [];
    if (!allowsRepeats && earlierHashes.includes(answerHash)) return { reason: "repeat", ageMs };

    const answers = [...earlierHashes, answerHash].slice(-maxRememberedAnswers);
    last = { feed, answers, time: Date.now(), isPage };
    newAtMs = performance.now();
    writeSourceMemory(memoryPath, last);
    return undefined;
  };
}

function shortHashOf(content: Uint8Array | string): string {
  return hash("sha256", content).slice(0, 16);
}
