/**
 * The files of a dock that were cut short when they were signed. They are remembered, so that a restart does not
 * interrupt their alarms, and so that a whole copy is not taken for an edit of one that had a blank end.
 */
import { readSourceMemory, writeSourceMemory } from "@attestry/agent";
import { looseObject, v } from "@attestry/core/internal/schema";

export interface IncompleteFiles {
  /** Whether the last content under that name was cut short, even if it was removed since. */
  has(name: string): boolean;
  note(name: string, isCut: boolean): void;
}

const maxNames = 1000;
const memorySchema = looseObject({ incomplete: v.array(v.string()) });

export function openIncompleteFiles(memoryPath: string): IncompleteFiles {
  const names = new Set(readSourceMemory(memoryPath, memorySchema)?.incomplete);
  return {
    has: (name) => names.has(name),
    note(name, isCut) {
      if (isCut === names.has(name)) return;
      if (isCut) names.add(name);
      else names.delete(name);
      writeSourceMemory(memoryPath, { incomplete: [...names].slice(-maxNames) });
    },
  };
}

export function describeIncomplete(name: string): string {
  return (
    `${name} is cut short or damaged, and is signed as it is. Do not wipe its card: copy the file again. ` +
    "If the original is damaged too, remove the file from the dock once it is stored."
  );
}
