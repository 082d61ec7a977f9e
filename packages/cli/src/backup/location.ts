/** Shared by `backup` and `restore`: the options for a backup's location, and the display of a snapshot. */
import { AttestryError } from "@attestry/core";
import type { BackupLocation, Snapshot } from "@attestry/server/backup";
import { count } from "../terminal/progress.ts";

/** @throws USAGE for an empty name, as from an unset variable, since it would mean the working folder */
export function backupLocation(location: string, keysLocation: string | undefined): Omit<BackupLocation, "passphrase"> {
  if (location === "" || keysLocation === "")
    throw new AttestryError("USAGE", "The name of the backup's location is empty.");
  return { location, keysLocation, connectionString: process.env["AZURE_STORAGE_CONNECTION_STRING"] || undefined };
}

export function snapshotJson(snapshot: Snapshot): object {
  const { number, time, version, origin, treeSize, rootHash, records, isFinal, problems } = snapshot;
  return { snapshot: number, time, version, origin, treeSize, rootHash, records, final: isFinal, problems };
}

export const entries = (number: number): string => `${count(number)} ${number === 1 ? "entry" : "entries"}`;

export function describeSnapshot({ number, time, origin, treeSize, records, isFinal }: Snapshot): string {
  const stored = `${count(records)} stored ${records === 1 ? "record" : "records"}`;
  return `${isFinal ? "final " : ""}snapshot ${number} of ${origin}, ${time}: ${entries(treeSize)}, ${stored}`;
}
