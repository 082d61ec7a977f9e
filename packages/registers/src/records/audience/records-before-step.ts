/**
 * The records as they were before a step. They determine who is a party to its application, so that a right which
 * somebody gains later gives no access to an earlier case.
 */

import { previewOutcome } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import { isDecided, type RegisterApplication } from "../../store/state/application-state.ts";
import { findReplayRules } from "../../store/state/dropped-steps.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { readRelatedSteps } from "../related-steps.ts";

/**
 * For a registered step, the versions just before it. For a pending one, the current versions, as long as it can still
 * be registered on them. For any other, the versions that it was made for.
 * @param currentRecords the step's records as they are now
 * @throws UNAVAILABLE_MISMATCH
 */
export async function readRecordsBeforeStep(
  context: ReadContext,
  application: RegisterApplication,
  currentRecords: readonly RecordState[],
): Promise<RecordState[]> {
  const { step, state } = application;
  const versions = new Map([[step.record, step.version]]);
  for (const operation of step.change)
    if (operation.verb === "close" && operation.record) versions.set(operation.record, operation.version ?? 0);
  const earlierRecords = currentRecords.map(async (record) => {
    const version = versions.get(record.number) ?? 0;
    if (version === 0) return undefined;
    if (version === record.version || (!isDecided(application) && version >= record.base)) return record;
    return replayUntil(context, record, (before, nextStepNumber) =>
      state === "registered" ? nextStepNumber === application.number : before.version === version,
    );
  });
  return (await Promise.all(earlierRecords)).filter((record) => record !== undefined);
}

/**
 * The record's first earlier version that matches. The steps are in the log, so their approvals are not checked again.
 * @param isMatch gets a version, and the number of the step that followed it
 */
export async function replayUntil(
  { reader, ruleBook }: ReadContext,
  record: RecordState,
  isMatch: (before: RecordState, nextStepNumber: number) => boolean,
): Promise<RecordState | undefined> {
  const records = new Map<string, RecordState>();
  const steps = await readRelatedSteps(reader, record, { isForReplay: true });
  for (const { number, parsedStep, registeredStep } of steps) {
    const before = records.get(record.number);
    if (before !== undefined && isMatch(before, number)) return before;
    const rules = findReplayRules(ruleBook, parsedStep);
    const outcome = previewOutcome(rules, parsedStep, [...records.values()], registeredStep.entered);
    if (outcome === undefined) return undefined;
    for (const after of [outcome.record, ...outcome.closed, ...outcome.opened]) records.set(after.number, after);
  }
  return undefined;
}
