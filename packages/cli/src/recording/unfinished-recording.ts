/** Recordings that have not ended, and so have no proof yet. */
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";

/**
 * The note for a file without a proof that may be an unfinished recording. Undefined unless the spool beside it shows
 * that its recorder is running, or was interrupted.
 */
export function describeUnfinishedRecording(path: string): string | undefined {
  const file = basename(path);
  // A recording's file name begins with its recorder's name. The folder is not listed: it may be large or unreadable.
  const names = [...file.matchAll(/-/g)].map(({ index }) => file.slice(0, index));
  // A spool's WAL file exists while a recorder runs, and after an interruption.
  if (!names.some((name) => name !== "" && existsSync(join(dirname(path), `.${name}.spool-wal`)))) return undefined;
  return `It seems that ${file} is still being recorded, or was interrupted. Its proof is written when the recording ends, or when attestry record is started again.`;
}
