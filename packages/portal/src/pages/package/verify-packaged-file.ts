/** Verifies a file of a package whose proofs may lack cosignatures, since it was made during a witness's outage. */
import {
  AttestryError,
  encodeHex,
  equalBytes,
  isAttestryError,
  leafHash,
  maxProofFileLength,
  type ProofFile,
  parseProofFile,
} from "@attestry/core";
import { readBodyUpTo } from "@attestry/core/internal/body";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { mergeProofs } from "@attestry/core/internal/merge-proofs";
import type { VerifyInput, VerifyResult } from "../../verify/verify-messages.ts";

export interface PackagedFileVerifier {
  /** If `isUnconfirmed`, the result is the one that the file would get if no witness were required. */
  verify(file: Blob, hash: string, proof: Uint8Array): Promise<{ result: VerifyResult; isUnconfirmed: boolean }>;
  /** Whether the notary was asked, and gave no proof. It is then asked no more. */
  hasNotaryFailed(): boolean;
}

const requestTimeoutMs = 20_000;

/** @param notary where missing cosignatures may be asked for. Only the trust file decides whether they count. */
export function createPackagedFileVerifier(
  verifyInput: (input: VerifyInput) => Promise<VerifyResult>,
  trustFile: string,
  notary: string | undefined,
): PackagedFileVerifier {
  let hasNotaryFailed = false;
  return {
    hasNotaryFailed: () => hasNotaryFailed,
    async verify(file, hash, ownProof) {
      const verifyWith = (proof: Uint8Array, text: string): Promise<VerifyResult> =>
        verifyInput({ notary: undefined, trust: { file: text, pins: [] }, file, hash, proof, isInPackage: true });
      const result = await verifyWith(ownProof, trustFile);
      if (result.verdict !== "incomplete") return { result, isUnconfirmed: false };
      const unwitnessed = await verifyWith(ownProof, JSON.stringify({ ...JSON.parse(trustFile), quorum: 0 }));
      if (unwitnessed.verdict === "incomplete") return { result, isUnconfirmed: false };
      if (notary !== undefined && !hasNotaryFailed) {
        const proof = await refreshProof(parseProofFile(ownProof), notary).catch(
          fallbackIf(isAttestryError, undefined),
        );
        hasNotaryFailed = proof === undefined;
        const refreshed = proof && (await verifyWith(proof, trustFile));
        // A bad answer must not make the package's own proof look changed.
        if (refreshed && !["incomplete", "invalid", "untrusted"].includes(refreshed.verdict))
          return { result: refreshed, isUnconfirmed: false };
      }
      return { result: unwitnessed, isUnconfirmed: true };
    },
  };
}

/** Adds what the notary has today, also to the proof of a redacted copy's original. */
async function refreshProof(proof: ProofFile, notary: string): Promise<Uint8Array> {
  const { entry } = proof.statement;
  const url = `${notary}/v1/entries/${proof.receipts[0]?.index}/proof?leafHash=${encodeHex(leafHash(entry))}`;
  const bytes = await fetch(url, { credentials: "omit", signal: AbortSignal.timeout(requestTimeoutMs) })
    .then((response) => readBodyUpTo(response, maxProofFileLength, () => new AttestryError("POLICY_TOO_LARGE")))
    .catch((cause: unknown) => {
      throw new AttestryError("UNAVAILABLE_SERVER", undefined, { cause });
    });
  const fresh = parseProofFile(bytes);
  if (!equalBytes(fresh.statement.entry, entry)) throw new AttestryError("NOT_FOUND");
  const source = proof.source && { ...proof.source, bytes: await refreshProof(proof.source.proof, notary) };
  return mergeProofs({ ...proof, source }, fresh);
}
