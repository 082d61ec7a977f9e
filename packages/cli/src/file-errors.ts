/** Maps errors of the operating system and the runtime to Attestry's errors, with the file that they concern. */
import { AttestryError, type ErrorCode, isAttestryError } from "@attestry/core/errors";
import { fileChangedCode, notAFileCode } from "./file-error-codes.ts";

const reasonByErrno: Readonly<Record<string, string>> = {
  ENOENT: "the file does not exist",
  ENOTDIR: "a part of the path is not a folder",
  EISDIR: "it is a folder",
  EEXIST: "a file has that name",
  EACCES: "permission denied",
  EPERM: "permission denied",
  EROFS: "the disk is read-only",
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is used up",
  EFBIG: "it is larger than this disk allows",
  EMFILE: "too many files are open",
  ENFILE: "too many files are open",
  ENAMETOOLONG: "the name is too long",
  ELOOP: "the symbolic links form a loop",
  EIO: "the disk reports an error",
  [notAFileCode]: "it is not a file",
};

/**
 * `error` as an AttestryError that names the file: UNAVAILABLE_STORAGE when there is no space, CONFLICT_FILE_CHANGED,
 * otherwise USAGE_FILE.
 */
export function fileError(error: unknown, path: string, action: string): AttestryError {
  if (isAttestryError(error)) return error;
  const errno = errnoOf(error);
  const data = { path };
  if (errno === fileChangedCode) {
    const message = `${path} changed while it was being read. Try again when no program writes to it.`;
    return new AttestryError("CONFLICT_FILE_CHANGED", message, { data });
  }
  const code: ErrorCode = errno === "ENOSPC" || errno === "EDQUOT" ? "UNAVAILABLE_STORAGE" : "USAGE_FILE";
  const reason = reasonByErrno[errno] ?? (error instanceof Error ? error.message : String(error));
  return new AttestryError(code, `${path} cannot be ${action}: ${reason}.`, { data, cause: error });
}

/** Runs synchronous work on a file. @throws as `fileError` */
export function withFileErrors<T>(path: string, action: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw fileError(error, path, action);
  }
}

/** Errors that a wrong path or wrong permissions cause. Trying again does not help. */
const wrongPathCodes = new Set(["ENOTDIR", "EISDIR", "EEXIST", "EACCES", "EPERM", "EROFS", "ENAMETOOLONG", "ELOOP"]);

/**
 * As `fileError`, for a service that tries again: every error is UNAVAILABLE_STORAGE, unless the path or its permissions
 * are wrong.
 */
export function storageError(error: unknown, path: string, action: string): AttestryError {
  const mappedError = fileError(error, path, action);
  if (isAttestryError(error) || wrongPathCodes.has(errnoOf(error))) return mappedError;
  return new AttestryError("UNAVAILABLE_STORAGE", mappedError.message, { data: { path }, cause: error });
}

/** Any thrown value as an AttestryError; FATAL_INTERNAL for unexpected ones. */
export function asAttestryError(error: unknown): AttestryError {
  if (isAttestryError(error)) return error;
  if (errnoOf(error) === "ERR_OSSL_EVP_UNSUPPORTED" && process.getBuiltinModule("node:crypto").getFips()) {
    const message =
      "FIPS mode is on, and OpenSSL refuses an algorithm. Check that its FIPS provider is active (docs/reference/compliance.md#run-in-fips-mode).";
    return new AttestryError("USAGE", message, { cause: error });
  }
  const { path } = error as NodeJS.ErrnoException;
  if (errnoOf(error) in reasonByErrno && path) return fileError(error, path, "used");
  // A failed write to an open file names no path.
  if (errnoOf(error) === "ENOSPC")
    return new AttestryError("UNAVAILABLE_STORAGE", "The disk is full. Free some space, and try again.", {
      cause: error,
    });
  const reason = error instanceof Error ? error.message : String(error);
  const debugHint = process.env["ATTESTRY_DEBUG"] ? "" : " Set ATTESTRY_DEBUG=1 for details.";
  return new AttestryError("FATAL_INTERNAL", `Internal error: ${reason}.${debugHint}`, { cause: error });
}

function errnoOf(error: unknown): string {
  const code = error instanceof Error ? (error as NodeJS.ErrnoException).code : undefined;
  return typeof code === "string" ? code : "";
}
