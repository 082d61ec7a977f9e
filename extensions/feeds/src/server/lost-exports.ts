/** A restored notary cannot know which exports it took after its backup. Their folders may be lost with its machine. */
import { toIsoTime } from "@attestry/platform/internal/system";
import type { FeedStore } from "./store/feed-store.ts";
import {
  entryIdOf,
  findRefusalNight,
  type RefusalEntry,
  readRefusalList,
  saveRefusalList,
} from "./store/refusal-list.ts";

/**
 * Opens a refusal, which a later full export or a dismissal ends. Safe to repeat. No night of the feed may run meanwhile.
 * @param restoreIds of the restores that are about to be confirmed
 * @param now whole seconds of Unix time
 * @returns false if no night has ended yet, whose row could have the refusal
 */
export async function noteLostExports(
  store: FeedStore,
  feed: string,
  restoreIds: readonly string[],
  now: number,
): Promise<boolean> {
  const nights = await store.listNights(feed);
  const night = findRefusalNight(nights);
  if (night === undefined) return false;
  const problem = "export_lost";
  const id = entryIdOf(await store.loadHasher(), problem, restoreIds);
  const { entries, heldRows } = await readRefusalList(store, nights);
  if (entries.some((entry) => entry.id === id)) return true;
  const entry: RefusalEntry = {
    id,
    problem,
    night: night.id,
    name: night.name,
    since: toIsoTime(now),
    count: 1,
    fingerprint: id,
    origins: [],
  };
  await saveRefusalList(store, feed, { entries: [...entries, entry], heldRows }, (refusals) =>
    store.putRestoreNote(feed, { ...night, refusals }),
  );
  return true;
}
