/** What a page shows after it has asked again. If asking fails, "in force" lapses, and every other answer stays. */
import type { VerifyResult } from "./verify/verify-messages.ts";

/** In milliseconds of Unix time. With both times, the page shows an earlier answer. */
export interface AskTimes {
  /** When the server gave the answer that the page shows. */
  readonly answeredAt?: number | undefined;
  /** When the last attempt ended, if it failed. */
  readonly failedAt?: number | undefined;
}

export type Finding = Pick<VerifyResult, "standing" | "contact" | "recordStanding" | "obstacle">;

interface Attempt {
  /** Undefined if the request threw. */
  readonly result?: Finding | undefined;
}

/** @param last what the page shows about the same document */
export function followAnswer<T extends Attempt>(last: (T & AskTimes) | undefined, next: T): T & AskTimes {
  const now = Date.now();
  if (next.result !== undefined && !isUnanswered(next.result)) return { ...next, answeredAt: now };
  return { ...(last !== undefined && saysMore(last, next) ? last : next), failedAt: now };
}

/** When the last attempt ended, with or without success. */
export function triedAtOf(times: AskTimes | undefined): number | undefined {
  return times?.failedAt ?? times?.answeredAt;
}

/** A connection can also drop between two of the requests that a verification needs. */
function isUnanswered({ contact, standing, recordStanding, obstacle }: Finding): boolean {
  if (contact === "not_asked") return false;
  if (contact === "unreachable" || contact === "behind" || obstacle === "indexing") return true;

  const cause = standing.state === "unknown" && standing.cause;
  return cause === "unanswered" || cause === "source" || (cause === "register" && recordStanding === undefined);
}

/** Even a failed attempt may show that the document has ended, for example by its last day. */
function saysMore(last: Attempt & AskTimes, failed: Attempt): boolean {
  const state = last.result?.standing.state;
  if (state === "ended" || state === "disputed") return true;
  return state === "unknown" && last.answeredAt !== undefined && failed.result?.standing.state !== "ended";
}
