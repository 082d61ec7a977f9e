/**
 * The one rule for devices, guards and feeds: only a recent success shows that something works. The list of checks
 * and each feature's own list both use it, so that they agree.
 */

export interface LastSuccess {
  /** In seconds of Unix time; undefined if there has been none. */
  readonly succeededAt: number | undefined;
  /** When the wait for the first success began, in seconds of Unix time. */
  readonly expectedSince: number;
  /** How old the last success may be. Undefined if nobody has said, and infinite if somebody has waived the limit. */
  readonly maxAgeSeconds: number | undefined;
}

/** `awaited`: the first success is not due yet. `unscheduled`: nobody would notice if no further success came. */
export type Recency = "recent" | "awaited" | "overdue" | "unscheduled";

/** @param now seconds of Unix time */
export function judgeRecency({ succeededAt, expectedSince, maxAgeSeconds }: LastSuccess, now: number): Recency {
  if (maxAgeSeconds === undefined) return "unscheduled";
  if (now - (succeededAt ?? expectedSince) > maxAgeSeconds) return "overdue";
  return succeededAt === undefined ? "awaited" : "recent";
}
