/**
 * The entries of extracts, certificates and credentials of registers that are not public. They name no record
 * (docs/format/register.md, "Papers of closed registers"). Each carries its opening encrypted with the registers' secret,
 * so the notary can tell the record from the log alone.
 */
import { randomBytes } from "node:crypto";
import { AttestryError, decodeBase64, encodeBase64, encodeHex, type Statement, sha256 } from "@attestry/core";
import { credentialContentType } from "@attestry/core/credential";
import { encodeOpening, type HiddenClaims, openClaims } from "@attestry/core/internal/proofs";
import type { RecordName } from "@attestry/core/map";
import { closedSubject } from "@attestry/core/register";
import { decryptWithSecret, type EventKind, encryptWithSecret } from "@attestry/notary/internal/access";
import type { NotaryState } from "@attestry/notary/internal/map";

export interface PaperSources {
  readonly issuer: { readonly notaryState: NotaryState };
  readBlindingSecret(): Promise<Uint8Array | undefined>;
}

const encryptedPrefix = "opening:";
/** An encrypted opening is padded to a multiple of this, so that its length tells nothing of the record. */
const paddedLength = 1024;

async function readPaperSecret({ readBlindingSecret }: PaperSources): Promise<string> {
  const secret = await readBlindingSecret();
  if (secret === undefined)
    throw new AttestryError("FATAL_CORRUPT", "The registers have no secret. Run attestry audit.");
  return `papers ${encodeHex(secret)}`;
}

/**
 * Returns the claims to sign in place of these, and the opening for the paper's proof file.
 * @param publicSubjects for the signed claim `also`
 */
export async function hideClaims(
  sources: PaperSources,
  claims: HiddenClaims,
  publicSubjects: readonly string[],
): Promise<{ readonly signedClaims: Omit<EventKind, "contentType">; readonly opening: Uint8Array }> {
  const opening = encodeOpening(new Uint8Array(randomBytes(16)), claims);
  const text = encodeBase64(opening);
  const paddedText = text.padEnd(Math.ceil(text.length / paddedLength) * paddedLength);
  const encrypted = encryptWithSecret(await readPaperSecret(sources), paddedText);
  const also = [...publicSubjects, encryptedPrefix + encrypted];
  return { signedClaims: { subject: closedSubject, also, hidden: sha256(opening) }, opening };
}

/** Undefined unless the statement is of a hidden paper of this notary. */
export async function findOpening(sources: PaperSources, statement: Statement): Promise<Uint8Array | undefined> {
  const encrypted = statement.also?.find((subject) => subject.startsWith(encryptedPrefix));
  if (encrypted === undefined || !sources.issuer.notaryState.isNotaryKey(statement.key.thumbprint)) return undefined;
  const text = decryptWithSecret(await readPaperSecret(sources), encrypted.slice(encryptedPrefix.length));
  return decodeBase64(text.trimEnd());
}

/** The statement with its hidden claims, if it has any. They are for the notary's decisions, and not for the public. */
export async function openPaper(sources: PaperSources, statement: Statement): Promise<Statement> {
  const opening = await findOpening(sources, statement);
  return opening === undefined ? statement : openClaims(statement, opening);
}

/** As `openPaper`, for the statement in that entry. */
export async function readPaper(sources: PaperSources, index: number): Promise<Statement> {
  return openPaper(sources, (await sources.issuer.notaryState.log.readEntry(index)).statement);
}

/** The record of an opened paper. The entry of a credential, or of a certificate's pages, names it only in the subject. */
export function recordOfPaper({ extract, contentType, subject }: Statement): RecordName | undefined {
  const isDocument = contentType === credentialContentType || contentType === "application/pdf";
  const [, register, record] = (isDocument && /^register:([^/]+)\/(.+)$/s.exec(subject)) || [];
  return extract ?? (register === undefined || record === undefined ? undefined : { register, record });
}

/**
 * The name of the fact whose value is the entry of the paper with that QR code, as padded text.
 * @param factsHash the SHA-256 of the code's facts in hexadecimal, or at least its first six bytes
 */
export const codeFactName = (factsHash: string): string => `paper code ${factsHash.slice(0, 12)}`;
