/** Compares the heads in clients' proofs with a restored copy of the log. */
import {
  checkKeyChanges,
  equalBytes,
  isAttestryError,
  leafHash,
  type ProofFile,
  type Receipt,
  receiptRoot,
} from "@attestry/core";
import { createHeadVerifier, type HeadVerifier } from "@attestry/notary/internal/log";
import type { ObservedHead, StoredLog } from "./stored-log.ts";

export type ClientProofs = Iterable<{ readonly path: string; readonly proof: ProofFile }>;

export interface LostProof {
  readonly path: string;
  readonly index: number;
  readonly subject: string;
}

export interface ComparedProofs {
  /** The largest head in the proofs, preferring heads that the copy lacks. */
  readonly largestHead: ObservedHead | undefined;
  readonly lostProofs: readonly LostProof[];
  /** Paths of proofs that name this log and a tree that the copy lacks, without a checkpoint that confirms it. */
  readonly unconfirmedPaths: readonly string[];
}

/** Receipts of other logs are skipped. */
export async function compareProofs(log: StoredLog, proofs: ClientProofs): Promise<ComparedProofs> {
  const largest: { present?: ObservedHead; missing?: ObservedHead } = {};
  const lostProofs: LostProof[] = [];
  const unconfirmedPaths = new Set<string>();
  let { verifier } = log;
  for (const { path, proof } of proofs) {
    const { entry, subject } = proof.statement;
    for (const receipt of proof.receipts.filter(({ claims }) => claims.iss === verifier.origin)) {
      const { index, size } = receipt;
      try {
        const rootHash = receiptRoot(receipt, leafHash(entry));
        if (await log.hasHead({ size, rootHash })) {
          if (size > (largest.present?.size ?? 0)) largest.present = { size, rootHash };
          continue;
        }
        verifier = await withLaterKeys(verifier, receipt);
        const note = receipt.evidence.checkpoint;
        const signedHead = note && { ...(await verifier.readOwnCheckpoint(note)), note };
        if (signedHead?.size !== size || !equalBytes(signedHead.rootHash, rootHash)) {
          unconfirmedPaths.add(path);
          continue;
        }
        if (size > (largest.missing?.size ?? 0)) largest.missing = signedHead;
        if (index >= log.head.size && lostProofs.at(-1)?.path !== path) lostProofs.push({ path, index, subject });
      } catch (error) {
        if (!isAttestryError(error) || !/^(VERIFY|MALFORMED)_/.test(error.code)) throw error;
        unconfirmedPaths.add(path);
      }
    }
  }
  return { largestHead: largest.missing ?? largest.present, lostProofs, unconfirmedPaths: [...unconfirmedPaths] };
}

/** The log's keys may have been replaced after the snapshot. A receipt by the new keys includes the key changes. */
async function withLaterKeys(
  verifier: HeadVerifier,
  { evidence: { keyChanges = [] } }: Receipt,
): Promise<HeadVerifier> {
  if (keyChanges.length <= verifier.keyChanges.length) return verifier;
  const changes = await checkKeyChanges(keyChanges);
  const lastChange = changes.at(-1);
  const isSameLog = changes.some(({ from }) => equalBytes(from.es256.bytes, verifier.receiptKey.bytes));
  return isSameLog && lastChange?.origin === verifier.origin
    ? createHeadVerifier(verifier.origin, { ...lastChange.to, keyChanges: changes })
    : verifier;
}
