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
  /** Ends the alarms of the files that have left the dock. */
  noteScan(filesInDock: ReadonlyMap<string, unknown>): void;
  listAlarms(): string[];
}

const maxNames = 1000;
const memorySchema = looseObject({ incomplete: v.array(v.tuple([v.string(), v.boolean()])) });

export function openIncompleteFiles(memoryPath: string): IncompleteFiles {
  const isInDockByName = new Map(readSourceMemory(memoryPath, memorySchema)?.incomplete);
  const listInDock = (): string[] => [...isInDockByName].filter(([, isInDock]) => isInDock).map(([name]) => name);
  const save = (): void => writeSourceMemory(memoryPath, { incomplete: [...isInDockByName].slice(-maxNames) });

  return {
    has: (name) => isInDockByName.has(name),
    note(name, isCut) {
      const wasCut = isInDockByName.delete(name);
      if (isCut) isInDockByName.set(name, true);
      if (isCut || wasCut) save();
    },
    noteScan(filesInDock) {
      const removedNames = listInDock().filter((name) => !filesInDock.has(name));
      for (const name of removedNames) isInDockByName.set(name, false);
      if (removedNames.length > 0) save();
    },
    listAlarms: () => listInDock().map(describeIncomplete),
  };
}

export function describeIncomplete(name: string): string {
  return (
    `${name} is cut short or damaged, and is signed as it is. Do not wipe its card: copy the file again. ` +
    "If the original is damaged too, remove the file from the dock once it is stored."
  );
}
