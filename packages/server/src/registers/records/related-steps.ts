/** The steps that determine a record's state: its own and those of its predecessors. */
import { AttestryError } from "@attestry/core";
import { parseRegisteredStep, parseStep, type RegisteredStep, recordsOf, type Step } from "@attestry/core/register";
import type { KeptStep, RegisterStore } from "../store.ts";

export interface RelatedStep extends KeptStep {
  readonly registered: RegisteredStep;
  readonly parsed: Step;
}

/**
 * In the order of the log.
 * @param most the maximum number of steps
 * @throws POLICY_TOO_LARGE
 */
export async function relatedSteps(
  store: Pick<RegisterStore, "readSteps">,
  { register, number }: { readonly register: string; readonly number: string },
  most: number = Number.POSITIVE_INFINITY,
): Promise<RelatedStep[]> {
  const found = new Map<number, RelatedStep>(); // by entry
  const seen = new Map<string, number>(); // by record: up to which entry its steps were read
  const open: [record: string, until: number][] = [[number, Number.POSITIVE_INFINITY]];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const [record, until] = next;
    if (until <= (seen.get(record) ?? -1)) continue;
    seen.set(record, until);
    for (const kept of await store.readSteps(register, record)) {
      if (kept.entry > until) break;
      if (found.has(kept.entry)) continue;
      const registered = parseRegisteredStep(kept.step);
      const parsed = parseStep(registered.step);
      found.set(kept.entry, { ...kept, registered, parsed });
      open.push(...recordsOf(parsed).map((other): [string, number] => [other, kept.entry]));
    }
    if (found.size <= most) continue;
    const message = `The history of ${number} has more than ${most} steps, too many for a proof file.`;
    throw new AttestryError("POLICY_TOO_LARGE", message);
  }
  return [...found.values()].sort((a, b) => a.entry - b.entry);
}
