/** Tells Windows' shares from its local disks. A file server does not know this machine's local accounts. */
import { existsSync, realpathSync } from "node:fs";
import { dirname, resolve } from "node:path";

/**
 * Whether a path leads to a share, also by a drive letter or a link. Its end need not exist. False on other systems.
 * @throws the system's error
 */
export function isOnWindowsShare(path: string): boolean {
  if (process.platform !== "win32") return false;
  const fullPath = resolve(path);
  if (isUncPath(fullPath)) return true;
  if (existsSync(fullPath)) return isUncPath(realpathSync.native(fullPath));
  return dirname(fullPath) !== fullPath && isOnWindowsShare(dirname(fullPath));
}

/** `\\?\C:\` and `\\.\C:\` are local ("File path formats on Windows systems"). */
const isUncPath = (path: string): boolean => /^\\\\(?![?.]\\(?!UNC\\))/i.test(path);
