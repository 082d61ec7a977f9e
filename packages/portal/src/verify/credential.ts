/**
 * Recognizes a register's credential. Its holder chooses which claims to disclose, so the log has the hash of only the
 * part that the notary signed.
 */
import { decodeSavedText, encodeHex, isAttestryError, sha256 } from "@attestry/core";
import type { Answer as Judged } from "@attestry/core/client";
import type { ShownCredential } from "@attestry/core/credential";
import type { RemoteContent } from "./recording.ts";

export interface CredentialFound {
  readonly shown: ShownCredential;
  /** SHA-256 of the signed part, hexadecimal. */
  readonly hash: string;
}

/** Maximum length of a credential. */
const maxSize = 1_000_000;

/**
 * Reads the file as a credential. Returns undefined for any other file and for a tampered credential; the caller then
 * uses the hash of the whole file, which for a tampered credential matches no entry.
 */
export async function findCredential(content: Blob | RemoteContent | undefined): Promise<CredentialFound | undefined> {
  if (!(content instanceof Blob) || content.size > maxSize) return undefined;
  if (!(await textOf(content.slice(0, 32))).startsWith("eyJ")) return undefined;
  const { isCredential, readCredential, signedPart } = await import("@attestry/core/credential");
  const text = await textOf(content);
  if (!isCredential(text)) return undefined;
  try {
    return { shown: await readCredential(text), hash: encodeHex(sha256(signedPart(text))) };
  } catch (error) {
    if (isAttestryError(error)) return undefined;
    throw error;
  }
}

async function textOf(blob: Blob): Promise<string> {
  return decodeSavedText(new Uint8Array(await blob.arrayBuffer()), "replace").trim();
}

/** Whether the key that signed the credential also signed its entry in the log. If not, the credential is invalid. */
export function isByRegistrant({ shown }: CredentialFound, { report }: Pick<Judged, "report">): boolean {
  return report?.statement !== undefined && encodeHex(report.statement.keyThumbprint) === shown.signer;
}
