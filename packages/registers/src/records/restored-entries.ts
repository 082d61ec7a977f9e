/** A correction restores or changes an entry by adding it again, under a new id. This traces such entries back. */

import type { Change } from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";
import { endedIdsOf } from "./step-changes.ts";

/** By the id of each entry that a correction has added again, the id that the entry had at first. */
export function traceRestoredEntries(history: readonly HistoryStep[]): Map<string, string> {
  const additions = new Map<string, Extract<Change, { verb: "add" }>>();
  const firstIds = new Map<string, string>();

  for (const step of history) {
    const mistaken = history.find(({ number }) => number === step.mistake?.application);
    const endedIds = new Set(mistaken && [step, mistaken].flatMap(endedIdsOf));

    for (const [position, added] of step.parsedStep.change.entries()) {
      if (added.verb !== "add") continue;
      const id = `${step.number}.${position}`;
      additions.set(id, added);

      const isSame = (other: typeof added | undefined) => other?.kind === added.kind && other.party === added.party;
      const formerId = endedIds.values().find((endedId) => isSame(additions.get(endedId)));
      if (formerId === undefined) continue;
      endedIds.delete(formerId);
      firstIds.set(id, firstIds.get(formerId) ?? formerId);
    }
  }
  return firstIds;
}
