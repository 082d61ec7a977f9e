/**
 * A temporary folder in memory. Most tests start a notary or a recorder, which syncs every write, and syncing to a disk
 * costs a tenth of their processor time. Tests simulate power cuts, so they need no real disk.
 */
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statfsSync } from "node:fs";
import { join } from "node:path";

const memoryDisk = "/dev/shm";
const minFreeBytes = 8 * 1024 ** 3;

function isMemoryDiskUsable(): boolean {
  const { bavail, bsize } = statfsSync(memoryDisk);
  const allowsPrograms = !/ \/dev\/shm .*noexec/.test(readFileSync("/proc/mounts", "utf8"));
  return allowsPrograms && bavail * bsize > minFreeBytes;
}

function removeFolder(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // harmless: clean-up; the folder is another user's, or a test is still writing and the next run will remove it
  }
}

/** A runner that is killed leaves its folder behind, which would take up memory until the machine restarts. */
function removeFoldersOfDeadRunners(): void {
  for (const name of readdirSync(memoryDisk)) {
    const pid = /^attestry\.(\d+)\.\w{6}$/.exec(name)?.[1];
    if (pid !== undefined && !existsSync(`/proc/${pid}`)) removeFolder(join(memoryDisk, name));
  }
}

/**
 * Returns the variables that make tests use the folder, which is removed at exit. Returns none if the user has set
 * `TMPDIR`, or if the folder cannot be in memory.
 */
export function createMemoryFolder(): NodeJS.ProcessEnv {
  if (process.platform !== "linux" || process.env["TMPDIR"]) return {};

  try {
    removeFoldersOfDeadRunners();
    if (!isMemoryDiskUsable()) return {};

    const folder = mkdtempSync(join(memoryDisk, `attestry.${process.pid}.`)); // short: a socket's path is limited
    process.once("exit", () => removeFolder(folder));
    chmodSync(folder, 0o1777); // PostgreSQL runs as another user
    return { TMPDIR: folder };
  } catch {
    return {}; // harmless: probe; the memory disk is missing, or this user may not write there
  }
}
