/** Finds the step by which another file took the place of a record's file. */
import { namesFile } from "@attestry/core/internal/register";
import type { Hash } from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";

/**
 * Undefined if the file is the record's present one, or has only been written anew since.
 * @param fileSteps the steps that gave the record files after the one that brought this file, oldest first
 * @param hash as a step names the file
 */
export function findReplacement(fileSteps: readonly HistoryStep[], hash: Hash): HistoryStep | undefined {
  const lastNaming = fileSteps.findLastIndex((step) => namesFile(step, hash));
  return fileSteps.slice(lastNaming + 1).find(({ isRewrite }) => !isRewrite);
}
