/** The message for a failure of the notary's own backup, with the cure if files belong to root. */
import { describeRootOwned } from "@attestry/files/internal/owner";
import type { BackupOptions } from "./backup-options.ts";

export function describeFailure({ message }: Error, { data, location, keysLocation, scratch }: BackupOptions): string {
  const folders = [data, location, keysLocation, scratch].flatMap((folder) => folder ?? []);
  const isDenied = /permission|EACCES|unable to open|cannot be opened|read-?only/i.test(message);
  return [message, isDenied && describeRootOwned(data, folders)].filter(Boolean).join(" ");
}
