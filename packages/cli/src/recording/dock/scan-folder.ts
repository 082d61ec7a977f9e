/** Lists a watched folder with its subfolders: the files to sign, and those to skip. */
import type { Dirent } from "node:fs";
import { readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { isProofFileName, whyLitter } from "@attestry/core";
import { isMissing } from "@attestry/core/internal/fallback";
import { type FileState, findFileState } from "@attestry/files/internal/state";

export interface WatchedFile extends Pick<FileState, "size" | "stamp"> {
  readonly path: string;
  /** The file's path relative to the watched folder, with forward slashes. */
  readonly name: string;
}

export interface FolderScan {
  /** Sorted by name, so that a video and its sidecar files follow one another. */
  readonly files: readonly WatchedFile[];
  /** For the name of each skipped file, the reason why it is not signed. */
  readonly skippedFiles: ReadonlyMap<string, string>;
  /** The skipped files and folders that could not be read, and so may be recordings. */
  readonly unreadableNames: readonly string[];
}

/** The temporary names that browsers, file managers and transfer programs give to an incomplete file. */
const temporaryNamePattern = /\.(part|partial|filepart|crdownload|tmp)$/i;

/**
 * @param proofsFolder the folder of the proofs, which may be inside the watched folder
 * @throws when the folder itself cannot be listed
 */
export async function scanFolder(folder: string, proofsFolder: string): Promise<FolderScan> {
  const files: WatchedFile[] = [];
  const skippedFiles = new Map<string, string>();
  const unreadableNames: string[] = [];

  function skipUnreadable(name: string, reason: string, error: unknown): void {
    skippedFiles.set(name, reason);
    // Only root may list a volume's lost+found.
    if (!isMissing(error) && basename(name) !== "lost+found") unreadableNames.push(name);
  }

  async function visit(entry: Dirent, name: string): Promise<void> {
    const path = join(folder, name);
    const isOwnFile = isProofFileName(entry.name) || (entry.parentPath === proofsFolder && entry.name.startsWith("."));
    if (isOwnFile || path === proofsFolder) return;
    // System files are skipped. `verify` skips them too, so it would report a signed one as missing.
    const skipReason = whyLitter(entry.name, entry.isDirectory());
    if (entry.name.startsWith(".")) skippedFiles.set(name, "it is hidden");
    else if (skipReason !== undefined) skippedFiles.set(name, skipReason);
    else if (entry.isDirectory())
      await visitFolder(`${name}/`).catch((error: unknown) => skipUnreadable(name, "it cannot be listed", error));
    else if (!entry.isFile()) skippedFiles.set(name, "it is a link or a device");
    else if (temporaryNamePattern.test(name)) skippedFiles.set(name, "its name marks an unfinished copy");
    else {
      try {
        const state = findFileState(path);
        if (state?.size === 0) skippedFiles.set(name, "it is empty");
        else if (state !== undefined) files.push({ path, name, size: state.size, stamp: state.stamp });
      } catch (error) {
        skipUnreadable(name, "it cannot be read", error);
      }
    }
  }

  async function visitFolder(prefix: string): Promise<void> {
    const entries = await readdir(join(folder, prefix, "."), { withFileTypes: true });
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) await visit(entry, prefix + entry.name);
  }

  await visitFolder("");
  return { files, skippedFiles, unreadableNames };
}
