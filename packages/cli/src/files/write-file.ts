/** Writes files atomically, with errors that name the file, and keeps copies of earlier ones. */

import { constants, copyFileSync, existsSync, lstatSync, realpathSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { writeAtomicallySync } from "@attestry/files";
import { fileError, withFileErrors } from "../file-errors.ts";

/**
 * Writes a file, replacing one of that name, and creates its folders.
 * @param options `durable`: synced to the disk when it returns; `mode` as for open; `exclusive`: fail if the file exists
 * @throws UNAVAILABLE_STORAGE when the disk is full, USAGE_FILE otherwise; then the existing file is unchanged
 */
export function writeFileAtomic(
  path: string,
  data: Uint8Array | readonly Uint8Array[],
  options: { durable?: boolean; mode?: number; exclusive?: boolean } = {},
): void {
  try {
    writeAtomicallySync(path, data instanceof Uint8Array ? data : (write) => data.forEach(write), {
      mode: options.mode,
      exclusive: options.exclusive ?? false,
      folderMode: 0o777,
      sync: options.durable ? "content" : undefined,
    });
  } catch (error) {
    throw fileError(error, path, "written");
  }
}

/**
 * Writes a file and `path.proof`. Neither is replaced until both are written in full, because an earlier file would
 * verify as altered beside the new proof.
 * @throws as `writeFileAtomic`
 */
export function writeWithProof(path: string, data: Uint8Array, proof: Uint8Array): void {
  const writeBoth = (write: (chunk: Uint8Array) => void): void => {
    write(data); // into a temporary file, which gets its name after the proof
    writeFileAtomic(`${path}.proof`, proof);
  };
  withFileErrors(path, "written", () => writeAtomicallySync(path, writeBoth, { folderMode: 0o777 }));
}

/**
 * Copies an existing file to the first free of `path.1`, `path.2`, …; returns that name, or undefined when the file
 * does not exist or is empty.
 * @throws as `writeFileAtomic`
 */
export function saveCopy(path: string): string | undefined {
  for (let copyPath = nextCopyPath(path); copyPath !== undefined; copyPath = nextCopyPath(path)) {
    try {
      copyFileSync(path, copyPath, constants.COPYFILE_EXCL);
      return copyPath;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw fileError(error, copyPath, "written");
    }
  }
  return undefined;
}

/** The name that `saveCopy` would give its copy now; nothing is written. @throws as `writeFileAtomic` */
export function nextCopyPath(path: string): string | undefined {
  if (!((statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0)) return undefined;
  let number = 1;
  try {
    while (lstatSync(`${path}.${number}`, { throwIfNoEntry: false }) !== undefined) number++;
  } catch (error) {
    throw fileError(error, `${path}.${number}`, "written");
  }
  return `${path}.${number}`;
}

/** An identifier that is equal for all paths and links to the same file. Undefined when there is no such file. */
export function fileIdentity(path: string): string | undefined {
  // Try the resolved path too: "new/../deed.pdf" does not exist while the folder "new" is missing, but a write would
  // create that folder and then replace deed.pdf.
  const name = [path, resolve(path)].find((candidate) => existsSync(candidate));
  if (name === undefined) return undefined;
  const { dev, ino } = statSync(name, { bigint: true });
  return ino === 0n ? realpathSync.native(name) : `${dev}:${ino}`; // some network drives do not number their files
}
