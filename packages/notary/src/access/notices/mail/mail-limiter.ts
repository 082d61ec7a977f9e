/**
 * Keeps within a mail server's limits, so that a wave of alerts never costs an alarm its mail. Each audience has one
 * connection, which makes the three that Microsoft 365 allows.
 */
import { AttestryError } from "@attestry/core";
import { msPerDay } from "@attestry/core/internal/units";
import { createLock } from "@attestry/core/lock";
import type { MailLimits } from "./mail-config.ts";

/** `direct`: a person whom the staff have named. */
export type MailAudience = "operators" | "direct" | "public";

export interface MailLimiter {
  /** @throws PUSHBACK, except for the people on duty; whatever `send` throws */
  run<T>(audience: MailAudience, limits: MailLimits, send: () => Promise<T>): Promise<T>;
}

/** The part of each limit after which an audience gets no more mail. */
const shares = { direct: 0.9, public: 0.7 } as const;
/** Less than the time for which an alert is reserved, after which it would be sent twice. */
const maxWaitMs = 15_000;
const minuteMs = 60_000;

export function createMailLimiter(nowMs: () => number = () => performance.now()): MailLimiter {
  const locks = { operators: createLock(), direct: createLock(), public: createLock() };
  /** When the last day's mails were begun, oldest first. */
  let startTimes: number[] = [];

  function hasRoom({ perMinute, perDay }: MailLimits, share: number): boolean {
    const isBelow = (limit: number, windowMs: number): boolean =>
      (startTimes.at(-Math.max(1, Math.floor(limit * share))) ?? Number.NEGATIVE_INFINITY) <= nowMs() - windowMs;
    return isBelow(perMinute, minuteMs) && isBelow(perDay, msPerDay);
  }

  return {
    run(audience, limits, send) {
      const queuedAt = nowMs();
      return locks[audience].run(async () => {
        const startedAt = nowMs();
        if (audience !== "operators" && (startedAt - queuedAt > maxWaitMs || !hasRoom(limits, shares[audience])))
          throw new AttestryError(
            "PUSHBACK",
            "The mail server is not accepting more email right now. Try again later.",
          );
        startTimes = [...startTimes.filter((time) => time > startedAt - msPerDay), startedAt];
        try {
          return await send();
        } catch (error) {
          // A mail that was not sent counts against nothing, or an outage would use up the day's limit.
          const index = startTimes.indexOf(startedAt);
          if (index >= 0) startTimes.splice(index, 1);
          throw error;
        }
      });
    },
  };
}
