/** Works out what a record would be if one of its steps had never been registered. */

import { previewOutcome } from "@attestry/core/internal/register";
import { type Change, isNameField, type RecordState, type Step } from "@attestry/core/register";
import { findCancellations, type MistakenStep } from "../model/corrected-history.ts";
import type { HistoryStep } from "../model/history-step.ts";
import { replayUntil } from "../records/audience/records-before-step.ts";
import { findReplayRules } from "../store/state/dropped-steps.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { laterEntryError } from "./correction-error.ts";
import { findMatch } from "./record-difference.ts";

/**
 * The steps after the mistake that still count. Those that were canceled, or that correct the mistake, do not.
 * @param start the position in the history from which to list, if that is before the mistake
 */
export function listLaterSteps(
  { history, step: mistaken }: MistakenStep,
  start: number = history.indexOf(mistaken),
): HistoryStep[] {
  const cancellations = findCancellations(history.filter((step) => step !== mistaken));
  const laterSteps = history.slice(start);
  const isUndone = (number: number): boolean =>
    number === mistaken.number || (cancellations.has(number) && laterSteps.some((step) => step.number === number));

  return laterSteps.filter(({ number, mistake }) => !isUndone(number) && !(mistake && isUndone(mistake.application)));
}

/** Whoever bought or lent after the mistake has relied on the title as it was then. @throws MALFORMED_REQUEST */
export function checkNobodyRelied(mistaken: MistakenStep): void {
  if (mistaken.rules.held.length === 0) return;

  const dealing = listLaterSteps(mistaken).find(
    ({ origin, parsedStep }) =>
      origin !== "correction" &&
      parsedStep.change.some(({ verb }) => verb === "move" || verb === "add" || verb === "close"),
  );
  if (dealing !== undefined) throw laterEntryError(dealing.number, dealing.parsedStep.name);
}

/** A later split or merge has passed the parcels on as they were. @throws MALFORMED_REQUEST */
export function checkLandUndivided(mistaken: MistakenStep): void {
  const closing = listLaterSteps(mistaken).find(({ parsedStep }) =>
    parsedStep.change.some(({ verb }) => verb === "close"),
  );
  if (closing !== undefined) throw laterEntryError(closing.number, closing.parsedStep.name);
}

/**
 * Replays the later steps on the record as it was before the mistake.
 * @throws MALFORMED_REQUEST if one of them is impossible without the mistake
 */
export async function replayWithout(context: ReadContext, mistaken: MistakenStep): Promise<RecordState> {
  const { record, history } = mistaken;
  const start = findReplayStart(mistaken);
  let replayed = await replayUntil(context, record, (_, nextStepNumber) => nextStepNumber === history[start]?.number);
  if (replayed === undefined) throw new TypeError("the step opens its record, so there is no earlier version");

  for (const { number, parsedStep, registeredStep } of listLaterSteps(mistaken, start)) {
    const rules = findReplayRules(context.ruleBook, parsedStep);
    const { from = [], to } = rules.steps[parsedStep.name] ?? {};
    // Issuing a certificate, for example, has changed nothing.
    if (parsedStep.change.length === 0 && to === undefined) continue;

    const outcome: ReturnType<typeof previewOutcome> = from.includes(replayed.state)
      ? previewOutcome(rules, withReplayedIds(parsedStep, replayed, history), [replayed], registeredStep.entered)
      : undefined;
    if (outcome === undefined) throw laterEntryError(number, parsedStep.name);
    replayed = outcome.record;
  }

  // A name that nobody on the record has any more shows nowhere, so it need not be taken out.
  const namesToKeep = record.fields.filter(
    ({ name }) => isNameField(name) && !replayed.fields.some((field) => field.name === name),
  );
  return { ...replayed, fields: [...replayed.fields, ...namesToKeep] };
}

/** An entry that a cancellation has restored has a new id. The replay has never ended it, so there it has its old one. */
function withReplayedIds(step: Step, { entries }: RecordState, history: readonly HistoryStep[]): Step {
  function replayedIdOf(id: string): string {
    const [number, position = 0] = id.split(".").map(Number);
    const cancellation = history.find((candidate) => candidate.number === number && candidate.mistake?.isCanceled);
    const added = cancellation?.parsedStep.change[position];
    return (added?.verb === "add" && findMatch(entries, { ...added, id })?.id) || id;
  }

  const change = step.change.map((item): Change => {
    if (item.verb === "end") return { ...item, entry: replayedIdOf(item.entry) };
    return item.verb === "set" && item.ranks ? { ...item, ranks: item.ranks.map(replayedIdOf) } : item;
  });
  return { ...step, change };
}

/**
 * The mistake's position, or that of an older step which was canceled after it. That cancellation could not take out what
 * the mistake had overwritten, so the replay must leave the older step out.
 */
function findReplayStart({ history, step }: MistakenStep): number {
  let start = history.indexOf(step);
  for (let position = history.length - 1; position > start; position--) {
    const { mistake } = history[position] ?? {};
    const canceled = history.findIndex(({ number }) => mistake?.isCanceled && number === mistake.application);
    if (canceled > 0) start = Math.min(start, canceled);
  }
  return start;
}
