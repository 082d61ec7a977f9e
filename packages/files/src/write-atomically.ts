/**
 * Atomic writes: the content goes into a temporary file beside the target, which then takes the target's name. Readers
 * see the old content or the new, never a part.
 */
import { randomBytes } from "node:crypto";
import { closeSync, fsyncSync, linkSync, openSync, unlinkSync, writeFileSync } from "node:fs";
import { type FileHandle, open, unlink, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { makeFolder, syncFolder, syncFolderSync } from "./durable-folder.ts";
import { renameFile, renameFileSync, retryWhileInUse, retryWhileInUseSync } from "./file-in-use.ts";
import { secureNewPath } from "./private-files.ts";

type Content = string | Uint8Array;

export interface AtomicOptions {
  /**
   * The file's permissions, as for `fs.open`. Default 0o666. On Windows, a mode that admits only the owner sets an
   * access list.
   */
  readonly mode?: number | undefined;
  /** Missing folders are created with this mode. Without it, a missing folder is an error. */
  readonly folderMode?: number;
  /**
   * What is flushed to disk before the call returns. With `content`, a power cut leaves the old file or the new; with
   * `content-and-name`, the new one. Default: nothing, so a power cut may leave an empty file.
   */
  readonly sync?: "content" | "content-and-name" | undefined;
  /** An existing file is not replaced: the write fails with EEXIST. */
  readonly exclusive?: boolean;
  /**
   * The caller ensures that only one write to this path runs at a time. All of them then use the same temporary name,
   * so each removes what a crash left behind.
   */
  readonly soleWriter?: boolean;
}

/**
 * @param content may arrive in pieces; if that throws, nothing is written
 * @throws the system's error, or one thrown by `content`. The file is then unchanged, unless only the final sync of the
 *   folder failed.
 */
export async function writeAtomically(
  path: string,
  content: Content | AsyncIterable<Content>,
  options: AtomicOptions = {},
): Promise<void> {
  const tempPath = temporaryPath(path, options);
  const removeTemporary = (): Promise<void> => retryWhileInUse(tempPath, () => unlink(tempPath)).catch(() => {}); // harmless: clean-up
  const create = (): Promise<FileHandle> => open(tempPath, "wx", options.mode);
  if (options.soleWriter) await removeTemporary();
  try {
    {
      await using file = await create().catch((error: unknown) => {
        makeMissingFolder(path, error, options);
        return create();
      });
      secureNewPath(tempPath, options.mode);
      await writeFile(file, content);
      if (options.sync) await file.sync();
    }
    if (options.exclusive) linkExclusively(tempPath, path);
    else await renameFile(tempPath, path);
  } catch (error) {
    await removeTemporary();
    throw error;
  }
  if (options.exclusive) await removeTemporary();
  if (options.sync === "content-and-name") await syncFolder(dirname(path));
}

/** The synchronous form of `writeAtomically`. @param content may be a function that writes the pieces one by one */
export function writeAtomicallySync(
  path: string,
  content: Content | ((write: (piece: Content) => void) => void),
  options: AtomicOptions = {},
): void {
  const tempPath = temporaryPath(path, options);
  if (options.soleWriter) removeSync(tempPath);
  try {
    const descriptor = createSync(tempPath, options);
    try {
      secureNewPath(tempPath, options.mode);
      if (typeof content === "function") content((piece) => writeFileSync(descriptor, piece));
      else writeFileSync(descriptor, content);
      if (options.sync) fsyncSync(descriptor);
    } finally {
      closeSync(descriptor);
    }
    (options.exclusive ? linkExclusively : renameFileSync)(tempPath, path);
  } catch (error) {
    removeSync(tempPath);
    throw error;
  }
  if (options.exclusive) removeSync(tempPath);
  if (options.sync === "content-and-name") syncFolderSync(dirname(path));
}

/** The errors of systems without hard links: Gramine's enclaves, FAT and exFAT cards, some network shares. */
const noHardLinkCodes = ["ENOSYS", "EPERM", "ENOTSUP"];

/**
 * Unlike rename, link never replaces a file. Without links, an empty file claims the name first; a crash at that moment
 * leaves it empty.
 */
function linkExclusively(tempPath: string, path: string): void {
  try {
    retryWhileInUseSync(path, () => linkSync(tempPath, path), ["EBUSY"]);
  } catch (error) {
    if (!noHardLinkCodes.includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    closeSync(openSync(path, "wx", 0o600));
    try {
      renameFileSync(tempPath, path);
    } catch (cause) {
      removeSync(path);
      throw cause;
    }
  }
}

/**
 * The part of temporary names that is unique to this thread. It is random, since process ids repeat among containers
 * and are shared by threads.
 */
const writerId = randomBytes(6).toString("hex");
let serial = 0;

/** Temporary files are named `.attestry-*.tmp`, a pattern that is skipped when searching for files to notarize. */
function temporaryPath(path: string, { soleWriter }: AtomicOptions): string {
  return join(dirname(path), `.attestry-${soleWriter ? basename(path) : `${writerId}-${serial++}`}.tmp`);
}

function createSync(path: string, options: AtomicOptions): number {
  try {
    return openSync(path, "wx", options.mode);
  } catch (error) {
    makeMissingFolder(path, error, options);
    return openSync(path, "wx", options.mode);
  }
}

/**
 * Creates the file's folder after opening the file has failed. Not checking first saves a system call per file.
 * @throws `error`, unless it reports a missing folder and `folderMode` is set
 */
function makeMissingFolder(path: string, error: unknown, { folderMode }: AtomicOptions): void {
  if (folderMode === undefined || (error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
  makeFolder(dirname(path), folderMode);
}

function removeSync(path: string): void {
  try {
    retryWhileInUseSync(path, () => unlinkSync(path));
  } catch {
    // harmless: clean-up
    // The temporary file may never have been created, and a failure here must not hide the write's own error.
  }
}
