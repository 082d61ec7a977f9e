/** Whose approval is awaited. */
import type { Missing, Party, Rules } from "@attestry/core/register";

/**
 * Who can give an approval: the named party, or any holder of the office.
 * @param applicant the step's; an officer cannot approve their own application
 */
export function askedFor(
  { as, party }: Missing,
  { officials, apart }: Pick<Rules, "officials" | "apart">,
  applicant: Party,
): readonly Party[] {
  if (party !== undefined) return [party];
  const office = officials[as === "order" ? "court" : as] ?? [];
  return apart.includes(as) ? office.filter((one) => one !== applicant) : office;
}

/** Whether an approval is missing that the applicant could give, had somebody else applied. */
export function barsApplicant(
  missing: readonly Missing[],
  { officials, apart }: Pick<Rules, "officials" | "apart">,
  applicant: Party,
): boolean {
  return missing.some(({ as }) => apart.includes(as) && officials[as]?.includes(applicant));
}
