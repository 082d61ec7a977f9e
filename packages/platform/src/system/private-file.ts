/** Files that nobody else may read: written atomically, and refused when others could have read or changed them. */

import { readFile } from "node:fs/promises";
import { AttestryError, decodeLossyText } from "@attestry/core/signing";
import { checkPrivate, writeAtomically } from "@attestry/files";
import { describeSystemError } from "./system-reason.ts";

const privateFileOptions = { mode: 0o600, sync: "content-and-name" } as const;

/**
 * Writes a new file, mode 0600. When it resolves, the file is durable; when it rejects, the file does not exist.
 * @throws CONFLICT_EXISTS, UNAVAILABLE_STORAGE (disk full), USAGE_FILE
 */
export async function writePrivateFile(path: string, content: string | Uint8Array): Promise<void> {
  try {
    await writeAtomically(path, content, { ...privateFileOptions, folderMode: 0o700, exclusive: true });
  } catch (error) {
    throw toFileError(error, path, "written");
  }
}

/**
 * Replaces a file atomically, mode 0600. When it resolves, the new content is durable.
 * @throws UNAVAILABLE_STORAGE (disk full), USAGE_FILE
 */
export async function replacePrivateFile(path: string, content: string | Uint8Array): Promise<void> {
  try {
    await writeAtomically(path, content, privateFileOptions);
  } catch (error) {
    throw toFileError(error, path, "written");
  }
}

/**
 * Reads a file that only its owner can read.
 * @throws NOT_FOUND, USAGE_FILE when it cannot be read or when others can read or change it
 */
export async function readPrivateFile(path: string): Promise<string> {
  return (await readPrivateBytes(path)).toString("utf8");
}

/** The secret in a file, without the line break that an editor adds. @throws as `readPrivateFile` */
export async function readSecretFile(path: string): Promise<string> {
  return decodeLossyText(await readPrivateBytes(path)).trim();
}

async function readPrivateBytes(path: string): Promise<Buffer> {
  try {
    checkPrivate(path);
    return await readFile(path);
  } catch (error) {
    throw toFileError(error, path, "read");
  }
}

/** The error for a file that could not be "read" or "written". */
export function toFileError(error: unknown, path: string, action: string): AttestryError {
  if (error instanceof AttestryError) return error;
  const code = (error as NodeJS.ErrnoException).code;
  if (code === "ENOENT") return new AttestryError("NOT_FOUND", `${path} does not exist.`, { cause: error });
  if (code === "EEXIST") return new AttestryError("CONFLICT_EXISTS", `${path} exists already.`, { cause: error });
  if (code === "ENOSPC" || code === "EDQUOT" || code === "EROFS") {
    return new AttestryError("UNAVAILABLE_STORAGE", `${path} could not be ${action}: the disk is full or read-only.`, {
      cause: error,
    });
  }
  return new AttestryError("USAGE_FILE", `${path} could not be ${action}: ${describeSystemError(error)}.`, {
    cause: error,
  });
}
