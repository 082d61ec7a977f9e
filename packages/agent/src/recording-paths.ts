/** The paths of a device's recordings and their proofs in its folder. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { equalBytes, parseProofFile, parseStatement } from "@attestry/core";
import { parseFileSubject } from "@attestry/core/file-subject";
import { ifValid } from "@attestry/core/internal/fallback";
import { isSidecar } from "@attestry/core/internal/sidecars";
import type { RecordingHead } from "./sign-head.ts";

/** The first content under a name has FILE.proof, the next FILE.proof.1, and so on. */
export function proofPathOf(folder: string, file: string, version: number): string {
  return `${join(folder, file)}.proof${version === 1 ? "" : `.${version - 1}`}`;
}

/**
 * The path of a signed recording's proof.
 * @param spooledName the file's path below the watched folder. Without it, the subject has that path.
 */
export function proofPathOfHead(folder: string, head: RecordingHead, spooledName: string | undefined): string {
  const { file: signedName, version = 1 } = parseFileSubject(head.subject) ?? {};
  const file = spooledName ?? signedName ?? fileNameOf(head.path);
  if (version === 1 || !isSidecar(file)) return proofPathOf(folder, file, version);
  // A sidecar has its recording's version, so its proofs are counted by themselves.
  const { subject, digest } = parseStatement(head.statement);
  for (let number = 1; ; number++) {
    const path = proofPathOf(folder, file, number);
    if (!existsSync(path)) return path;
    const existingStatement = ifValid(() => parseProofFile(readFileSync(path)))?.statement;
    if (existingStatement?.subject === subject && equalBytes(existingStatement.digest, digest)) return path;
  }
}

export function fileNameOf(path: string): string {
  return path.split(/[\\/]/).at(-1) ?? path;
}

/**
 * An unused path for a recording, like `cam-7-20261218T164400Z.mp4`. A clock that was set back would otherwise produce
 * an existing name.
 * @param time milliseconds since 1970
 */
export function findUnusedPath(
  folder: string,
  device: string,
  time: number,
  extension: string,
  usedPaths: ReadonlySet<string>,
): string {
  const date = new Date(time);
  const name = `${device}-${Number.isNaN(date.getTime()) ? "" : date.toISOString().replace(/\.\d+|[-:]/g, "")}`;
  for (let number = 1; ; number++) {
    const path = join(folder, `${name}${number === 1 ? "" : `-${number}`}${extension}`);
    if (!usedPaths.has(path) && !existsSync(path) && !existsSync(`${path}.proof`)) return path;
  }
}
