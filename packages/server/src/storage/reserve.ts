/**
 * Disk space for the next start. SQLite needs some to open a database, even to read it, and gives that back when the
 * notary stops. The file `reserve` holds it meanwhile, so that the notary starts and serves on a full disk.
 */
import { randomBytes } from "node:crypto";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";

/** Each database needs 32 KiB. */
const reserveBytes = 512 * 1024;

/** Frees the space. Returns the function that takes it again, or as much as there is. Neither rejects. */
export async function releaseReserve(folder: string): Promise<() => Promise<void>> {
  const path = join(folder, "reserve");
  await rm(path, { force: true }).catch(() => {});
  // Random, since a file system may compress.
  return () => writeFile(path, randomBytes(reserveBytes), { mode: 0o600 }).catch(() => {});
}
