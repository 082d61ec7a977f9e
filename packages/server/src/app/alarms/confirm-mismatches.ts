/**
 * A notary that kept running while another replaced the notary's key cannot check what the new key has signed. It rightly
 * refuses such data, but that is no sign of tampering. So on a shared database, a mismatch counts only once the notary
 * has found that its keys are current.
 */
import type { Mismatch, MismatchTracker } from "@attestry/notary/internal/map";

/** The same tracker, whose list and listeners get a new mismatch only after it is confirmed. */
export function confirmMismatches(tracker: MismatchTracker, hasOutdatedKeys: () => Promise<boolean>): MismatchTracker {
  const unconfirmed = new Set<Mismatch>();
  const listeners: ((mismatch: Mismatch) => void)[] = [];
  tracker.watch(async (mismatch) => {
    unconfirmed.add(mismatch);
    const isOutdated = await hasOutdatedKeys().catch(() => false); // harmless: reported; in doubt, the alarm is raised
    unconfirmed.delete(mismatch);
    if (isOutdated) tracker.clear(mismatch);
    else for (const listener of listeners) listener(mismatch);
  });
  return {
    ...tracker,
    list: () => tracker.list().filter((mismatch) => !unconfirmed.has(mismatch)),
    watch(listener, onCleared) {
      listeners.push(listener);
      tracker.watch(() => {}, onCleared);
    },
  };
}
