/** The content of a proof file, for display. Nothing is verified here; `verify()` does that. */

import {
  isAttestryError,
  leafHash,
  ledgerFacts,
  type Note,
  parseCheckpoint,
  parseNote,
  parseProofFile,
  parseVerifierKey,
  positionFacts,
  type Receipt,
  readAnchor,
  receiptRoot,
  type Statement,
  withInheritedReceipts,
} from "@attestry/core";
import type { NotaryStatus } from "@attestry/core/client";
import { fallbackIf, ifValid } from "@attestry/core/internal/fallback";
import { findValidSignatures } from "../../cosignatures.ts";

/** All times are whole seconds of Unix time. */
export interface ProofContents {
  readonly statement: Statement;
  readonly leafHash: Uint8Array;
  readonly certificates: readonly CertificateContents[];
  /** The proof's first receipt. */
  readonly receipt: ReceiptContents | undefined;
  readonly cosignatures: readonly CosignatureContents[];
  readonly anchors: readonly AnchorContents[];
  readonly timeStamps: readonly { readonly time: number | undefined }[];
}

export interface CertificateContents {
  readonly subject: string;
  readonly issuer: string;
  readonly notBefore: number;
  readonly notAfter: number;
}

export interface ReceiptContents {
  readonly origin: string;
  readonly size: number;
  readonly rootHash: Uint8Array | undefined;
  readonly pathLength: number;
  /** By the log's clock. */
  readonly time: number | undefined;
}

export interface CosignatureContents {
  readonly name: string;
  /** The cosignature's time. Undefined unless the signature is valid and by a witness key that the notary lists. */
  readonly time: number | undefined;
}

export interface AnchorContents {
  /**
   * The ledger's identity and the anchor's location on it, with core's member names: `{ chainId: 1, contract: "0x…",
   * block: 12 }`.
   */
  readonly facts: Readonly<Record<string, string | number>>;
  readonly time: number;
}

/**
 * @param status the notary's status, which lists the witnesses' keys
 * @throws MALFORMED_* when it is not a proof file
 */
export async function readProofContents(bytes: Uint8Array, status: NotaryStatus | undefined): Promise<ProofContents> {
  const { statement, evidence, receipts } = parseProofFile(bytes);
  const entryLeafHash = leafHash(statement.entry);
  const anchors = withInheritedReceipts(receipts).flatMap((receipt) => receipt.evidence.anchors ?? []);
  const timeStampTokens = withInheritedReceipts(receipts).flatMap((receipt) => receipt.evidence.timeStamps ?? []);
  const [receipt] = receipts;
  const inheritedNotes = receipts.flatMap((own) => own.evidence.inherited ?? []).map(({ checkpoint }) => checkpoint);
  const notes = [...inheritedNotes, receipt?.evidence.checkpoint];
  const cosignatures = (await Promise.all(notes.map((note) => readCosignatures(note, status)))).flat();
  return {
    statement,
    leafHash: entryLeafHash,
    certificates: await readCertificates(evidence.chain ?? []),
    receipt: receipt && readReceipt(receipt, entryLeafHash),
    cosignatures: cosignatures.filter(({ name }, at) => cosignatures.findIndex((first) => first.name === name) === at),
    anchors: (await Promise.all(anchors.map(readAnchorContents))).filter((anchor) => anchor !== undefined),
    timeStamps: await Promise.all(timeStampTokens.map(readTimeStamp)),
  };
}

async function readCertificates(chain: readonly Uint8Array[]): Promise<CertificateContents[]> {
  if (chain.length === 0) return [];
  const { parseCertificate } = await import("@attestry/core/x509");
  return chain.flatMap((der) => {
    const certificate = ifValid(() => parseCertificate(der));
    return certificate === undefined ? [] : [certificate];
  });
}

function readReceipt(receipt: Receipt, entryLeafHash: Uint8Array): ReceiptContents {
  const { claims, size, path } = receipt;
  const rootHash = ifValid(() => receiptRoot(receipt, entryLeafHash));
  return { origin: claims.iss ?? "", size, rootHash, pathLength: path.length, time: claims.iat };
}

async function readCosignatures(
  checkpoint: Uint8Array | undefined,
  status: NotaryStatus | undefined,
): Promise<CosignatureContents[]> {
  const note = checkpoint && ifValid(() => parseNote(checkpoint));
  if (note === undefined) return [];
  return Promise.all(
    cosignersOf(note).map(async (name) => ({ name, time: await findCosignatureTime(note, name, status) })),
  );
}

/** The signers besides the log, each once. */
function cosignersOf(note: Note): string[] {
  const origin = ifValid(() => parseCheckpoint(note.text))?.origin;
  return [...new Set(note.signatures.map(({ name }) => name))].filter((name) => name !== origin);
}

async function findCosignatureTime(
  note: Note,
  name: string,
  status: NotaryStatus | undefined,
): Promise<number | undefined> {
  const { witnesses = [], formerWitnessKeys = [] } = status ?? {};
  const keys = [...witnesses.flatMap(({ verifierKeys }) => verifierKeys), ...formerWitnessKeys].map(parseVerifierKey);
  const [first] = await findValidSignatures(
    note,
    keys.filter((key) => key.name === name),
  );
  return first?.time;
}

async function readAnchorContents(bytes: Uint8Array): Promise<AnchorContents | undefined> {
  const anchor = await readAnchor(bytes).catch(fallbackIf(isAttestryError, undefined));
  return anchor && { facts: { ...ledgerFacts(anchor.ledger), ...positionFacts(anchor) }, time: anchor.time };
}

async function readTimeStamp(token: Uint8Array): Promise<{ readonly time: number | undefined }> {
  const { parseTimeStampToken } = await import("@attestry/core/timestamp");
  return { time: ifValid(() => parseTimeStampToken(token).info.time) };
}
