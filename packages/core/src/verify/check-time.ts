/** The `time` check: by when the entry existed, and whether the time that the signer claims is consistent with that. */
import { maxClockSkewSeconds } from "./check-not-before.ts";
import { type TreeFinding, unknownFinding } from "./check-tree.ts";
import { formatIsoTime, runCheck } from "./run-check.ts";
import type { Check, TimeBound } from "./verify-report.ts";

interface TimeBounds {
  /** From `earliestTime`. */
  readonly earliest: TimeBound | undefined;
  readonly notBefore: TimeBound | undefined;
  /** Undefined if there is no `earliest`, or the lower bound contradicts it. */
  readonly notAfter: TimeBound | undefined;
}

/** @param issuedAt the time that the signer claims. A wrong claim is reported, but does not fail the check. */
export function checkTime(issuedAt: number | undefined, { earliest, notBefore, notAfter }: TimeBounds): Promise<Check> {
  const wrongClaimText =
    issuedAt === undefined || isWithinBounds(issuedAt, notBefore, notAfter)
      ? ""
      : ` The time that the signer claims, ${formatIsoTime(issuedAt)}, is wrong: it is outside the proven bounds.`;
  return runCheck("time", "nothing", () => {
    if (earliest === undefined) return unknownFinding("No trusted time covers the entry.");
    if (notAfter === undefined)
      return unknownFinding(
        "Two logs' clocks contradict each other. A witness, a ledger or a time stamp can settle it.",
      );
    const facts = { time: notAfter.time, source: notAfter.source };
    return { detail: `It existed by ${formatIsoTime(notAfter.time)}.${wrongClaimText}`, trust: notAfter.basis, facts };
  });
}

/**
 * Returns the earliest independent time from any receipt. If there is none, returns the earliest time from any trusted
 * witness, ledger or authority. The last resort is the earliest time on the own clock of `tree`'s log.
 */
export function earliestTime(trees: readonly TreeFinding[], tree: TreeFinding | undefined): TimeBound | undefined {
  const times = trees.flatMap(({ confirmedTimes }) => confirmedTimes).sort(byTime);
  return times.find(({ independent }) => independent) ?? times[0] ?? earliestLogTime(trees, tree);
}

/** The earliest time on the clock of the log that `tree` belongs to. */
export function earliestLogTime(trees: readonly TreeFinding[], tree: TreeFinding | undefined): TimeBound | undefined {
  return trees.flatMap(({ origin, logTime }) => (origin === tree?.origin ? (logTime ?? []) : [])).sort(byTime)[0];
}

function byTime(a: TimeBound, b: TimeBound): number {
  return a.time - b.time;
}

/** Whether the claimed time lies between the proven bounds, allowing for differences between clocks. */
function isWithinBounds(
  claimedTime: number,
  notBefore: TimeBound | undefined,
  notAfter: TimeBound | undefined,
): boolean {
  const { time: earliest } = notBefore ?? { time: Number.NEGATIVE_INFINITY };
  const { time: latest } = notAfter ?? { time: Number.POSITIVE_INFINITY };
  return claimedTime >= earliest - maxClockSkewSeconds && claimedTime <= latest + maxClockSkewSeconds;
}
