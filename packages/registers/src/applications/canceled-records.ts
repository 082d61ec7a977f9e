/** Keeps a record that was opened by mistake without force. Its state alone does not tell it from a revoked one. */

import { canceledState, correctionNameOf, parseStepMeaning } from "@attestry/core/internal/register";
import type { Decision, DecisionInput } from "@attestry/core/register";
import { findRecordCancellation } from "../records/withdrawn-documents.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** Refuses an ordinary step that would change the state of a canceled record, such as a reinstatement. */
export async function findRevivalRefusal(
  { reader }: ReadContext,
  { rules, record, step }: DecisionInput,
): Promise<Decision | undefined> {
  const stateIfCanceled = rules.steps[correctionNameOf(canceledState)]?.to;
  const newState = rules.steps[step.name]?.to ?? stateIfCanceled;
  if (record === undefined || record.state !== stateIfCanceled || newState === stateIfCanceled) return undefined;
  if (parseStepMeaning(step).origin === "correction") return undefined;

  if (findRecordCancellation(await reader.readSteps(step.register, step.record)) === undefined) return undefined;
  const message = "The record was canceled as recorded in error. To restore it, cancel that cancellation.";
  return { decision: "refuse", reason: "STATE", message };
}
