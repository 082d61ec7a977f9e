/**
 * Reserves disk space for starting on a full disk: SQLite needs some space to open a database, even to read it. Each
 * such start frees only one portion of the file `reserve`, since whatever filled the disk would soon use up all that is
 * freed.
 */
import { randomBytes } from "node:crypto";
import { statSync } from "node:fs";
import { appendFile, statfs, truncate } from "node:fs/promises";
import { join } from "node:path";

/** The bytes freed at one start. Opening a database needs 32 KiB, and there are several. */
const portionBytes = 384 * 1024;
const fullReserveBytes = 5 * portionBytes;

/** Frees a portion if the disk is full, and refills the reserve if there is room. Never rejects. */
export async function adjustDiskReserve(folder: string): Promise<void> {
  const path = join(folder, "reserve");
  try {
    const { bavail, bsize } = await statfs(folder);
    const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
    if (bavail * bsize < portionBytes) return await truncate(path, Math.max(0, size - portionBytes));
    // Random bytes, since a compressing file system would reserve no space for zeros.
    if (size < fullReserveBytes && bavail * bsize > 2 * fullReserveBytes)
      await appendFile(path, randomBytes(fullReserveBytes - size), { mode: 0o600 });
  } catch {
    // harmless: reported; if the folder cannot be used, opening the log reports that.
  }
}
