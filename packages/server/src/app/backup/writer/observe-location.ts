/** Measures for how long a location has shown no sign of life, although it could have. */
import type { RestoreSource } from "@attestry/platform/internal/folder";
import type { Observation } from "./judge-old-notary.ts";
import type { LocationClient } from "./location-client.ts";

/** With less room, a heartbeat's file or folder may not fit. */
const minFreeBytes = 1e6;

/**
 * Returns a function that looks once. Its result is undefined if the look tells nothing.
 * @param source counts as the first look, if it was at this location
 */
export function createObserver(
  client: Pick<LocationClient, "ask">,
  place: Pick<Observation, "location" | "isOwnLocation">,
  source: RestoreSource | undefined,
): () => Promise<Observation | undefined> {
  const firstLook = source?.location === place.location ? source : undefined;
  let firstId = firstLook?.activityId;
  let silentSince = firstLook?.seenAt;
  return async () => {
    const askedAt = Date.now();
    const { activity, disks = [] } = await client.ask();
    firstId ??= activity?.id;
    const isFull = disks.some(({ bavail, bsize }) => bavail * bsize < minFreeBytes);
    if (activity === undefined || firstId === undefined || (isFull && activity.id === firstId)) {
      silentSince = undefined; // the old notary could not write there either, so its silence begins anew
      return undefined;
    }
    silentSince ??= Date.now();
    return { ...place, activity, firstId, elapsedMs: askedAt - silentSince };
  };
}
