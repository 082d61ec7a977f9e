/** Finds the later step that ended what a step brought about: a share, an entry, a value, or the record as a whole. */

import { endReasonOfStep, forceOf, legalForceOf } from "@attestry/core/internal/register";
import { type Change, isGranted, isNameField, type RegisterParty, type Rules } from "@attestry/core/register";
import { type CorrectedStep, correctHistory } from "../../model/corrected-history.ts";
import type { HistoryStep } from "../../model/history-step.ts";
import { findReplacement } from "../../records/find-replacement.ts";
import { changesOn } from "../../records/mentions.ts";
import { traceRestoredEntries } from "../../records/restored-entries.ts";
import { endedIdsOf } from "../../records/step-changes.ts";
import { supportedStepOf } from "../../records/withdrawn-documents.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import type { StepInRecord, StepOutcome } from "../../views/document-step.ts";
import type { RegisterView } from "../../views/register-view.ts";

interface StepEnding {
  readonly step: HistoryStep;
  /** Some of it is still in effect. */
  readonly isPartial: boolean;
}

export async function describeStepEnding(
  _: ReadContext,
  { rules }: RegisterView,
  located: StepInRecord,
): Promise<StepOutcome> {
  const ending = findStepEnding(rules, located);
  if (ending === undefined || !isGranted(located.grants, "step", ending.step.parsedStep.name)) return {};

  const { step, isPartial } = ending;
  const { name } = step.parsedStep;
  const state = rules.steps[name]?.to;
  const force = state === undefined ? "full" : forceOf(rules, state, name);
  // A step on the way to full force, such as a wedding after its license, ends nothing.
  if (force === "pending") return {};

  const reason = force === "full" ? (endReasonOfStep(name) ?? "replaced") : force;
  return { ending: { step, reason, ...(isPartial && { isPartly: true }) } };
}

/**
 * A split or merge ends nothing, since the rights go on in the successors. Nor does a counter's correction of its
 * index, which says only where a paper is found.
 */
function findStepEnding(rules: Rules, { record, history, index, document }: StepInRecord): StepEnding | undefined {
  const changesOf = ({ parsedStep }: HistoryStep) => changesOn(record.number, parsedStep);
  const corrected = correctHistory(history);
  const stepIndex = corrected.findIndex(({ number }) => number === supportedStepOf(history[index] as HistoryStep));
  const step = corrected[stepIndex] as CorrectedStep;
  const laterSteps = corrected.slice(stepIndex + 1);
  const ruleOf = ({ parsedStep }: HistoryStep) => rules.steps[parsedStep.name];
  const closingStep = laterSteps.findLast((laterStep) => ruleOf(laterStep)?.to !== undefined);
  const hasEnded = legalForceOf(rules, record.state) === "none";
  if (closingStep !== undefined && hasEnded && ruleOf(closingStep)?.opens === undefined)
    return { step: closingStep, isPartial: false };

  if (step.origin === "feed") {
    // A corrected row leaves the files in force.
    const fileSteps = laterSteps.filter(({ origin, documents }) => origin === "feed" && documents.length > 0);
    const replacement = findReplacement(fileSteps, document);
    if (replacement !== undefined) return { step: replacement, isPartial: false };
  }

  const stepChanges = changesOf(step);
  const recipients = new Set(
    [step, ...step.corrections].flatMap(changesOf).flatMap(([, operation]) => recipientsOf(operation)),
  );
  const entries = new Set(
    stepChanges.flatMap(([position, { verb }]) => (verb === "add" ? `${step.number}.${position}` : [])),
  );
  const setFields = stepChanges.flatMap(([, operation]) =>
    operation.verb === "set" && operation.field && !isNameField(operation.field) ? operation.field : [],
  );
  const fields = new Set(recipients.size + entries.size === 0 ? setFields : []);

  const firstIds = traceRestoredEntries(history);
  let lastEndingStep: HistoryStep | undefined;
  for (const correction of step.corrections)
    for (const id of listRemovedIds(correction, firstIds)) if (entries.delete(id)) lastEndingStep = correction;

  for (const laterStep of laterSteps.filter((candidate) => !isIndexCorrection(candidate))) {
    const changes = changesOf(laterStep);
    const rule = ruleOf(laterStep);
    for (const [, operation] of changes) {
      if (operation.verb === "set" && fields.delete(operation.field ?? "")) lastEndingStep = laterStep;
      if (operation.verb === "end" && entries.delete(firstIds.get(operation.entry) ?? operation.entry)) {
        const assigned = rule?.checks.includes("assigns") ? changes.find(([, { verb }]) => verb === "add") : undefined;
        if (assigned === undefined) lastEndingStep = laterStep;
        else entries.add(`${laterStep.number}.${assigned[0]}`);
      }
      if (
        operation.verb !== "move" ||
        !recipients.has(operation.from.party) ||
        operation.from.party === operation.to.party
      )
        continue;
      if (rule?.replaces) recipients.add(operation.to.party);
      else lastEndingStep = laterStep;
    }
  }
  const isPartial = entries.size + fields.size > 0 || record.holders.some(({ party }) => recipients.has(party));
  return lastEndingStep && { step: lastEndingStep, isPartial };
}

/** The entries that a correction ends without adding them again, by their first ids. */
function listRemovedIds(correction: HistoryStep, firstIds: ReadonlyMap<string, string>): string[] {
  const keptIds = correction.parsedStep.change.map((_, position) => firstIds.get(`${correction.number}.${position}`));
  return endedIdsOf(correction)
    .map((id) => firstIds.get(id) ?? id)
    .filter((id) => !keptIds.includes(id));
}

const isIndexCorrection = ({ origin, parsedStep }: HistoryStep): boolean =>
  origin === "feed" || parsedStep.name === "correct-index";

function recipientsOf(change: Change): RegisterParty[] {
  if (change.verb === "open") return change.holders.map(({ party }) => party);
  return change.verb === "move" ? [change.to.party] : [];
}
