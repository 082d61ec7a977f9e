/** Changes a counter's fees, and what is public of each kind of document. The rest of the profile stays as it is. */
import { AttestryError } from "@attestry/core";
import type { CounterTerms, RegisterProfile } from "@attestry/core/client";
import { checkCounterTerms, hasCounter, parseProfile } from "@attestry/core/internal/register";
import type { RegisterParty } from "@attestry/core/register";
import { can, type Principal } from "@attestry/notary/internal/access";
import { holdsOffice } from "../records/audience/viewer-grants.ts";
import { withoutRemovedOfficials } from "../store/state/agreed-rules.ts";
import type { ReadContext } from "../store/state/register-context.ts";

export interface TermsEditor {
  readonly principal: Principal;
  /** Their passkey, if they are on the staff. */
  readonly party: RegisterParty | undefined;
}

/**
 * It is for administrators, and for the recorder: a registrar in an office that approves changes of the rules. A clerk
 * who takes the money does not set its amount. A retired kind keeps its access, unless that is given.
 * @throws POLICY_FORBIDDEN, NOT_FOUND, MALFORMED_RULES; CONFLICT_EXISTS if the profile has changed meanwhile
 */
export async function changeCounterTerms(
  { ruleBook, reader, profiles }: ReadContext,
  register: string,
  { version, fees, access }: CounterTerms,
  { principal, party }: TermsEditor,
): Promise<RegisterProfile> {
  const rules = await withoutRemovedOfficials({ ruleBook, reader }, ruleBook.current(register).rules);
  const parties = party === undefined ? [] : [party];
  if (
    !can(principal, "register:appoint") &&
    !rules.amend.flat().some((office) => holdsOffice(rules, { parties }, office))
  )
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      "Only the recorder or an administrator changes fees and what is public.",
    );
  const current = await profiles.read(register);
  const profile = parseProfile(current.text);
  if (!hasCounter(profile)) throw new AttestryError("NOT_FOUND", `The register "${register}" has no recording desk.`);
  if (current.version !== version)
    throw new AttestryError("CONFLICT_EXISTS", "The profile has changed meanwhile. Look at it again.");
  const retiredAccess = Object.fromEntries(
    Object.entries(profile.access ?? {}).filter(([kind]) => !rules.fields["kind"]?.of.includes(kind)),
  );
  // Without indentation, since each year's table stays in a profile of limited length.
  const text = `${JSON.stringify({ ...JSON.parse(current.text), fees, access: { ...retiredAccess, ...access } })}\n`;
  checkCounterTerms(parseProfile(text), rules, Object.keys(retiredAccess));
  await profiles.put(principal, register, text);
  return profiles.read(register);
}
