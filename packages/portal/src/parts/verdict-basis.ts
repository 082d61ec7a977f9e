/** Whose log a verdict rests on. */
import { agency } from "../agency.ts";
import type { VerifyResult } from "../verify/verify-messages.ts";

/** Whether the entry is in this notary's log, as the notary has just confirmed. */
export function isInThisLog({ contact, warnings }: Partial<Pick<VerifyResult, "contact" | "warnings">>): boolean {
  return contact === "reached" && warnings?.length === 0;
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
