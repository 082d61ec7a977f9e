/** Writes files atomically, with errors that name the file, and keeps copies of earlier ones. */

import { constants, copyFileSync, statSync } from "node:fs";
import { writeAtomicallySync } from "@attestry/files";
import { fileError } from "../errors.ts";

/**
 * Writes a file, replacing one of that name, and creates its folders.
 * @param options `durable`: synced to the disk when it returns; `mode` as for open
 * @throws UNAVAILABLE_STORAGE when the disk is full, USAGE_FILE otherwise; then the existing file is unchanged
 */
export function writeFileWhole(
  path: string,
  data: Uint8Array | readonly Uint8Array[],
  options: { durable?: boolean; mode?: number } = {},
): void {
  try {
    writeAtomicallySync(path, data instanceof Uint8Array ? data : (write) => data.forEach(write), {
      mode: options.mode,
      folderMode: 0o777,
      sync: options.durable ? "content" : undefined,
    });
  } catch (error) {
    throw fileError(error, path, "written");
  }
}

/**
 * Copies an existing file to the first free of `path.1`, `path.2`, …; returns that name, or undefined when the file
 * does not exist or is empty.
 * @throws as `writeFileWhole`
 */
export function saveCopy(path: string): string | undefined {
  if (!((statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0)) return undefined;
  for (let number = 1; ; number++) {
    const copy = `${path}.${number}`;
    try {
      copyFileSync(path, copy, constants.COPYFILE_EXCL);
      return copy;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw fileError(error, copy, "written");
    }
  }
}
