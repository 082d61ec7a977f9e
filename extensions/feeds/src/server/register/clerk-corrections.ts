/** A clerk may correct an index here while the office's own system keeps the former line. */
import type { FeedDifference } from "@attestry/core/client";
import type { HistoryStep } from "@attestry/registers/internal/store";

/** Whether a difference is in a role or a field that a clerk has corrected, and no feed has changed since. */
export function mayUndoCorrection(history: readonly HistoryStep[], differences: readonly FeedDifference[]): boolean {
  const rolesByEntryId = new Map<string, string | undefined>();
  const lastStepNames = new Map<string, string>();
  for (const { number, parsedStep } of history)
    for (const [position, change] of parsedStep.change.entries()) {
      const note = (part: string): unknown => lastStepNames.set(part, parsedStep.name);
      if (change.verb === "add") {
        rolesByEntryId.set(`${number}.${position}`, change.kind);
        note(`entry ${change.kind}`);
      }
      if (change.verb === "end") note(`entry ${rolesByEntryId.get(change.entry)}`);
      if (change.verb === "set") note(`field ${change.field}`);
    }
  return differences.some(({ part, name }) => lastStepNames.get(`${part} ${name}`) === "correct-index");
}
