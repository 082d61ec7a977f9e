/** A paper can end at any time, so a page that shows its standing asks again for as long as it is open. */
import type { Standing } from "@attestry/core/client";
import { runEvery } from "@attestry/core/internal/every";
import { useEffect, useRef, useState } from "preact/hooks";

const minuteMs = 60_000;
/** The age of an answer is read from the clock this often, because timers stop while a device sleeps. */
const tickMs = 5000;

/**
 * Calls `askAgain` when the answer is a minute old, when the page returns to the foreground, and when the network
 * returns. "Pause automatic updates" does not apply, since the page would then mislead.
 * @param triedAt when the last request ended, with or without success, in milliseconds of Unix time
 * @param isCostly whether asking reads a large file or many files again. It is then done once an hour, and no sooner
 * @returns whether the answer is too old to rely on while the next is awaited, as after a long time in the background
 */
export function useAskAgain(triedAt: number | undefined, askAgain: () => void, isCostly = false): boolean {
  const [oldTime, setOldTime] = useState<number>();
  const latestAsk = useRef(askAgain);
  latestAsk.current = askAgain;

  useEffect(() => {
    if (triedAt === undefined) return;
    const intervalMs = isCostly ? 60 * minuteMs : minuteMs;
    let hasAsked = false;

    const check = (event?: Event): void => {
      const ageMs = Math.abs(Date.now() - triedAt); // the clock may have been set back
      if (ageMs > intervalMs + minuteMs) setOldTime(triedAt);

      const isDue = (event !== undefined && !isCostly) || (ageMs >= intervalMs && !hasAsked);
      if (document.hidden || !isDue) return;
      hasAsked = true;
      latestAsk.current();
    };

    const events = ["visibilitychange", "pageshow", "online"];
    for (const event of events) addEventListener(event, check);
    const ticks = runEvery("asking again", tickMs, () => check());
    return () => {
      for (const event of events) removeEventListener(event, check);
      void ticks.stop();
    };
  }, [triedAt, isCostly]);

  return triedAt !== undefined && oldTime === triedAt;
}

/** An old answer does not show that a paper is in force. It still shows everything else. */
export function standingNow(standing: Standing, isOld: boolean): Standing {
  return isOld && standing.state === "in_force" ? { state: "unknown", cause: "stale" } : standing;
}
