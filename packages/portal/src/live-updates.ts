/** The user's choice that lists do not refresh themselves (WCAG 2.1, 2.2.2). It holds for this browser. */
import { readStored, writeStored } from "./storage.ts";

const storageKey = "attestry.updates-paused";

export function areUpdatesPaused(): boolean {
  return readStored(storageKey) !== undefined;
}

export function pauseUpdates(isPaused: boolean): void {
  writeStored(storageKey, isPaused ? "yes" : undefined);
}
