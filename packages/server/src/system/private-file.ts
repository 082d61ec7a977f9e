/** Files that nobody else may read: written atomically, and refused when others could have read or changed them. */
import { randomBytes } from "node:crypto";
import { link, open, readFile, rename, stat, unlink } from "node:fs/promises";
import { dirname } from "node:path";
import { AttestryError, decodeSavedText } from "@attestry/core/signing";
import { makeFolder } from "./make-folder.ts";
import { systemReason } from "./system-reason.ts";

/**
 * Writes a new file, mode 0600. When it resolves, the file is durable; when it rejects, the file does not exist.
 * @throws CONFLICT_EXISTS, UNAVAILABLE_STORAGE (disk full), USAGE_FILE
 */
export async function writePrivateFile(path: string, content: string | Uint8Array): Promise<void> {
  const temporary = `${path}.${randomBytes(6).toString("hex")}.tmp`;
  try {
    makeFolder(dirname(path), 0o700);
    await writeDurably(temporary, content);
    await link(temporary, path); // unlike rename, never replaces a file
    await syncFolder(dirname(path));
  } catch (error) {
    throw fileError(error, path, "written");
  } finally {
    await unlink(temporary).catch(() => {});
  }
}

/**
 * Replaces a file atomically, mode 0600. When it resolves, the new content is durable.
 * @throws UNAVAILABLE_STORAGE (disk full), USAGE_FILE
 */
export async function replacePrivateFile(path: string, content: string | Uint8Array): Promise<void> {
  const temporary = `${path}.${randomBytes(6).toString("hex")}.tmp`;
  try {
    await writeDurably(temporary, content);
    await rename(temporary, path);
    await syncFolder(dirname(path));
  } catch (error) {
    await unlink(temporary).catch(() => {});
    throw fileError(error, path, "written");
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
  return decodeSavedText(await readPrivateBytes(path), "replace").trim();
}

async function readPrivateBytes(path: string): Promise<Buffer> {
  try {
    const { mode } = await stat(path);
    if (process.platform !== "win32" && (mode & 0o077) !== 0) {
      throw new AttestryError(
        "USAGE_FILE",
        `Others can read or change ${path}. Restrict it to yourself: chmod 600 ${path}`,
      );
    }
    return await readFile(path);
  } catch (error) {
    throw fileError(error, path, "read");
  }
}

async function writeDurably(path: string, content: string | Uint8Array): Promise<void> {
  const file = await open(path, "wx", 0o600);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
}

export async function syncFolder(path: string): Promise<void> {
  if (process.platform === "win32") return; // folders cannot be opened on this system
  const folder = await open(path, "r");
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

function fileError(error: unknown, path: string, done: string): AttestryError {
  if (error instanceof AttestryError) return error;
  const code = (error as NodeJS.ErrnoException).code;
  if (code === "ENOENT") return new AttestryError("NOT_FOUND", `${path} does not exist.`, { cause: error });
  if (code === "EEXIST") return new AttestryError("CONFLICT_EXISTS", `${path} exists already.`, { cause: error });
  if (code === "ENOSPC" || code === "EDQUOT" || code === "EROFS") {
    return new AttestryError("UNAVAILABLE_STORAGE", `${path} could not be ${done}: the disk is full or read-only.`, {
      cause: error,
    });
  }
  return new AttestryError("USAGE_FILE", `${path} could not be ${done}: ${systemReason(error)}.`, { cause: error });
}
