/** Checks a stored anchor or time stamp by itself: its encoding, hashes and signatures, without a trust file. */

import {
  AttestryError,
  checkAnchor,
  describeLedger,
  encodeCheckpoint,
  encodeHex,
  encodeUtf8,
  equalBytes,
  positionFacts,
  sha256,
} from "@attestry/core";
import type { Imprint, TimeStamp } from "@attestry/core/timestamp";
import type { AnchorRecord } from "@attestry/ledger";
import { LRUCache } from "lru-cache";
import { isNameOfOtherChain } from "./evm/stored-ledger-name.ts";

/** The part of a record that is checked. */
export type StoredProof = Pick<AnchorRecord, "ledger" | "kind" | "origin" | "size" | "rootHash" | "place" | "proof">;

/**
 * @throws VERIFY_ANCHOR_*, VERIFY_TIME_STAMP, MALFORMED_ANCHOR, MALFORMED_TIME_STAMP, FATAL_CORRUPT when there is no
 *   proof
 */
export async function checkStoredProof(record: StoredProof): Promise<void> {
  const { kind, proof } = record;
  if (proof === undefined) throw new AttestryError("FATAL_CORRUPT", "There is no proof.");
  if (kind === "authority") await checkToken(record, proof);
  else await checkLedgerAnchor(record, proof);
}

/**
 * Without a trust file, nothing confirms the block's header or its chain. So the header is compared with the block hash
 * in the record, and the chain with the ledger's name.
 */
async function checkLedgerAnchor(record: StoredProof, proof: Uint8Array): Promise<void> {
  const { ledger: name, origin, size, rootHash, place } = record;
  const anchor = await checkAnchor(proof, { origin, size, rootHash }, []);
  const { ledger, blockHash, time } = anchor;
  const { block = 0 } = positionFacts(anchor);
  if (place?.id !== encodeHex(blockHash) || place.time !== time || place.block !== block)
    throw new AttestryError("VERIFY_ANCHOR_HEADER", "The anchor's block is not the recorded one.");
  if (isNameOfOtherChain(name, ledger))
    throw new AttestryError(
      "VERIFY_ANCHOR_LEDGER",
      `The anchor is on ${describeLedger(ledger)}, but recorded for ${name}.`,
    );
}

async function checkToken({ origin, size, rootHash, place }: StoredProof, token: Uint8Array): Promise<void> {
  const text = encodeCheckpoint({ origin, size, rootHash, extensions: [] });
  const { serial, time } = await checkTokenStandalone(token, {
    algorithm: "SHA-256",
    digest: sha256(encodeUtf8(text)),
  });
  if (place?.id !== serial || place.time !== time)
    throw new AttestryError("VERIFY_TIME_STAMP", "The time stamp's time or serial number is not the recorded one.");
}

/**
 * Checks a time stamp token without a trust file: its own topmost certificates serve as the roots.
 * @throws as `checkTimeStamp`
 */
export async function checkTokenStandalone(token: Uint8Array, imprint: Imprint): Promise<TimeStamp> {
  const { checkTimeStamp, parseCertificate, parseTimeStampToken } = await import("@attestry/core/timestamp");
  const certificates = parseTimeStampToken(token).certificates.map(parseCertificate);
  const topCertificates = certificates.filter(
    ({ raw }) =>
      !certificates.some((candidate) => candidate.raw !== raw && equalBytes(candidate.raw.subject, raw.issuer)),
  );
  return checkTimeStamp({ token, imprint, roots: topCertificates.map(({ der }) => der) });
}

/** How many valid proofs are remembered. */
const maxCachedProofs = 10_000;

/** Returns a version of `checkStoredProof` that remembers valid proofs, so that each is checked only once. */
export function createProofCheck(): (record: StoredProof) => Promise<void> {
  const validProofIds = new LRUCache<string, true>({ max: maxCachedProofs });
  return async (record) => {
    const { ledger, kind, origin, size, rootHash, place, proof = new Uint8Array() } = record;
    const id = JSON.stringify([ledger, kind, origin, size, encodeHex(rootHash), place, encodeHex(sha256(proof))]);
    if (validProofIds.get(id)) return;
    await checkStoredProof(record);
    validProofIds.set(id, true);
  };
}
