/** What a good verdict rests on, as the one sentence that stands under it. */
import type { Report, VouchedBy } from "@attestry/core";
import { agency } from "../agency.ts";
import type { VerifyResult } from "../verify/verify-messages.ts";
import type { verdicts } from "../words/en/verdicts.ts";

/** Whether the entry is in this notary's log, as the notary has just confirmed. */
export function isInThisLog({ contact, warnings }: Pick<VerifyResult, "contact" | "warnings">): boolean {
  return contact === "reached" && warnings.length === 0;
}

/** The name of the agency whose log has the entry, if it is known. It need not be the one that runs this site. */
export function keeperNameOf(
  result: Pick<VerifyResult, "contact" | "warnings" | "report">,
  siteAgencyName: string | undefined = agency?.name,
): string | undefined {
  const issuedBy = result.report?.issuedBy;
  if (issuedBy?.role === "notary" && issuedBy.name !== undefined) return issuedBy.name;
  return isInThisLog(result) ? siteAgencyName : undefined;
}

export function describeBasis(
  words: (typeof verdicts)["vouched"],
  { signer, time }: VouchedBy,
  notAfter: Pick<NonNullable<Report["notAfter"]>, "independent"> | undefined,
  keeper: string = words.unnamedKeeper,
): string {
  // The agency's own witness or ledger adds nothing to its word.
  const clock = notAfter?.independent === false ? "log" : time;
  if (signer === "log" && clock === "log") return words.keeperAlone(keeper);
  return words.sentence(words.signer(keeper)[signer], words.time(keeper)[clock]);
}
