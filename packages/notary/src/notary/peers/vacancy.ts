/** Distinguishes a long time without a leader from the short gap of a takeover or a failover. */
import { runEvery } from "@attestry/core/internal/every";

export interface Vacancy {
  /** True once there has been no leader for too long, until there has been a leader for equally long. */
  readonly isLong: boolean;
  stop(): Promise<void>;
}

/**
 * Time with a leader is subtracted from time without one, so a leader who appears for a moment now and then does not
 * hide a vacancy. It has a timer of its own, since the database may block a heartbeat.
 * @param intervalMs the time between two checks
 * @param limitMs the time without a leader after which the vacancy counts as long
 */
export function watchVacancy(isVacant: () => boolean, intervalMs: number, limitMs: number): Vacancy {
  let vacantMs = 0;
  let isLong = false;
  const { stop } = runEvery("looking for a leader", intervalMs, () => {
    vacantMs = isVacant() ? Math.min(limitMs, vacantMs + intervalMs) : Math.max(0, vacantMs - intervalMs);
    isLong = vacantMs === limitMs || (isLong && vacantMs > 0);
  });
  return {
    get isLong(): boolean {
      return isLong;
    },
    stop,
  };
}
