/** A service's folder belongs to its own user. What root puts into it must stay usable for that user. */
import { existsSync, lchownSync, lstatSync, readdirSync, type Stats, statSync } from "node:fs";
import { join, resolve, sep } from "node:path";
import { quoteCommandLine } from "./shell-quote.ts";

export interface Account {
  readonly uid: number;
  readonly gid: number;
}

/** Undefined if the folder is root's or cannot be seen, and on Windows. */
export function findFolderOwner(folder: string): Account | undefined {
  const stats = existsSync(folder) ? statSync(folder) : undefined;
  return stats?.uid ? { uid: stats.uid, gid: stats.gid } : undefined;
}

let preserved: (Account & { readonly prefix: string }) | undefined;

/**
 * From now on, if this process is root's, the files and folders that it creates in `folder` go to the folder's owner.
 * This is for programs that use the library, whose account is not ours to change. A command becomes the owner instead.
 */
export function preserveFolderOwner(folder: string): void {
  const owner = process.getuid?.() === 0 ? findFolderOwner(folder) : undefined;
  preserved = owner && { ...owner, prefix: resolve(folder) + sep };
}

/** Called for each new file and folder. @throws the system's error */
export function chownToFolderOwner(path: string): void {
  if (preserved !== undefined && resolve(path).startsWith(preserved.prefix))
    lchownSync(path, preserved.uid, preserved.gid);
}

/** A folder may hold millions of files. Root's commands always leave some near its top. */
const maxExaminedPaths = 2000;

/**
 * Names a file or folder of root's that the owner of `dataDir` cannot use, and the cure. Undefined if none is found.
 * @param folders where to look; addresses and missing folders are skipped
 */
export function describeRootOwned(dataDir: string, folders: readonly string[] = [dataDir]): string | undefined {
  const owner = findFolderOwner(dataDir);
  if (owner === undefined) return undefined;
  const findings = [...new Set(folders)].flatMap((folder) => {
    const path = findRootOwned(folder, owner);
    return path === undefined ? [] : [{ folder, path }];
  });
  if (findings[0] === undefined) return undefined;
  const remedy = ["chown", "-R", "--from=root", `${owner.uid}:${owner.gid}`, ...findings.map(({ folder }) => folder)];
  return `${findings[0].path} belongs to root, so the service cannot use it. Run as root: ${quoteCommandLine(remedy)}`;
}

function findRootOwned(folder: string, owner: Account): string | undefined {
  const paths = [join(folder, ".") + sep]; // with the slash, a link to the folder is followed
  for (const path of paths) {
    try {
      const stats = lstatSync(path);
      if (stats.uid === 0 && !isOpenTo(owner, stats)) return resolve(path);
      if (!stats.isDirectory() || paths.length >= maxExaminedPaths) continue;
      const names = readdirSync(path).filter((name) => name !== "lost+found");
      paths.push(...names.slice(0, maxExaminedPaths).map((name) => join(path, name)));
    } catch {
      // harmless: probe; this only explains the errors that others report
    }
  }
  return undefined;
}

/** A file must be readable, since it is replaced and not changed. A folder must be writable too. */
function isOpenTo({ gid }: Account, stats: Stats): boolean {
  const neededBits = stats.isDirectory() ? 0o7 : 0o4;
  return ((stats.gid === gid ? stats.mode >> 3 : stats.mode) & neededBits) === neededBits;
}
