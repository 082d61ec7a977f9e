/** Writes several whole objects to any store. */
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import type { NewObject, ObjectStore } from "./object-store.ts";

/** As `ObjectStore.writeNew`, also for a driver that lacks it. */
export async function writeObjects(store: ObjectStore, objects: readonly NewObject[]): Promise<void> {
  if (store.writeNew !== undefined) return store.writeNew(objects);
  await mapConcurrently(objects, store.writesAtOnce, async ({ id, segments }) => {
    let count = 0;
    for (const segment of segments) await store.writeSegment(id, count++, segment);
    await store.seal(id, count);
  });
}
