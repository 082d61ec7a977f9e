/** The steps that determine a record's state: its own and those of its predecessors. */

import { AttestryError } from "@attestry/core";
import { recordsOf } from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";

/**
 * In the order of the log.
 * @param maxSteps the maximum number of steps
 * @throws POLICY_TOO_LARGE
 */
export async function readRelatedSteps(
  reader: { readSteps(register: string, record: string): Promise<readonly HistoryStep[]> },
  { register, number }: { readonly register: string; readonly number: string },
  maxSteps: number = Number.POSITIVE_INFINITY,
): Promise<HistoryStep[]> {
  const stepsByEntry = new Map<number, HistoryStep>(); // by entry
  const readUpTo = new Map<string, number>(); // by record: up to which entry its steps were read
  const toVisit: [record: string, untilEntry: number][] = [[number, Number.POSITIVE_INFINITY]];
  for (let next = toVisit.pop(); next !== undefined; next = toVisit.pop()) {
    const [record, untilEntry] = next;
    if (untilEntry <= (readUpTo.get(record) ?? -1)) continue;
    readUpTo.set(record, untilEntry);
    for (const step of await reader.readSteps(register, record)) {
      if (step.entry > untilEntry) break;
      if (stepsByEntry.has(step.entry)) continue;
      stepsByEntry.set(step.entry, step);
      toVisit.push(...recordsOf(step.parsedStep).map((relatedRecord): [string, number] => [relatedRecord, step.entry]));
    }
    if (stepsByEntry.size <= maxSteps) continue;
    const message = `The history of ${number} has more than ${maxSteps} changes, too many for a proof file.`;
    throw new AttestryError("POLICY_TOO_LARGE", message);
  }
  return [...stepsByEntry.values()].sort((a, b) => a.entry - b.entry);
}
