/** Copies a witness's database for the audit, because a running witness locks the file even against readers. */
import { readFileSync, writeFileSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import { describeSystemError } from "@attestry/platform/internal/system";

/**
 * Bytes of the write-ahead file's header, which SQLite rewrites whenever it resets that file
 * (https://sqlite.org/fileformat.html#walformat).
 */
const walHeaderBytes = 32;

/**
 * Makes a crash-consistent copy. Closing the file releases this process's locks on it, so a witness must not run in the
 * same process.
 * @throws UNAVAILABLE_STORAGE
 */
export function copyDatabase(path: string, target: string): void {
  const readBoth = (): [Buffer, Buffer] => [readOrEmpty(path), readOrEmpty(`${path}-wal`)];
  for (let attempt = 0; attempt < 100; attempt++) {
    const [pages, wal] = readBoth();
    const [pagesAfter, walAfter] = readBoth();
    if (!pages.equals(pagesAfter) || !wal.subarray(0, walHeaderBytes).equals(walAfter.subarray(0, walHeaderBytes)))
      continue;
    writeFileSync(target, pages);
    if (wal.length > 0) writeFileSync(`${target}-wal`, wal);
    return;
  }
  throw new AttestryError("UNAVAILABLE_STORAGE", `${path} changes without a pause. Try again.`);
}

function readOrEmpty(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOENT") return Buffer.alloc(0);
    throw new AttestryError("UNAVAILABLE_STORAGE", `${path} cannot be read: ${describeSystemError(cause)}.`, { cause });
  }
}
