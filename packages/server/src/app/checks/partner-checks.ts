/** The check of the offices that this one is paired with. Whether they cosign is checked with the other witnesses. */
import type { Pairing, PairingList } from "@attestry/core/client";
import { endNoticeSeconds } from "../../features/pairing/partner-watch.ts";
import type { CheckResult, Checks } from "./finding.ts";

export interface PartnerSubject {
  listPairings(): Promise<PairingList>;
  /** Seconds of Unix time. */
  readonly now: number;
}

export const partnerChecks: Checks<PartnerSubject> = {
  partners: async ({ listPairings, now }) =>
    (await listPairings()).pairings.flatMap((pairing) => toFinding(pairing, now)),
};

function toFinding(
  { organization: about = "", condition, problem, endedBy, since, missingEntries }: Pairing,
  now: number,
): CheckResult[] {
  if (condition !== undefined)
    return [
      {
        code: `partner-${condition}`,
        about,
        ...(endedBy && missingEntries && { count: missingEntries }),
        ...(problem !== undefined && { problem }),
      },
    ];
  const isRecentEnd = endedBy === "them" && now - Date.parse(since) / 1000 < endNoticeSeconds;
  return isRecentEnd ? [{ code: "partner-ended", about }] : [];
}
