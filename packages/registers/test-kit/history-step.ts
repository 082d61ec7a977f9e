/** A stand-in for a registered step, with the meaning that its name, files and changes give it. */
import { parseStepMeaning } from "@attestry/core/internal/register";
import type { HistoryStep } from "../src/model/history-step.ts";

export function stubStep(name: string, step: object = {}, rest: object = {}): HistoryStep {
  const parsedStep = { name, change: [], instruments: [], ...step };
  return { parsedStep, ...parseStepMeaning(parsedStep), ...rest } as unknown as HistoryStep;
}
