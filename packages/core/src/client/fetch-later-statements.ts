/** Asks a notary for later statements about an entry, once its proof is verified. */

import { equalBytes } from "../bytes.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import { fallbackIf, ifValid } from "../fallback.ts";
import { followKeys } from "../log-keys/follow-keys.ts";
import { logsShareKeys } from "../log-keys/successor.ts";
import { entryHashes } from "../statement/entry-hashes.ts";
import { type ProofFile, parseProofFile } from "../statement/proof-file.ts";
import { readStatementEnvelope } from "../statement/signed-header.ts";
import type { Trust } from "../trust/trust-file.ts";
import { verify } from "../verify/verify.ts";
import type { Report } from "../verify/verify-report.ts";
import { collectEntries, findProofAtIndexes } from "./find-entries.ts";
import type { NotaryClient } from "./notary-client.ts";
import type { NotaryStatus } from "./notary-status.ts";
import { isInLog, showsTrustedKeys } from "./trusted-log.ts";

/** A verified proof: its report, and the trust that the report rests on. */
export interface VerifiedProof {
  readonly proof: ProofFile;
  readonly report: Report;
  readonly trust: Trust;
}

export type LaterStatementsResult =
  /** The entry's current proof, and later statements. `gap`: why the list may be incomplete. */
  | { readonly kind: "told"; readonly proof: Uint8Array; readonly later: Uint8Array[]; readonly gap?: AttestryError }
  /** The notary has no such entry. `proven`: the entry's index, if the log is proven to have had it. */
  | { readonly kind: "absent"; readonly proven?: number }
  | { readonly kind: "another_log" | "other_keys" }
  | { readonly kind: "failed"; readonly error: AttestryError };

/** Fetches the entry's current proof and its later statements. Does not throw, whatever the notary answers. */
export async function fetchLaterStatements(
  notary: NotaryClient,
  status: NotaryStatus,
  verified: VerifiedProof,
): Promise<LaterStatementsResult> {
  const { proof, report, trust } = verified;
  const indexes = entryIndexesOf(proof, report, status.origin);
  const isSuccessor =
    indexes.length === 0 && logsShareKeys(followKeys(trust, status), status.origin, report.entry?.origin);
  if (indexes.length === 0 && !isSuccessor) return { kind: "another_log" };
  if (!showsTrustedKeys(status, trust)) return { kind: "other_keys" };
  try {
    const currentProof = await (isSuccessor
      ? findInSuccessor(notary, status, verified)
      : findProof(notary, proof, indexes));
    const isOfPredecessor = status.gaps?.some(({ predecessor }) => predecessor === report.entry?.origin);
    if (currentProof === undefined && isSuccessor && !isOfPredecessor) return { kind: "absent" };
    if (currentProof === undefined)
      return { kind: "absent", ...(isInLog(report) && report.entry && { proven: report.entry.index }) };
    const { later, evidence } = parseProofFile(currentProof);
    const { statements, gap: revokerError } = await fetchRevokerStatements(notary, proof, trust.revokers);
    const { laterUnknown } = evidence;
    const gap = laterUnknown === undefined ? revokerError : new AttestryError("UNAVAILABLE_LOG", laterUnknown);
    return { kind: "told", proof: currentProof, later: [...later, ...statements], ...(gap && { gap }) };
  } catch (error) {
    if (isAttestryError(error)) return { kind: "failed", error };
    throw error;
  }
}

/**
 * If the proof's newest checkpoint is ahead of the notary, sends it, so that the notary learns that it is behind.
 */
export async function sendNewerCheckpoint(notary: NotaryClient, status: NotaryStatus, proof: ProofFile): Promise<void> {
  const receipts = [...proof.receipts, ...(await readStatusReceipts(proof))];
  const [newest] = receipts
    .filter(({ claims, size }) => claims.iss === status.origin && size > status.treeSize)
    .toSorted((a, b) => b.size - a.size);
  if (newest?.evidence.checkpoint !== undefined) await sendCheckpoint(notary, newest.evidence.checkpoint);
}

async function readStatusReceipts({ evidence: { status } }: ProofFile): Promise<ProofFile["receipts"]> {
  if (status === undefined) return [];
  const { parseStatusProof } = await import("../map/status-proof.ts");
  return ifValid(() => parseProofFile(parseStatusProof(status).root).receipts) ?? []; // `verify` reports a defect
}

/**
 * A successor log's proof of the same statement. The proof must verify, since nothing else shows that the successor has
 * the keys that it claims.
 */
async function findInSuccessor(
  notary: NotaryClient,
  { origin }: NotaryStatus,
  { proof: { statement }, trust }: VerifiedProof,
): Promise<Uint8Array | undefined> {
  const { digest, issuer, subject } = statement;
  for (const { index } of (await collectEntries(notary, { digest, issuer, subject }, maxSearchEntries)).entries) {
    const proof = await notary.proofFile(index);
    if (!equalBytes(parseProofFile(proof).statement.entry, statement.entry)) continue;
    const report = await verify({ proof, trust });
    if (isInLog(report) && report.entry?.origin === origin) return proof;
  }
  return undefined;
}

/** The entry's proven index or, if none is proven, those that the proof claims. `origin` limits them to one log. */
export function entryIndexesOf({ receipts }: ProofFile, report: Report, origin?: string): readonly number[] {
  const claimedEntries = receipts.map(({ claims, index }) => ({ origin: claims.iss, index }));
  const entries = isInLog(report) && report.entry !== undefined ? [report.entry] : claimedEntries;
  const logEntries = entries.filter((entry) => origin === undefined || entry.origin === origin);
  return [...new Set(logEntries.map(({ index }) => index))];
}

/**
 * The notary's current proof of the same entry; undefined when it has the entry at none of these indexes. In that case
 * the notary is sent the proof's newest checkpoint, so that it learns that its copy of the log lacks entries.
 * @throws UNAVAILABLE_*, MALFORMED_*
 */
export async function findProof(
  notary: NotaryClient,
  { statement, receipts }: ProofFile,
  indexes: readonly number[],
): Promise<Uint8Array | undefined> {
  const found = await findProofAtIndexes(notary, statement.entry, indexes);
  if (found !== undefined) return found;
  const [newest] = receipts.toSorted((a, b) => b.size - a.size);
  if (newest?.evidence.checkpoint !== undefined) await sendCheckpoint(notary, newest.evidence.checkpoint);
  return undefined;
}

/**
 * Sends a checkpoint to the notary and ignores the answer: a mirror, or a notary of another log, refuses the checkpoint.
 */
async function sendCheckpoint(notary: NotaryClient, note: Uint8Array): Promise<void> {
  await notary.compareCheckpoint(note).catch(fallbackIf(isAttestryError, false));
}

/** The most entries that are fetched for one search, such as a revoker's newest later statements. */
const maxSearchEntries = 16;

/**
 * Fetches the permitted revokers' later statements by issuer. A proof file holds only a limited number of later
 * statements, so anybody could crowd out a revoker's statement by registering many others.
 */
async function fetchRevokerStatements(
  notary: NotaryClient,
  { statement }: ProofFile,
  revokers: readonly string[],
): Promise<{ readonly statements: readonly Uint8Array[]; readonly gap?: AttestryError }> {
  const hashes = entryHashes(statement);
  const statements: Uint8Array[] = [];
  try {
    for (const issuer of revokers) {
      const lists = await Promise.all(
        hashes.map((relatesTo) => collectEntries(notary, { relatesTo, issuer }, maxSearchEntries)),
      );
      for (const { index } of lists.flatMap(({ entries }) => entries)) {
        const bytes = await notary.proofFile(index);
        readStatementEnvelope(bytes); // an answer that is no statement is refused; `verify` judges one that is too new
        statements.push(bytes);
      }
    }
    return { statements };
  } catch (error) {
    if (isAttestryError(error)) return { statements, gap: error };
    throw error;
  }
}
