/**
 * A temporary folder in memory. Most tests start a notary or a recorder, which syncs every write, and syncing to a disk
 * costs a tenth of their processor time. Tests simulate power cuts, so they need no real disk.
 */
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, statfsSync } from "node:fs";
import { join } from "node:path";

const memoryDisk = "/dev/shm";
const minFreeBytes = 8 * 1024 ** 3;

function isMemoryDiskUsable(): boolean {
  if (process.platform !== "linux" || !existsSync(memoryDisk)) return false;
  const { bavail, bsize } = statfsSync(memoryDisk);
  const allowsPrograms = !/ \/dev\/shm .*noexec/.test(readFileSync("/proc/mounts", "utf8"));
  return allowsPrograms && bavail * bsize > minFreeBytes;
}

/** Returns the variables that make tests use the folder, or none if there is no room. It is removed at exit. */
export function createMemoryFolder(): NodeJS.ProcessEnv {
  if (!isMemoryDiskUsable()) return {};

  const folder = mkdtempSync(join(memoryDisk, "t.")); // a short name, since the path of a socket is limited
  chmodSync(folder, 0o1777); // PostgreSQL runs as another user
  process.once("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  return { TMPDIR: folder };
}
