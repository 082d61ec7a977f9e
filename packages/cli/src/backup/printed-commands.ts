/** Completes the commands that reports suggest, so that each runs as printed. */
import type { BackupLocation } from "@attestry/server/backup";
import { quotePath } from "../terminal/output.ts";

/** Options with a leading space, such as ` --data /var/lib/attestry`. Those without a value are left out. */
export function formatOptions(valueByFlag: Readonly<Record<string, string | undefined>>): string {
  return Object.entries(valueByFlag)
    .map(([flag, value]) => (value === undefined ? "" : ` ${flag} ${quotePath(value)}`))
    .join("");
}

export function formatRestoreCommand(
  { location, keysLocation, bucket }: BackupLocation,
  data: string,
  passphraseFile: string | undefined,
): string {
  return `attestry restore${formatOptions({
    "--from": location,
    "--keys": keysLocation,
    "--endpoint": bucket?.endpoint,
    "--region": bucket?.region,
    "--credentials-file": bucket?.credentialsFile,
    "--data": data,
    "--passphrase-file": passphraseFile,
  })}`;
}

/** The commands that act on a data folder, with the options that our messages give them. */
const folderCommandPattern =
  /attestry (?:reopen|backup|audit|repair|status|doctor|restore --(?:trial|copied))(?: --confirm \w+| --[a-z-]+)*(?![\w-]| [A-Z/])/g;

/** The server's messages cannot know how the user has named the server. @param options as from `formatOptions` */
export function addFolderOptions(text: string, options: string): string {
  return text.replace(folderCommandPattern, (command) => (command.includes("--data") ? command : command + options));
}
