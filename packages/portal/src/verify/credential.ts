/** A register's credential: the log has the hash of the part that the notary signed, and its holder chose what to show. */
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
 * Undefined for other files, and for a tampered credential. The hash of the whole file is then used, which matches no
 * entry.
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

/** A credential is worthless unless its signer also registered it. */
export function isByRegistrant({ shown }: CredentialFound, { report }: Pick<Judged, "report">): boolean {
  return report?.statement !== undefined && encodeHex(report.statement.keyThumbprint) === shown.signer;
}
