/** Says that a backup or a database has entries that a restored copy lacks, and how to get them. */
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { NewerCopy } from "@attestry/server/backup";
import { loadFolderSettings } from "../settings/folder-settings.ts";
import { findBackupPlan, formatEntryCount } from "./backup-options.ts";
import { formatRestoreCommand } from "./printed-commands.ts";

const databaseAdvice = "run the same restore into a new folder, and add --database with the database's URL.";

/** @param data the copy's folder */
export async function describeNewerCopy(copy: NewerCopy, data: string, passphraseFile?: string): Promise<string[]> {
  const name = copy.kind === "backup" ? `The backup in ${copy.location}` : "The server's database";
  const advice = copy.kind === "backup" ? await adviseRestore(copy.location, data, passphraseFile) : databaseAdvice;
  if ("problem" in copy)
    return [`? ${name} may be newer, but could not be compared. ${copy.problem}`, `  If it has survived, ${advice}`];
  return [
    `✗ ${name} has at least ${formatEntryCount(copy.missingEntries)} that this copy lacks, until ${copy.time}.`,
    `  To get them, ${advice}`,
  ];
}

async function adviseRestore(location: string, data: string, passphraseFile: string | undefined): Promise<string> {
  const plan = await findBackupPlan(data).catch(fallbackIf(hasCode("USAGE"), undefined));
  const knownFile = passphraseFile ?? (await loadFolderSettings(data))?.readValue("passphraseFile")?.toString();
  return `restore it instead: ${formatRestoreCommand({ ...plan, location }, `${data}-newer`, knownFile)}`;
}
