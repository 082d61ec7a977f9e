/** The log's size at a given time, also across a correction of its clock. */
import type { LogStore } from "./store/log-store.ts";

/** The size of the last head before `time`, which is in whole seconds of Unix time. */
export async function findSizeBefore(store: Pick<LogStore, "sizeAt" | "readHeadOf">, time: number): Promise<number> {
  let size = await store.sizeAt(time);
  // Usually the next head is at or after `time`, and the search ends. But if the clock was set back, later heads can
  // have earlier times.
  for (let step = 1, isGrowing = true; step >= 1; step = isGrowing ? step * 2 : Math.floor(step / 2)) {
    const laterHead = await store.readHeadOf(size - 1 + step);
    if (laterHead !== undefined && laterHead.time < time) size = laterHead.size;
    else isGrowing = false;
  }
  return size;
}
