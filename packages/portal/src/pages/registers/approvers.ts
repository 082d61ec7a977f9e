/** Finds who can give the missing approvals of an application, and whether a request awaits its answer. */
import type { ApplicationRequest } from "@attestry/core/client";
import { findInterestedOfficials } from "@attestry/core/internal/register";
import type { Missing, RecordState, RegisterParty, Rules, Step } from "@attestry/core/register";

/** A step with the records that it changes. */
export interface StepToApprove {
  readonly rules: Rules;
  readonly step: Step;
  readonly records: readonly RecordState[];
}

/** Who can give an approval: the named party, or any holder of the office who is not barred. */
export function findApprovers(need: Missing, context: StepToApprove): readonly RegisterParty[] {
  if (need.party !== undefined) return [need.party];
  const barred = findBarredOfficials(need, context);
  return context.rules.officials[officeOf(need)]?.filter((official) => !barred.includes(official)) ?? [];
}

/**
 * The holders of the needed office who cannot give its approval: parties to the record or the change, and in the offices
 * of `apart` also the applicant.
 */
export function findBarredOfficials(need: Missing, { rules, step, records }: StepToApprove): RegisterParty[] {
  const office = officeOf(need);
  const isApplicantBarred = rules.apart.includes(office) && rules.officials[office]?.includes(step.applicant);
  return [...findInterestedOfficials(rules, step, records, office), ...(isApplicantBarred ? [step.applicant] : [])];
}

const officeOf = ({ as }: Missing): string => (as === "order" ? "court" : as);

export function isSameNeed(a: Missing, b: Missing): boolean {
  return a.as === b.as && a.party === b.party && a.entry === b.entry;
}

export function hasOpenRequest({
  requests = [],
}: {
  readonly requests?: readonly ApplicationRequest[] | undefined;
}): boolean {
  return requests.some(({ answeredAt }) => answeredAt === undefined);
}
