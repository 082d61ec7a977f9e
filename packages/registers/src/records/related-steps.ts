/** The steps that determine a record's state: its own and those of its predecessors. */

import { AttestryError } from "@attestry/core";
import { parcelsIn, recordsOf } from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";

/** A record, and the entry up to which its steps are needed. */
type Visit = [record: string, untilEntry: number];

/**
 * In the order of the log.
 * @param isForReplay adds the steps by which other records gave up land that these steps name
 * @throws POLICY_TOO_LARGE
 */
export async function readRelatedSteps(
  reader: { readSteps(register: string, record: string): Promise<readonly HistoryStep[]> },
  { register, number }: { readonly register: string; readonly number: string },
  { isForReplay = false, maxSteps = Number.POSITIVE_INFINITY } = {},
): Promise<HistoryStep[]> {
  const stepsByEntry = new Map<number, HistoryStep>(); // by entry
  const readUpTo = new Map<string, number>(); // by record: up to which entry its steps were read
  const claimsByParcel = new Map<string, Visit[]>();
  const toVisit: Visit[] = [[number, Number.POSITIVE_INFINITY]];
  for (let next = toVisit.pop(); next !== undefined; next = toVisit.pop()) {
    const [record, untilEntry] = next;
    if (untilEntry <= (readUpTo.get(record) ?? -1)) continue;
    readUpTo.set(record, untilEntry);
    for (const step of await reader.readSteps(register, record)) {
      if (step.entry > untilEntry) break;
      if (stepsByEntry.has(step.entry)) continue;
      stepsByEntry.set(step.entry, step);
      toVisit.push(...recordsOf(step.parsedStep).map((relatedRecord): Visit => [relatedRecord, step.entry]));
      if (isForReplay) toVisit.push(...addClaims(claimsByParcel, step));
    }
    if (stepsByEntry.size <= maxSteps) continue;
    const message = `The history of ${number} has more than ${maxSteps} changes, too many for a proof file.`;
    throw new AttestryError("POLICY_TOO_LARGE", message);
  }
  return [...stepsByEntry.values()].sort((a, b) => a.entry - b.entry);
}

/**
 * Notes which record the step gives each parcel to. If two steps name the same parcel, a replay must also see how the
 * earlier record gave it up, or it would find the parcel in two open titles.
 */
function addClaims(claimsByParcel: Map<string, Visit[]>, { parsedStep, entry }: HistoryStep): Visit[] {
  return parsedStep.change.flatMap((change) => {
    const record = (change.verb === "open" ? change.record : undefined) ?? parsedStep.record;
    return parcelsIn([change]).flatMap(({ number }) => {
      const claims = claimsByParcel.get(number) ?? [];
      claimsByParcel.set(number, [...claims, [record, entry]]);
      return claims.map(([other, otherEntry]): Visit => (otherEntry < entry ? [other, entry] : [record, otherEntry]));
    });
  });
}
