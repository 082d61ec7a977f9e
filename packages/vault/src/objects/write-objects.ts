/** Writes several whole objects to any store. */
import type { NewObject, ObjectStore } from "./object-store.ts";

/** Runs the task for each item, that many at once. After a failure it starts no more, and waits for the running ones. */
export async function runForEach<T>(
  items: Iterable<T>,
  atOnce: number,
  task: (item: T) => Promise<unknown>,
): Promise<void> {
  const queue = [...items].reverse();
  const errors: unknown[] = [];
  async function work(): Promise<void> {
    while (queue.length > 0 && errors.length === 0) await task(queue.pop() as T).catch((error) => errors.push(error));
  }
  await Promise.all(Array.from({ length: Math.min(atOnce, queue.length) }, work));
  if (errors.length > 0) throw errors[0];
}

/** As `ObjectStore.writeNew`, also for a driver that lacks it. */
export function writeObjects(store: ObjectStore, objects: readonly NewObject[]): Promise<void> {
  if (store.writeNew !== undefined) return store.writeNew(objects);
  return runForEach(objects, store.writesAtOnce, async ({ id, segments }) => {
    let count = 0;
    for (const segment of segments) await store.writeSegment(id, count++, segment);
    await store.seal(id, count);
  });
}
