/** The files that one snapshot or increment leaves out, since they are not the notary's and cannot be read. */
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { describeSystemError } from "@attestry/platform/internal/system";
import { listBackupFiles } from "./backup-files.ts";
import type { SkippedFile } from "./omissions.ts";
import { isOwnFile } from "./own-files.ts";

export interface SkipList {
  /** As `listBackupFiles`, without the skipped ones. @throws as `skip` */
  listPaths(): string[];
  /** @throws for one of the notary's own files, and for an error that is not the file's, such as a full disk */
  skip(path: string, error: unknown): void;
  /** Skips the file if reading it fails. @throws as `skip` */
  tryRead<T>(path: string, read: () => T): T | undefined;
  listSkipped(): SkippedFile[];
}

export function createSkipList(data: string): SkipList {
  const reasons = new Map<string, string>();
  function skip(path: string, error: unknown): void {
    if (reasons.has(path)) return;
    const reason = describeReadError(isAttestryError(error) ? error.cause : error);
    if (reason === undefined) throw error;
    if (isOwnFile(data, path)) {
      const message = `The notary's file ${join(data, path)} cannot be read: ${reason}. Nothing is backed up without it.`;
      throw isAttestryError(error) ? error : new AttestryError("UNAVAILABLE_STORAGE", message, { cause: error });
    }
    reasons.set(path, reason);
  }
  return {
    skip,
    listPaths: () => listBackupFiles(data, skip).filter((path) => !reasons.has(path)),
    listSkipped: () => [...reasons].sort().map(([path, reason]) => ({ path, reason })),
    tryRead(path, read) {
      try {
        return read();
      } catch (error) {
        skip(path, error);
        return undefined;
      }
    },
  };
}

const sqliteFullCode = 13;

/** Undefined for a file that has gone, for a full disk, and for errors of neither the system nor SQLite. */
function describeReadError(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const { code = "", syscall, errcode } = error as NodeJS.ErrnoException & { readonly errcode?: number };
  if (code === "ELOOP") return "its link leads in a circle";
  if (errcode !== undefined) return errcode === sqliteFullCode ? undefined : error.message;
  return syscall === undefined || ["ENOENT", "ENOSPC", "EDQUOT"].includes(code)
    ? undefined
    : describeSystemError(error);
}
