/** Which of a backup's earlier files a snapshot reads again, to find and replace those that have decayed. */
import { crc32 } from "node:zlib";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { BackupRepository } from "./repository.ts";

export interface RereadOptions {
  /** Rereads all files that earlier backups wrote, and replaces damaged ones. */
  readonly reread?: boolean | undefined;
  /** Seconds between scheduled snapshots. Each of them rereads a part of the files that are in a folder. */
  readonly intervalSeconds?: number | undefined;
}

const weekSeconds = 7 * secondsPerDay;

/** Each file has its turn once a week, or in every seventh snapshot if those are rarer than daily. */
export function chooseRereadFiles(
  repository: Pick<BackupRepository, "hasChecksum">,
  { reread = false, intervalSeconds }: RereadOptions,
  snapshotNumber: number,
): (name: string) => boolean {
  if (reread || intervalSeconds === undefined) return () => reread;
  const partCount = Math.max(7, Math.floor(weekSeconds / intervalSeconds));
  return (name) => !repository.hasChecksum(name) && crc32(name) % partCount === snapshotNumber % partCount;
}
