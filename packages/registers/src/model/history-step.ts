/** A registered step, parsed once. */
import { parseStepMeaning, type StepMeaning } from "@attestry/core/internal/register";
import { parseRegisteredStep, parseStep, type RegisteredStep, type Step } from "@attestry/core/register";

/** A step that is in the log. */
export interface StoredStep {
  /** The number of its application. */
  readonly number: number;
  /** The registered step's bytes. */
  readonly step: Uint8Array;
  readonly entry: number;
}

/** A step of a record's history, with its origin and its documents. */
export interface HistoryStep extends StoredStep, StepMeaning {
  readonly registeredStep: RegisteredStep;
  readonly parsedStep: Step;
}

export function parseHistoryStep(storedStep: StoredStep): HistoryStep {
  const registeredStep = parseRegisteredStep(storedStep.step);
  const parsedStep = parseStep(registeredStep.step);
  return { ...storedStep, ...parseStepMeaning(parsedStep), registeredStep, parsedStep };
}
