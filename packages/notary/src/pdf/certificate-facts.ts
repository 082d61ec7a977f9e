/**
 * The facts on a certificate. All but `registeredAt` are read from the entry's proof file, which the judge checks, so
 * that the certificate does not claim more than the proof shows.
 */
import {
  AttestryError,
  type Cosignature,
  checkNote,
  encodeCheckpoint,
  encodeUtf8,
  type IssuedBy,
  keyThumbprint,
  type LaterStatement,
  laterAnchorKind,
  leafHash,
  ledgerFacts,
  type ProofFile,
  parseNote,
  parseProofFile,
  positionFacts,
  type Receipt,
  readAnchor,
  receiptRoot,
  type Statement,
  sha256,
  type TimeBound,
  type Trust,
  thumbprintUri,
  type Verdict,
  withInheritedReceipts,
} from "@attestry/core";
import { type JudgeContext, judgeContent, type Standing, type Withdrawal } from "@attestry/core/client/judge";
import { isSignedWith } from "../log/cosigned-notes.ts";

/** All times are whole seconds of Unix time. */
export interface CertificateFacts {
  /** For the content that the statement names. */
  readonly verdict: Verdict;
  /** Set if the signer's enrollment was revoked. */
  readonly issuerRevocation: Withdrawal | undefined;
  readonly isSignedByNotary: boolean;
  /** The agency's name, if it has one and the notary itself signed the statement. */
  readonly signingAgency: string | undefined;
  /** Set if it signed a copy of somebody else's paper. */
  readonly copy: Pick<IssuedBy, "instrument"> | undefined;
  /** As far as the proof shows it. */
  readonly standing: Standing;
  readonly statement: Statement;
  readonly origin: string;
  readonly index: number;
  readonly leafHash: Uint8Array;
  readonly treeSize: number;
  readonly rootHash: Uint8Array;
  /** By the log's own clock. */
  readonly registeredAt: number;
  /** The earliest time by which the statement is proved to have existed, given trust in the log and its witnesses. */
  readonly notAfter: TimeBound;
  /**
   * The earliest time at which the statement can have been signed, by the clock of the log whose checkpoint it quotes.
   * Undefined without such a checkpoint.
   */
  readonly notBefore: TimeBound | undefined;
  /** The issuer's X.509 certificate, if it signed with one. */
  readonly certificate: IssuerCertificate | undefined;
  readonly cosignatures: readonly { readonly name: string; readonly time: number }[];
  readonly anchors: readonly AnchorFact[];
  readonly timeStamps: readonly TimeStampFact[];
  /** The newest last. */
  readonly laterStatements: readonly LaterStatement[];
  /** Whether the notary may lack some later statements, because it is behind or entries were lost. */
  readonly mayLackLaterStatements: boolean;
  /** The log's Ed25519 key as a C2SP verifier key, and its receipt key as an RFC 9679 thumbprint URI. */
  readonly verifierKey: string;
  readonly receiptKey: string;
}

export interface IssuerCertificate {
  readonly subject: string;
  readonly issuer: string;
  readonly notBefore: number;
  readonly notAfter: number;
}

export interface AnchorFact {
  /**
   * The ledger's identity and the anchor's location on it, with core's field names: `{ chainId: 1, contract: "0x…",
   * block: 12 }`.
   */
  readonly ledgerFields: Readonly<Record<string, string | number>>;
  readonly blockHash: Uint8Array;
  readonly time: number;
  /** Size of the anchored tree. */
  readonly size: number;
}

export interface TimeStampFact {
  readonly authority: string;
  readonly time: number;
  readonly size: number;
}

export interface EntryToCertify {
  /** The entry's proof file, as the log created it. */
  readonly proof: Uint8Array;
  /** Trust in the log and its witnesses. */
  readonly trust: Trust;
  /** The issuers whose enrollment was revoked. */
  readonly revokedIssuers: NonNullable<JudgeContext["ownIssuers"]>;
  /** When the entry was registered, by the log's clock: whole seconds of Unix time. */
  readonly registeredAt: number;
}

/**
 * @throws POLICY_FORBIDDEN if the signer was not entitled to the statement; FATAL_CORRUPT when the proof is not valid,
 *   or its log is not trusted. Then nothing may be certified.
 */
export async function readCertificateFacts({
  proof: bytes,
  trust,
  revokedIssuers,
  registeredAt,
}: EntryToCertify): Promise<CertificateFacts> {
  const proof = parseProofFile(bytes);
  const { statement } = proof;
  const context = { trust, pins: { list: () => [], add() {} }, ownIssuers: revokedIssuers };
  const {
    verdict,
    standing,
    report,
    reason,
    ended: issuerRevocation,
    contact,
  } = await judgeContent({ proof: bytes, digest: statement.digest, isOfEntry: true }, context);
  if (reason?.code === "VERIFY_AUTHORITY")
    throw new AttestryError("POLICY_FORBIDDEN", `This entry is not certified. ${reason.detail}`);
  const receipt = proof.receipts.find(({ size }) => size === report?.entry?.treeSize);
  const isRefused = verdict === "invalid" || verdict === "untrusted";
  if (isRefused || receipt === undefined || report?.entry === undefined || report.notAfter === undefined) {
    throw new AttestryError("FATAL_CORRUPT", `The entry's proof is not valid: ${report?.summary} Run attestry audit.`);
  }
  const { origin, index, treeSize } = report.entry;
  const entryLeafHash = leafHash(statement.entry);
  const allReceipts = withInheritedReceipts(proof.receipts);
  const [certificate, cosignatures, anchors, timeStamps] = await Promise.all([
    readCertificate(proof),
    readCosignatures([receipt, ...allReceipts.slice(proof.receipts.length)], trust),
    Promise.all(allReceipts.flatMap(({ evidence }) => (evidence.anchors ?? []).map(readAnchorFact))),
    Promise.all(
      allReceipts.flatMap((ownerReceipt) =>
        (ownerReceipt.evidence.timeStamps ?? []).map((token) => readTimeStampFact(token, ownerReceipt, entryLeafHash)),
      ),
    ),
  ]);
  return {
    verdict,
    issuerRevocation,
    isSignedByNotary: report.issuedBy?.role === "notary",
    signingAgency: report.issuedBy?.role === "notary" ? report.issuedBy.name : undefined,
    copy: report.issuedBy?.capacity === "copy" ? report.issuedBy : undefined,
    standing,
    statement,
    origin,
    index,
    leafHash: entryLeafHash,
    treeSize,
    rootHash: receiptRoot(receipt, entryLeafHash),
    registeredAt,
    notAfter: report.notAfter,
    notBefore: report.notBefore,
    certificate,
    cosignatures: cosignatures.map(({ key, timestamp }) => ({ name: key.name, time: timestamp })),
    anchors: anchors.filter((anchor) => anchor !== undefined),
    timeStamps,
    laterStatements: report.later.toSorted((a, b) => a.index - b.index),
    mayLackLaterStatements: contact !== "reached",
    verifierKey: receipt.evidence.verifierKeys?.[0] ?? "",
    receiptKey: receipt.evidence.receiptKey ? thumbprintUri(keyThumbprint(receipt.evidence.receiptKey)) : "",
  };
}

async function readCertificate({ evidence }: ProofFile): Promise<IssuerCertificate | undefined> {
  const leaf = evidence.chain?.[0];
  if (leaf === undefined) return undefined;
  const { subject, issuer, notBefore, notAfter } = (await import("@attestry/core/x509")).parseCertificate(leaf);
  return { subject, issuer, notBefore, notAfter };
}

/** The earliest cosignature of each known witness. A witness may have two, since it may sign with two keys. */
async function readCosignatures(receipts: readonly Receipt[], trust: Trust): Promise<Cosignature[]> {
  const cosignatures: Cosignature[] = [];
  for (const note of receipts.flatMap(({ evidence }) => (evidence.checkpoint ? parseNote(evidence.checkpoint) : []))) {
    const signingWitnesses = trust.witnesses.filter((key) => isSignedWith(note, key));
    if (signingWitnesses.length > 0) cosignatures.push(...(await checkNote(note, signingWitnesses)).cosignatures);
  }
  const cosignatureByName = new Map(
    cosignatures
      .toSorted((a, b) => b.timestamp - a.timestamp)
      .map((cosignature) => [cosignature.key.name, cosignature]),
  );
  return [...cosignatureByName.values()].toSorted((a, b) => a.timestamp - b.timestamp);
}

/** `verify()` refuses an inconsistent anchor; whether the block is on the chain is for the reader to check. */
async function readAnchorFact(bytes: Uint8Array): Promise<AnchorFact | undefined> {
  if (laterAnchorKind(bytes) !== undefined) return undefined;
  const anchor = await readAnchor(bytes);
  const { ledger, blockHash, time, checkpoint } = anchor;
  return { ledgerFields: { ...ledgerFacts(ledger), ...positionFacts(anchor) }, blockHash, time, size: checkpoint.size };
}

/** As with anchors, the reader decides whether to trust the authority. */
async function readTimeStampFact(
  token: Uint8Array,
  receipt: Receipt,
  entryLeafHash: Uint8Array,
): Promise<TimeStampFact> {
  const { checkTimeStamp, parseTimeStampToken } = await import("@attestry/core/timestamp");
  const { certificates } = parseTimeStampToken(token);
  const origin = receipt.claims.iss ?? "";
  const text = encodeCheckpoint({
    origin,
    size: receipt.size,
    rootHash: receiptRoot(receipt, entryLeafHash),
    extensions: [],
  });
  const imprint = { algorithm: "SHA-256", digest: sha256(encodeUtf8(text)) } as const;
  const { authority, time, accuracy = 0 } = await checkTimeStamp({ token, imprint, roots: certificates });
  return { authority, time: time + Math.ceil(accuracy), size: receipt.size };
}
