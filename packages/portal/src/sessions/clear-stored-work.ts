/** Deletes what staff's work has left in the browser's databases: attached files, and the names of dropped ones. */
import { clearDraftFiles } from "../drafts/draft-files.ts";
import { openDatabase } from "../pages/notarize/device-database.ts";
import { createJournal, isUnfinished } from "../pages/notarize/journal.ts";

async function clearJournal(): Promise<void> {
  const journal = createJournal(await openDatabase());
  await journal.delete((await journal.read()).map(({ id }) => id));
}

/** Whether `clearStoredWork` would delete a file, of any tab or visit, that is yet to be certified or stored. */
export async function hasUnfinishedWork(): Promise<boolean> {
  try {
    return (await createJournal(await openDatabase()).read()).some(isUnfinished);
  } catch {
    return false; // harmless: probe; a journal that cannot be read is not deleted either
  }
}

export async function clearStoredWork(): Promise<void> {
  await Promise.allSettled([clearDraftFiles(), clearJournal()]); // harmless: clean-up; a browser may have no storage
}
