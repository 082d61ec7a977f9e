/** What a correction needs besides the approvals of its rule, because a rule file cannot say it. */

import { isExpunged, parseStepMeaning } from "@attestry/core/internal/register";
import {
  type Decision,
  type DecisionInput,
  isByName,
  type Missing,
  parseErasure,
  partyOf,
  type Rules,
  type Step,
} from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";
import { holdsOffice, isOfficial } from "../records/audience/viewer-grants.ts";
import { findRivalTitle } from "../records/rival-titles.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** Two different officials must approve, even if one person holds both offices. */
export function lacksSecondOfficial({ rules, step, approvals }: DecisionInput): boolean {
  const deciders = approvals.filter((party) => party !== step.applicant && isOfficial(rules, { parties: [party] }));
  return parseStepMeaning(step).origin === "correction" && new Set(deciders).size < 2;
}

/** @param listed the approvals that the step's rule still needs, which are left out */
export async function findMissingConsent(
  context: ReadContext,
  input: DecisionInput,
  listed: readonly Missing[],
): Promise<Missing[]> {
  const { rules, step, approvals } = input;
  if (parseStepMeaning(step).origin !== "correction" || holdsOffice(rules, { parties: approvals }, "court")) return [];

  // The rule sees no loss if a share only enters or leaves a joint holding, but that decides who inherits it.
  const givers = new Set(step.change.flatMap((item) => (item.verb === "move" ? item.from.party : [])));
  const missing: Missing[] = [
    ...[...givers].flatMap((party) => (isByName(party) || approvals.includes(party) ? [] : { as: "losers", party })),
    ...((await needsCourt(context, step)) ? [{ as: "order" }] : []),
  ];
  return missing.filter(({ as, party }) => !listed.some((other) => other.as === as && other.party === party));
}

/**
 * A court must approve the correction of a step that a court has ordered or approved. It must also approve if a key
 * would get a share from a holder who has no key, and so cannot consent.
 */
export async function needsCourt(context: ReadContext, step: Step): Promise<boolean> {
  const { mistake } = parseStepMeaning(step);
  if (mistake === undefined) return false;

  const history = await context.reader.readSteps(step.register, step.record);
  const mistaken = history.find(({ number }) => number === mistake.application);
  const wasOrdered = mistaken !== undefined && isCourtStep(context, mistaken);

  const givesShareToKey = step.change.some(
    (item) => item.verb === "move" && isByName(item.from.party) && !isByName(item.to.party),
  );

  return wasOrdered || givesShareToKey;
}

function isCourtStep({ ruleBook }: ReadContext, { parsedStep, registeredStep }: HistoryStep): boolean {
  const signers = registeredStep.approvals.map(({ key }) => partyOf(key));
  const wasJudge = ({ rules }: { readonly rules: Rules }): boolean => holdsOffice(rules, { parties: signers }, "court");
  return registeredStep.orders.length > 0 || ruleBook.history(parsedStep.register).some(wasJudge);
}

/**
 * Refuses a correction that would bring back a value which was erased since it was filed, or reopen a title for land that
 * another title has now.
 */
export async function findCorrectionRefusal(
  { reader }: ReadContext,
  { rules, record, step }: DecisionInput,
): Promise<Decision | undefined> {
  if (record === undefined || parseStepMeaning(step).origin !== "correction") return undefined;
  if (isExpunged(rules, record)) return undefined; // the rules refuse every step, and say why

  const erasures = await reader.listErasures(step.register, step.record);
  if (erasures.some(({ body }) => parseErasure(body).time >= step.at.time))
    return {
      decision: "refuse",
      reason: "VERSION",
      message: "Values of the record were erased. File the correction again.",
    };

  const newState = rules.steps[step.name]?.to ?? record.state;
  if (rules.held.includes(record.state) || !rules.held.includes(newState)) return undefined;
  const rival = await findRivalTitle(reader, record);
  if (rival === undefined) return undefined;
  return { decision: "refuse", reason: "PARCEL", message: `The land is in the title ${rival}, or in its successors.` };
}
