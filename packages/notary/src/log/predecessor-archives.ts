/** The folder `predecessors/`, which keeps what is left of each log that this one has succeeded (docs/format/backup.md). */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { v } from "@attestry/core/internal/schema";
import { parseStoredJson } from "@attestry/platform/internal/system";

export const announcementName = "succession.json";

const announcementSchema = v.object({ successor: v.string(), predecessor: v.string() });

/** @param number 1 for the first predecessor */
export function archivePathOf(data: string, number: number): string {
  return join(data, "predecessors", String(number));
}

/** In ascending order. */
export function listArchiveNumbers(data: string): number[] {
  const folder = join(data, "predecessors");
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => /^\d+$/.test(name)) : [];
  return names.map(Number).sort((a, b) => a - b);
}

/** The origins that this folder's log has had before its present one, the oldest first. @throws USAGE_FILE */
export function listEarlierOrigins(data: string): string[] {
  return listArchiveNumbers(data)
    .map((number) => join(archivePathOf(data, number), announcementName))
    .filter((path) => existsSync(path)) // the audit reports a missing one
    .map((path) => parseStoredJson(readFileSync(path, "utf8"), announcementSchema, path).predecessor);
}

/** The name that the log had before any successor, which all copies of one notary share. @throws USAGE_FILE */
export function firstOriginOf(data: string, origin: string): string {
  return listEarlierOrigins(data)[0] ?? origin;
}

/**
 * The origins of the logs whose backups this log may continue. These are its predecessors, and any other successor of a
 * predecessor whose snapshots were passed over when an older snapshot was restored.
 */
export function listReplacedOrigins(data: string): string[] {
  const passedOver = listArchiveNumbers(data)
    .map((number) => join(archivePathOf(data, number), "missing.checkpoint"))
    .filter((path) => existsSync(path))
    .flatMap((path) => readFileSync(path, "utf8").split("\n", 1));
  return [...listEarlierOrigins(data), ...passedOver];
}
