/** Offers a register the new rules of its template. They are proposed and approved like any other change of rules. */
import { AttestryError } from "@attestry/core";
import type { RulesChange, RulesUpdate } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import { needsOfficers } from "@attestry/core/internal/proposal";
import { checkContinuity, parseRules } from "@attestry/core/register";
import { can } from "@attestry/notary/internal/access";
import type { TermsEditor } from "../counter/counter-terms.ts";
import { holdsOffice } from "../records/audience/viewer-grants.ts";
import { withoutRemovedOfficials } from "../store/state/agreed-rules.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { listChangesSince } from "../store/state/released-templates.ts";
import { findTemplateOrigin, withTemplateWords } from "../store/state/template-update.ts";
import { proposeRules } from "./rule-proposals.ts";

/** Undefined if the register has all that its template offers. @throws NOT_FOUND */
export async function findRulesUpdate(
  { ruleBook, profiles }: ReadContext,
  register: string,
): Promise<RulesUpdate | undefined> {
  const { template, pendingRules } = findTemplateOrigin(ruleBook, register) ?? {};
  if (template === undefined || pendingRules === undefined) return undefined;
  const description = { changes: listChangesSince(template, pendingRules.baseVersion), kept: pendingRules.conflicts };
  const text = ifValid(() => {
    checkContinuity(ruleBook.current(register).rules, parseRules(pendingRules.text));
    return ruleBook.prepareNextVersion(register, pendingRules.text);
  });
  if (text === undefined) return description;
  const profile = withTemplateWords(template, (await profiles.read(register)).text, parseRules(text));
  return { ...description, text, profile };
}

/**
 * An administrator may propose the update, and so may a registrar whose office approves changes of the rules.
 * @param announce as for `proposeRules`
 * @throws POLICY_FORBIDDEN, NOT_FOUND if there is no update, MALFORMED_RULES if it contradicts the office's own rules
 */
export async function proposeRulesUpdate(
  context: RegisterContext,
  register: string,
  { principal, party }: TermsEditor,
  announce: () => Promise<void>,
): Promise<RulesChange> {
  const { pendingRules } = findTemplateOrigin(context.ruleBook, register) ?? {};
  if (pendingRules === undefined)
    throw new AttestryError("NOT_FOUND", `The rules of "${register}" have all that this version of Attestry ships.`);
  const { rules } = context.ruleBook.current(register);
  const actingRules = await withoutRemovedOfficials(context, rules);
  const parties = party === undefined ? [] : [party];
  const offices = rules.amend.flat();
  // While one of those offices is vacant, a change needs no approval, so it is the administrator's decision.
  const isApprover = needsOfficers(rules) && offices.some((office) => holdsOffice(actingRules, { parties }, office));
  if (!can(principal, "register:appoint") && !isApprover)
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      "Only an administrator, or an officer who approves changes of the rules, can propose the new rules.",
    );
  return proposeRules(context, register, pendingRules.text, announce);
}
