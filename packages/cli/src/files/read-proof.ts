/** Reads proof files from disk, for the commands. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { join, resolve, sep } from "node:path";
import {
  AttestryError,
  decodeSavedProof,
  type ErrorCode,
  isAttestryError,
  isProofFileName,
  maxProofFileLength,
  type ProofFile,
  parseProofFile,
} from "@attestry/core";
import { fileError } from "../file-errors.ts";
import { quotePath } from "../terminal/output.ts";
import { fromBagProofFile } from "./bag-paths.ts";
import { defaultProofPath } from "./proof-location.ts";
import { readSealedPdf } from "./read-pdf.ts";
import { beginsLikeProof, type FoundFile } from "./walk-files.ts";

/**
 * Reads a proof file, which a mail program may have saved as text, or the proof inside a sealed PDF.
 * @throws USAGE_FILE, MALFORMED_PROOF_FILE when it is larger than any proof
 */
export function readProofBytes(path: string): Uint8Array {
  const sealedPdf = isProofFileName(path) ? undefined : readSealedPdf(path);
  if (sealedPdf !== undefined) return sealedPdf.proof;
  try {
    if (statSync(path).size <= 2 * maxProofFileLength) {
      const bytes = decodeSavedProof(readFileSync(path));
      if (bytes.length <= maxProofFileLength) return bytes;
    }
  } catch (error) {
    throw fileError(error, path, "read");
  }
  throw notAProofError(path, "MALFORMED_PROOF_FILE", "It is too large for a proof file.");
}

/** The proof at that path, or the one beside that file. @throws USAGE_FILE, MALFORMED_* with the path named */
export function readProof(path: string): ProofFile {
  const resolvedPath = resolveProofPath(path);
  return parseProofAt(resolvedPath, readProofBytes(resolvedPath));
}

/** The path of the proof beside that file, if there is one; otherwise the given path. */
export function resolveProofPath(path: string): string {
  const siblingProof = withExportedFallback(defaultProofPath({ path }));
  return !path.endsWith(".proof") && isFile(siblingProof) ? siblingProof : path;
}

/** Returns the given path, unless no proof is there and an exported `.tlog-proof` is: then returns that file's path. */
export function withExportedFallback(proofPath: string): string {
  const exportedPath = proofPath.replace(/proof$/, "tlog-proof");
  return !existsSync(proofPath) && existsSync(exportedPath) && beginsLikeProof(exportedPath) ? exportedPath : proofPath;
}

/**
 * Finds a file's proof in a folder of proofs. That folder mirrors the tree that was signed, so if only one file deep in
 * the tree is verified, its proof is looked for under the names of the file's parent folders too.
 */
export function findProofInFolder(folder: string | undefined, file: FoundFile, defaultPath: string): string {
  if (folder === undefined || existsSync(withExportedFallback(defaultPath))) return defaultPath;
  const names = resolve(file.path).split(sep);
  const depth = file.relativePath.split(/[\\/]/).length;
  const candidates = names
    .slice(1, -depth)
    .map((_, index) => `${join(folder, ...names.slice(-depth - 1 - index))}.proof`);
  return candidates.find((path) => existsSync(path)) ?? defaultPath;
}

/** Parses what was read from that path. @throws MALFORMED_* with the path, and how to get a proof */
export function parseProofAt(path: string, bytes: Uint8Array): ProofFile {
  try {
    return parseProofFile(bytes);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    throw notAProofError(path, error.code, error.message, error);
  }
}

/** @param reason the technical cause, which goes into the error's `data` and not into its message */
function notAProofError(path: string, code: ErrorCode, reason: string, cause?: unknown): AttestryError {
  return new AttestryError(code, `${path} is not a proof file${hintFor(path)}`, { data: { path, reason }, cause });
}

function hintFor(path: string): string {
  if (path.endsWith(".tlog-proof"))
    return ": it is damaged, or another application's. Those are checked by attestry proof check.";
  if (!path.endsWith(".proof")) {
    const quotedPath = quotePath(path);
    const findCommand = `attestry find ${quotedPath} --save ${quotePath(defaultProofPath({ path }))}`;
    return `, and there is no ${path}.proof beside it. Notarize it (attestry notarize ${quotedPath}), or get its proof again: ${findCommand}`;
  }
  return `: it is damaged, cut short, or another kind of file. Get the proof again: ${formatRestoreCommand(path)}`;
}

/**
 * The command that writes a proof file again.
 * @param path ends in `.proof`
 * @param knownFile the file that the proof is about, if that is known
 */
export function formatRestoreCommand(path: string, knownFile?: string): string {
  const siblingFile = fromBagProofFile(path.slice(0, -".proof".length));
  const file = knownFile ?? (isFile(siblingFile) ? siblingFile : undefined);
  return `attestry find ${file === undefined ? "FILE" : quotePath(file)} --save ${quotePath(path)}`;
}

export function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() ?? false;
}
