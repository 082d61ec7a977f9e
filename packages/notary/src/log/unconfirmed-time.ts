/**
 * Counts the time that passed while a notary was stopped, if only its own clock says that this time passed. Acts that
 * cannot be undone, such as the lapse of an application or an erasure, do not count that unconfirmed time. A wrong date
 * then destroys nothing, and a right date that nobody confirms only delays such acts.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { secondsPerDay } from "@attestry/core/internal/units";
import { writeAtomically } from "@attestry/files";

export interface UnconfirmedTime {
  readonly seconds: number;
  /** Adds a gap, if it is a long one. It is on the disk when this resolves, so that no restart confirms it. */
  add(seconds: number): Promise<void>;
  /** Another clock, or the operator, has confirmed the date. */
  clear(): void;
  /** The seconds that have passed since `time` or since the last `add`, whichever is later. */
  secondsSince(time: number): number;
}

/** Seconds. A shorter gap, such as a night, needs no confirmation. */
const longGapSeconds = secondsPerDay;

export const confirmClockHint =
  "If the date is right, start the notary once with --clock-is-right (docs/reference/operations.md#clock).";

const now = (): number => Math.floor(Date.now() / 1000);

/**
 * @param path a file that exists while there is unconfirmed time. It holds the number of unconfirmed seconds, and the
 *   clock's reading when they were counted.
 */
export function loadUnconfirmedTime(path: string): UnconfirmedTime {
  const stored = existsSync(path) ? readFileSync(path, "utf8") : "0 0";
  // A file that cannot be understood confirms nothing.
  const [storedSeconds = now(), storedClockTime = 0] = /^(\d+) (\d+)\s*$/.exec(stored)?.slice(1).map(Number) ?? [];
  let countedAt = Math.min(storedClockTime, now());
  let seconds = storedSeconds - (storedClockTime - countedAt); // subtract the time by which the clock was set back
  if (seconds <= longGapSeconds) seconds = 0;
  return {
    get seconds() {
      return seconds;
    },
    async add(gapSeconds) {
      if (gapSeconds <= longGapSeconds) return;
      seconds += Math.round(gapSeconds);
      countedAt = now();
      await writeAtomically(path, `${seconds} ${countedAt}\n`, {
        mode: 0o600,
        folderMode: 0o700,
        sync: "content-and-name",
      });
    },
    clear() {
      seconds = 0;
      rmSync(path, { force: true });
    },
    secondsSince: (time) => now() - Math.max(time, seconds > 0 ? countedAt : 0),
  };
}
