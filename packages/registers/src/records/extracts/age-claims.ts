/**
 * A credential's claims of age. Their names are fixed, so that a verifier can ask for them. They are ISO/IEC 18013-5's
 * `age_over_NN`, and not the object `age_equal_or_over`, since the format allows no claim that is an object.
 */
import type { CredentialClaim, NamedRecord } from "@attestry/core/credential";

const birthField = "date-of-birth";

export const ageClaimName = (years: number): string => `age_over_${years}`;

/** The ages that credentials state under these rules. A register of deaths states none. */
export function listClaimedAges({ fields }: { readonly fields: object }): readonly number[] {
  return birthField in fields && !("date-of-death" in fields) ? [18, 21] : [];
}

/**
 * Whether the record's person has reached each age. Empty unless the record shows a whole date of birth.
 * @param today the day of issue at the agency, like 2026-12-28
 */
export function ageClaimsOf(
  { fields }: Pick<NamedRecord, "fields">,
  ages: readonly number[],
  today: string,
): CredentialClaim[] {
  const birthDay = fields.find(({ name }) => name === birthField)?.value ?? "";
  if (!/^\d{4}-\d\d-\d\d$/.test(birthDay)) return [];
  return ages.map((years) => ({
    name: ageClaimName(years),
    value: birthDay <= `${Number(today.slice(0, 4)) - years}${today.slice(4)}`,
  }));
}
