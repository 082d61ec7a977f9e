/** What a source remembers from one run to the next, in a small JSON file. Recording goes on without that file. */
import { readFileSync } from "node:fs";
import { tryParseJson, type v } from "@attestry/core/internal/schema";
import { writeAtomicallySync } from "@attestry/files";

/** Undefined if there is no path, or if the file is missing, unreadable or damaged. */
export function readSourceMemory<T>(path: string | undefined, schema: v.GenericSchema<unknown, T>): T | undefined {
  if (path === undefined) return undefined;
  try {
    return tryParseJson(readFileSync(path, "utf8"), schema);
  } catch {
    return undefined; // harmless: cache
  }
}

export function writeSourceMemory(path: string | undefined, value: object): void {
  if (path === undefined) return;
  try {
    writeAtomicallySync(path, `${JSON.stringify(value)}\n`, { folderMode: 0o700 });
  } catch {
    // harmless: cache
    // A full disk is reported by itself.
  }
}
