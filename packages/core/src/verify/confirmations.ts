/** Who, other than the agency, confirms that an entry existed, and since when. */

import { secondsPerDay } from "../text/units.ts";
import { organizationsOf } from "../trust/trust-additions.ts";
import type { Trust } from "../trust/trust-file.ts";
import type { Confirmation, LateConfirmation, TimeBound } from "./verify-report.ts";

/** A time is independent if another organization signed it, since the agency could not have done that alone. */
export function independenceOf(
  { runBy }: Pick<Trust, "runBy">,
  signerIds: readonly string[],
): Pick<TimeBound, "independent" | "organizations"> {
  if (runBy === undefined) return { independent: true };
  const organizations = organizationsOf(runBy, signerIds);
  return organizations.length === 0 ? { independent: false } : { independent: true, organizations };
}

/**
 * Lists the confirmations, the earliest first. Each organization is named once, with the earliest time that it
 * confirms. An organization that first gave only a time stamp, and later confirmed the log's history, is named twice.
 */
export function listConfirmations(times: readonly TimeBound[]): Confirmation[] {
  const namedForTime = new Set<string>();
  const namedForHistory = new Set<string>();
  return times
    .toSorted((a, b) => a.time - b.time)
    .flatMap(({ time, source, organizations = [] }) => {
      const isTimeOnly = source === "authority";
      const named = isTimeOnly ? namedForTime : namedForHistory;
      const newOrganizations = organizations.filter((name) => !named.has(name) && !namedForHistory.has(name));
      for (const name of newOrganizations) named.add(name);
      if (newOrganizations.length === 0) return [];
      return { organizations: newOrganizations, since: time, ...(isTimeOnly && { isTimeOnly }) };
    });
}

const maxUnremarkedSeconds = secondsPerDay;

/** @param claimedTimes the signer's and the log's, as far as they state one */
export function findLateConfirmation(
  claimedTimes: readonly (number | undefined)[],
  notAfter: Pick<TimeBound, "time" | "independent"> | undefined,
): LateConfirmation | undefined {
  const claimedAt = Math.min(...claimedTimes.filter((time) => time !== undefined));
  if (!notAfter?.independent || notAfter.time - claimedAt <= maxUnremarkedSeconds) return undefined;
  return { claimedAt, confirmedAt: notAfter.time };
}
