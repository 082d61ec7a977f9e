/** Keeps recurring jobs from running. They go through whole collections, and would be counted as the work of some request. */
import type { TestContext } from "node:test";

const dayMs = 24 * 3_600_000;

/** A job that sets a timer for this long or longer is postponed, unless `findShortestPostponedMs` knows the job. */
const slowJobMs = 30_000;

/** The stack shows whose job it is only when the job is created, and sets its first timer. */
function findShortestPostponedMs(stack = ""): number {
  // It looks at each program's webhook every few seconds.
  if (stack.includes("/api-client-webhooks.ts")) return 0;
  // It reviews all open alarms a few seconds after an erasure.
  if (stack.includes("/src/server/feeds.ts")) return 0;
  // A job that has missed its time is never woken again, and a task waits for this one's mails.
  if (stack.includes("/alert-webhooks.ts")) return Number.POSITIVE_INFINITY;
  return slowJobMs;
}

export function postponeJobs(t: TestContext): void {
  const original = globalThis.setTimeout;
  const shortestPostponedMs = new WeakMap<() => void, number>();
  function postponing(callback: () => void, delayMs = 0, ...parameters: []) {
    const shortestMs = shortestPostponedMs.get(callback) ?? findShortestPostponedMs(new Error().stack);
    shortestPostponedMs.set(callback, shortestMs);
    return original(callback, delayMs >= shortestMs ? dayMs : delayMs, ...parameters);
  }
  Object.assign(globalThis, { setTimeout: Object.assign(postponing, original) });
  t.after(() => Object.assign(globalThis, { setTimeout: original }));
}
