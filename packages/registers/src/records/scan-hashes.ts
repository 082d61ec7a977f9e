/** How a step names a counter's scan, so that its hash confirms no guess at a hidden part (docs/format/register.md). */
import { decodeHex, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { fieldDigest, type Hash } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";

export interface ScanHashes {
  /** A keyed hash of the file: the same file gets the same id, and only staff learn it. */
  readonly id: Hash;
  readonly salt: Uint8Array;
  /** The salted hash among the step's instruments. */
  readonly saltedHash: Hash;
}

/** The subject under which the vault has the scan. */
export const scanSubjectOf = (register: string, id: Hash): string =>
  `scan ${encodeHex(sha256(encodeUtf8(`${register} ${id}`)))}`;

/** @param fileHash SHA-256 of the file */
export function scanHashesOf(id: Hash, fileHash: Hash): ScanHashes {
  const salt = decodeHex(id).subarray(0, 16);
  return { id, salt, saltedHash: fieldDigest(salt, "scan", fileHash) };
}

export async function computeScanHashes(context: ReadContext, register: string, fileHash: Hash): Promise<ScanHashes> {
  return scanHashesOf((await context.loadSecrets()).messageIdOf(`scan ${register} ${fileHash}`), fileHash);
}
