/**
 * Rights that one official has granted alone. That official may hold the other key too, so such a right never counts as a
 * second person beside them.
 */
import {
  type DecisionInput,
  isPublicRegister,
  partyOf,
  type RecordState,
  type RegisterParty,
  type Rules,
} from "@attestry/core/register";
import type { ReadContext } from "../../store/state/register-context.ts";
import { isOfficial } from "./viewer-grants.ts";

type RightsContext = Pick<ReadContext, "reader" | "ruleBook">;

/**
 * The record's entries, without those that no official besides these parties has confirmed. An official confirms an entry
 * by approving the step that adds it or, if that step begins a state such as "declared", a later step that begins another.
 */
export async function findConfirmedEntries(
  { reader, ruleBook }: RightsContext,
  rules: Rules,
  parties: readonly RegisterParty[],
  { register, number, entries }: RecordState,
): Promise<RecordState["entries"]> {
  const steps = (await reader.readSteps(register, number)).map(({ number, parsedStep, registeredStep }) => {
    const signers = registeredStep.approvals.map(({ key }) => partyOf(key));
    const otherSigners = { parties: signers.filter((party) => !parties.includes(party)) };
    const beginsState = rules.steps[parsedStep.name]?.to !== undefined;
    // Those who declared or imported a record may have left their offices since.
    const ruleVersions = beginsState ? ruleBook.history(register).map((file) => file.rules) : [rules];
    const isByParties = isOfficial(rules, { parties: signers.filter((party) => parties.includes(party)) });
    const isByOtherOfficial = ruleVersions.some((file) => isOfficial(file, otherSigners));
    return { number, beginsState, isByParties, isByOtherOfficial };
  });
  if (steps.every(({ isByParties, beginsState }) => isByParties && beginsState)) return entries; // they know all that it has
  const lastConfirmed = steps.findLastIndex(({ beginsState, isByOtherOfficial }) => beginsState && isByOtherOfficial);
  const unconfirmed = steps.filter(({ beginsState, isByOtherOfficial }, index) =>
    beginsState ? index > lastConfirmed : !isByOtherOfficial,
  );
  return entries.filter(({ id }) => !unconfirmed.some((step) => id.startsWith(`${step.number}.`)));
}

/**
 * Whether a step on a closed record has the approval of one official, and needs a right that no other has confirmed. Such
 * a step would let that official act on the record alone, as by ordering its certificate.
 */
export async function dependsOnOneOfficial(
  context: RightsContext,
  { rules, record, step, approvals }: DecisionInput,
): Promise<boolean> {
  if (record === undefined || isPublicRegister(rules)) return false;
  const officials = new Set(approvals.filter((party) => isOfficial(rules, { parties: [party] })));
  const isMetByOffice = (office: string): boolean =>
    rules.officials[office]?.some((party) => officials.has(party)) === true;
  const isMetBy = (entries: RecordState["entries"], requirement: readonly string[]): boolean =>
    entries.some(({ kind, party }) => requirement.includes(kind) && party !== undefined && approvals.includes(party));
  const rights = (rules.steps[step.name]?.needs ?? []).filter(
    (requirement) => !requirement.some(isMetByOffice) && isMetBy(record.entries, requirement),
  );
  if (officials.size !== 1 || rights.length === 0) return false;
  const confirmed = await findConfirmedEntries(context, rules, approvals, record);
  return !rights.every((requirement) => isMetBy(confirmed, requirement));
}
