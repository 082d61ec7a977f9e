/** Registers an extract, certificate or credential. Its entry names the record only in a public register. */
import { encodeHex, type StatementClaims, sha256 } from "@attestry/core";
import { authorSubjects, withOpening } from "@attestry/core/internal/proofs";
import { isPublicRegister, type RecordState, recordSubject } from "@attestry/core/register";
import type { RegisteredEvent } from "@attestry/notary/internal/access";
import type { Notary } from "@attestry/notary/internal/notary";
import { codeFactName, hideClaims } from "../../store/state/hidden-papers.ts";
import type { WriteLock } from "../../store/state/register-context.ts";
import { isOrderPublic, revokeAsVoid } from "../voiding-order.ts";

interface NewPaper extends Pick<StatementClaims, "extract" | "also"> {
  readonly file: Uint8Array;
  readonly contentType: string;
  /** SHA-256 of the signed facts in its QR code, if the code is to lead to this entry. */
  readonly factsDigest?: Uint8Array;
  /** The court's order that has struck the record. */
  readonly voidedBy?: string | undefined;
}

export interface RegisteredPaper extends RegisteredEvent {
  /** For the paper's proof file, if its entry hides its claims. */
  readonly opening: Uint8Array | undefined;
}

/** A later step of the record supersedes the entry. */
export async function registerPaper(
  tx: WriteLock,
  { register, number, version }: RecordState,
  { file, contentType, factsDigest, voidedBy, ...paperClaims }: NewPaper,
): Promise<RegisteredPaper> {
  const { rules } = tx.ruleBook.current(register);
  const claims = { ...paperClaims, subject: recordSubject(register, number) };
  const hidden = isPublicRegister(rules) ? undefined : await hideClaims(tx, claims, authorSubjects(sha256(file)));
  const { index, leafHash } = await tx.issuer.register(file, { contentType, ...(hidden?.signedClaims ?? claims) });

  if (voidedBy !== undefined && isOrderPublic(rules)) {
    await revokeAsVoid(tx, rules, { subject: claims.subject, leafHash, order: voidedBy });
  } else {
    const codeFact = hidden && factsDigest && codeFactName(encodeHex(factsDigest));
    await tx.addExtract({ entry: index, leafHash, register, record: number, version }, codeFact);
  }
  return { index, leafHash, opening: hidden?.opening };
}

/** The proof file for the paper's holder. */
export async function readPaperProof(
  notary: Pick<Notary, "proofFile">,
  { index, opening }: RegisteredPaper,
): Promise<Uint8Array> {
  return withOpening(await notary.proofFile(index), opening);
}
