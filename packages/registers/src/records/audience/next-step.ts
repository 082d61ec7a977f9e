/** Whoever decides the step that puts a new record in force may read what the earlier steps submitted. */

import { legalForceOf } from "@attestry/core/internal/register";
import type { RecordState, Rules, Step } from "@attestry/core/register";
import type { Viewer } from "../../model/viewer.ts";
import { isExaminer } from "./viewer-grants.ts";

/**
 * Whether a registered step has prepared a record that now waits for the viewer's office, as an order waits for its seal.
 * Once the record is in force, the office reads no more of it than before.
 */
export function decidesNextStep(rules: Rules, viewer: Viewer, step: Step, records: readonly RecordState[]): boolean {
  const state = records.find(({ number }) => number === step.record)?.state;
  if (state === undefined) return false;
  const earlyStates = statesBeforeForce(rules);
  if (!earlyStates.has(state) || !earlyStates.has(rules.steps[step.name]?.to ?? "")) return false;
  return Object.entries(rules.steps).some(
    ([name, { from, to }]) =>
      from.includes(state) &&
      legalForceOf(rules, to ?? state) === "full" &&
      isExaminer(rules, viewer, { ...step, name }),
  );
}

/** The states that a record can have only if it has never been in force. */
function statesBeforeForce(rules: Rules): Set<string> {
  const laterStates = new Set(rules.states.filter((state) => legalForceOf(rules, state) === "full"));
  for (const state of laterStates)
    for (const { from, to } of Object.values(rules.steps))
      if (to !== undefined && from.includes(state)) laterStates.add(to);
  return new Set(rules.states).difference(laterStates);
}
