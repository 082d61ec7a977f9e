/** The log file of a Windows service, which has no journal to write to. */
import { appendFileSync, renameSync, statSync } from "node:fs";

/** Past `limit` bytes the file becomes FILE.1, in place of the one before. Never throws: the server must go on. */
export function appendToLog(path: string, text: string | Uint8Array, limit = 10_000_000): void {
  try {
    appendFileSync(path, text);
    if (statSync(path).size > limit) renameSync(path, `${path}.1`);
  } catch {
    // harmless: optional; the disk is full, or somebody has the file open, and the next line tries again
  }
}
