/** Finds the later step that ended what a step brought about: a share, an entry, a value, or the record as a whole. */

import { legalForceOf } from "@attestry/core/internal/register";
import {
  type Change,
  type Hash,
  isNameField,
  type RecordState,
  type RegisterParty,
  type Rules,
} from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";
import { findReplacement } from "./find-replacement.ts";
import { changesOn } from "./mentions.ts";

export interface StepEnding {
  readonly step: HistoryStep;
  /** Some of it is still in effect. */
  readonly isPartial: boolean;
}

/**
 * A split or merge ends nothing, since the rights go on in the successors. Nor does a counter's correction of its
 * index, which says only where a paper is found.
 * @param index the step's position in the record's history
 * @param document the one of the step's documents that is asked about
 */
export function findStepEnding(
  rules: Rules,
  record: RecordState,
  history: readonly HistoryStep[],
  index: number,
  document: Hash,
): StepEnding | undefined {
  const changesOf = ({ parsedStep }: HistoryStep) => changesOn(record.number, parsedStep);
  const step = history[index] as HistoryStep;
  const laterSteps = history.slice(index + 1);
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
  const recipients = new Set(stepChanges.flatMap(([, operation]) => recipientsOf(operation)));
  const entries = new Set(
    stepChanges.flatMap(([position, { verb }]) => (verb === "add" ? `${step.number}.${position}` : [])),
  );
  const setFields = stepChanges.flatMap(([, operation]) =>
    operation.verb === "set" && operation.field && !isNameField(operation.field) ? operation.field : [],
  );
  const fields = new Set(recipients.size + entries.size === 0 ? setFields : []);
  let lastEndingStep: HistoryStep | undefined;
  for (const laterStep of laterSteps.filter((candidate) => !isIndexCorrection(candidate))) {
    const changes = changesOf(laterStep);
    const rule = ruleOf(laterStep);
    for (const [, operation] of changes) {
      if (operation.verb === "set" && fields.delete(operation.field ?? "")) lastEndingStep = laterStep;
      if (operation.verb === "end" && entries.delete(operation.entry)) {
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

const isIndexCorrection = ({ origin, parsedStep }: HistoryStep): boolean =>
  origin === "feed" || parsedStep.name === "correct-index";

function recipientsOf(change: Change): RegisterParty[] {
  if (change.verb === "open") return change.holders.map(({ party }) => party);
  return change.verb === "move" ? [change.to.party] : [];
}
