/** Bounded concurrency, to hide disk and network latency. */
import pMap from "p-map";

/**
 * Runs the action for each item, that many at once, and returns the results in the items' order. After an error it starts
 * no more actions. Unlike `pMap`, it waits for the running ones before it throws, so that the caller can clean up.
 */
export async function mapConcurrently<Item, Result>(
  items: Iterable<Item> | AsyncIterable<Item>,
  concurrency: number,
  action: (item: Item, index: number) => Promise<Result>,
): Promise<Result[]> {
  const running = new Set<Promise<Result>>();
  function start(item: Item, index: number): Promise<Result> {
    const result = action(item, index).finally(() => running.delete(result));
    running.add(result);
    return result;
  }
  try {
    return await pMap(items, start, { concurrency });
  } finally {
    await Promise.allSettled(running); // harmless: reported; the first error is thrown
  }
}
