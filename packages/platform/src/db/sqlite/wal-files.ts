/** The write-ahead files of a data folder (https://sqlite.org/wal.html). */
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";

/** The file's size in bytes; 0 if it does not exist. */
export function fileSizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}

/** The databases of a folder that currently have a write-ahead file, and its size in bytes. */
export function listWriteAheadFiles(folder: string): { readonly database: string; readonly bytes: number }[] {
  const suffix = "-wal";
  const names = readdirSync(folder).filter((name) => name.endsWith(suffix));
  return names.map((name) => ({ database: name.slice(0, -suffix.length), bytes: fileSizeOf(join(folder, name)) }));
}
