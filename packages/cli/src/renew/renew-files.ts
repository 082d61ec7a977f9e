/** Renews files with their proofs. No proof is written until the renewal has been signed or time-stamped. */
import { statSync } from "node:fs";
import { AttestryError, emptyTrust, equalBytes, parseProofFile, verify } from "@attestry/core";
import { checkRenewals, encodeRenewal, renewalLeaf, renewalTree, withRenewal } from "@attestry/core/renewal";
import { nativeHash, type Sealer } from "@attestry/notary/internal/renewal";
import { asAttestryError } from "../file-errors.ts";
import { siblingProofPath } from "../files/proof-location.ts";
import { readProofBytes } from "../files/read-proof.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { findSegments } from "../verify/find-segments.ts";
import { rehashFile } from "./rehash.ts";

export interface RenewEvents {
  onRead(): void;
  /** Called for a file that cannot be renewed. It is skipped, and the other files are still renewed. */
  onProblem(path: string, error: AttestryError): void;
}

interface RenewalInput {
  /** Path of the proof. */
  readonly path: string;
  readonly content: Uint8Array;
  readonly leaf: Uint8Array;
}

/**
 * @returns how many were renewed
 * @throws as `Sealer.seal`
 */
export async function renewFiles(
  files: AsyncIterable<FoundFile>,
  sealer: Sealer,
  events: RenewEvents,
): Promise<number> {
  const inputs: RenewalInput[] = [];
  for await (const file of files) {
    try {
      inputs.push(await readRenewalInput(file, sealer));
    } catch (error) {
      events.onProblem(file.path, asAttestryError(error));
    }
    events.onRead();
  }
  if (inputs.length === 0) return 0;
  const tree = renewalTree(
    nativeHash(sealer.hash),
    inputs.map(({ leaf }) => leaf),
  );
  const seal = await sealer.seal(tree.root);
  let renewedCount = 0;
  for (const [index, { path, content, leaf }] of inputs.entries()) {
    try {
      const proof = readProofBytes(path);
      if (!equalBytes(renewalLeaf(nativeHash(sealer.hash), { proof, content }), leaf))
        throw new AttestryError("CONFLICT_FILE_CHANGED", "The proof changed meanwhile. Renew it again.");
      const renewedProof = withRenewal(proof, encodeRenewal({ proof, content, path: tree.path(index), seal }));
      checkRenewals(parseProofFile(renewedProof)); // throws if the renewal exceeds a limit; the old proof then stays
      writeFileAtomic(path, renewedProof, { durable: true, mode: statSync(path).mode & 0o777 });
      renewedCount++;
    } catch (error) {
      events.onProblem(path, asAttestryError(error));
    }
  }
  return renewedCount;
}

/**
 * Hashes a file and its proof for the renewal. Throws if the proof is damaged or the file has changed, while that can
 * still be fixed. Whether the signer and the log are trusted is left to later verifiers.
 */
async function readRenewalInput(file: FoundFile, { hash }: Sealer): Promise<RenewalInput> {
  const path = file.proofPath ?? siblingProofPath(file);
  const proof = readProofBytes(path);
  const { sha256Digest, renewalDigest } = await rehashFile(file.path, hash);
  const segments = await findSegments(proof, file.path, sha256Digest);
  const { verdict, summary, checks } = await verify({ proof, digest: sha256Digest, segments, trust: emptyTrust });
  const isFault = ({ name, status }: (typeof checks)[number]): boolean =>
    status !== "pass" && ["format", "content", "signature", "inclusion", "receipt", "checkpoint"].includes(name);
  const fault = checks.find(isFault);
  if (fault !== undefined) throw new AttestryError("VERIFY_RENEWAL", verdict === "invalid" ? summary : fault.detail);
  return { path, content: renewalDigest, leaf: renewalLeaf(nativeHash(hash), { proof, content: renewalDigest }) };
}
