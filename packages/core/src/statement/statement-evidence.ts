/**
 * Material in a signed statement's unprotected header that shows whose key signed it. Proof files store it; the log
 * does not.
 */
import { asArray, asBytes, asText, type CborMap } from "../cose/cbor.ts";
import type { PublicKey } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { headerLabels } from "./header-labels.ts";
import { encodeKccs, parseKccs } from "./kccs.ts";

/** Evidence of who owns the key. It is in the unprotected header, and is untrusted until checked. */
export interface Evidence {
  /** The issuer's raw key; its thumbprint must be the statement's `kid`. */
  readonly coseKey?: PublicKey;
  /** X.509 certificates (DER), the issuer's first; the first one's hash must be the statement's `x5t`. */
  readonly chain?: readonly Uint8Array[];
  /** The signed note of the checkpoint that the statement quotes, with any cosignatures. */
  readonly checkpointAfter?: Uint8Array;
  /** For an extract from a register: the record's history (docs/format/register.md). */
  readonly history?: Uint8Array;
  /** For a paper of a register that is not public: its hidden claims (`hidden-claims.ts`). */
  readonly opening?: Uint8Array;
  /** Whether `history` was read from the label `newerHistory`. It is written back under the same label. */
  readonly isNewerHistory?: boolean;
  /** Beside `history`, on a Clique chain: the headers by which the other validators agreed to its ledger's block. */
  readonly ledgerHeaders?: readonly Uint8Array[] | undefined;
  /** For a recording: hardware evidence of the code that had the key (`encodeEvidenceBundle`). */
  readonly hardware?: Uint8Array;
  /**
   * A bundle of collateral for `hardware`, obtained at registration because the original collateral was missing or had
   * expired.
   */
  readonly collateral?: Uint8Array;
  /** Renewals. Each covers an earlier state of the proof with newer algorithms (docs/format/renewal.md). */
  readonly renewals?: readonly Uint8Array[];
  /** A status proof: at a stated time, no later statement had superseded or revoked this one (docs/format/map.md). */
  readonly status?: Uint8Array | undefined;
  /** A folder's manifest lists the file, which was notarized before that manifest was made. */
  readonly isListed?: true;
  /** For a statement by the notary itself: the operator statement, which names its keys (docs/format/authority.md). */
  readonly operator?: Uint8Array | undefined;
  /**
   * In a notary's answer: a sentence that says why the notary may not know all later statements. It means nothing in a
   * saved proof.
   */
  readonly laterUnknown?: string | undefined;
}

/** The size limit of a signed note in bytes: enough for about ten cosignatures with ML-DSA-44. */
export const maxNoteLength = 65_535;

export function encodeEvidence(evidence: Evidence): CborMap {
  const unprotected: CborMap = new Map();
  if (evidence.coseKey !== undefined) unprotected.set(headerLabels.kccs, encodeKccs(evidence.coseKey));
  const [leafCertificate, ...intermediates] = evidence.chain ?? [];
  // RFC 9360 §2: one certificate is a byte string, several are an array.
  if (leafCertificate !== undefined)
    unprotected.set(
      headerLabels.x5chain,
      intermediates.length === 0 ? leafCertificate : [leafCertificate, ...intermediates],
    );
  if (evidence.checkpointAfter !== undefined) unprotected.set(headerLabels.checkpointAfter, evidence.checkpointAfter);
  if (evidence.history !== undefined)
    unprotected.set(evidence.isNewerHistory ? headerLabels.newerHistory : headerLabels.history, evidence.history);
  if (evidence.opening !== undefined) unprotected.set(headerLabels.opening, evidence.opening);
  if (evidence.ledgerHeaders?.length) unprotected.set(headerLabels.ledgerHeaders, [...evidence.ledgerHeaders]);
  if (evidence.hardware !== undefined) unprotected.set(headerLabels.hardware, evidence.hardware);
  if (evidence.collateral !== undefined) unprotected.set(headerLabels.collateral, evidence.collateral);
  if (evidence.renewals?.length) unprotected.set(headerLabels.renewals, [...evidence.renewals]);
  if (evidence.status !== undefined) unprotected.set(headerLabels.status, evidence.status);
  if (evidence.isListed) unprotected.set(headerLabels.listed, true);
  if (evidence.operator !== undefined) unprotected.set(headerLabels.operator, evidence.operator);
  if (evidence.laterUnknown !== undefined) unprotected.set(headerLabels.laterUnknown, evidence.laterUnknown);
  return unprotected;
}

/** The issuer's key or chain, and the quoted checkpoint, from an unprotected header. @throws MALFORMED_STATEMENT, MALFORMED_KEY */
export function parseEvidence(unprotected: CborMap): Evidence {
  const code = "MALFORMED_STATEMENT";
  const kccs = unprotected.get(headerLabels.kccs);
  const x5chain = unprotected.get(headerLabels.x5chain);
  const note = unprotected.get(headerLabels.checkpointAfter);
  const history = unprotected.get(headerLabels.newerHistory) ?? unprotected.get(headerLabels.history);
  const evidence: { -readonly [Member in keyof Evidence]: Evidence[Member] } = {};
  if (kccs !== undefined) evidence.coseKey = parseKccs(kccs, code);
  if (x5chain !== undefined) {
    const items = x5chain instanceof Uint8Array ? [x5chain] : asArray(x5chain, "The x5chain", code);
    evidence.chain = items.map((item) => asBytes(item, "A certificate", code));
  }
  if (history !== undefined) evidence.history = asBytes(history, "The record's history", code);
  if (unprotected.has(headerLabels.newerHistory)) evidence.isNewerHistory = true;
  const opening = unprotected.get(headerLabels.opening);
  if (opening !== undefined) evidence.opening = asBytes(opening, "The opening", code);
  const hardware = unprotected.get(headerLabels.hardware);
  if (hardware !== undefined) evidence.hardware = asBytes(hardware, "The hardware evidence", code);
  const collateral = unprotected.get(headerLabels.collateral);
  if (collateral !== undefined) evidence.collateral = asBytes(collateral, "The later collateral", code);
  if (note !== undefined) {
    evidence.checkpointAfter = asBytes(note, "The quoted checkpoint's note", code);
    if (evidence.checkpointAfter.length > maxNoteLength)
      throw new AttestryError(code, `The quoted checkpoint's note has at most ${maxNoteLength} bytes.`);
  }
  for (const name of ["renewals", "ledgerHeaders"] as const) {
    const list = unprotected.get(headerLabels[name]);
    if (list !== undefined)
      evidence[name] = asArray(list, `The ${name}`, code).map((item) => asBytes(item, `One of the ${name}`, code));
  }
  const status = unprotected.get(headerLabels.status);
  if (status !== undefined) evidence.status = asBytes(status, "The status proof", code);
  if (unprotected.has(headerLabels.listed)) evidence.isListed = true;
  const operator = unprotected.get(headerLabels.operator);
  if (operator !== undefined) evidence.operator = asBytes(operator, "The operator statement", code);
  const laterUnknown = unprotected.get(headerLabels.laterUnknown);
  if (laterUnknown !== undefined) evidence.laterUnknown = asText(laterUnknown, "The notary's reservation", code);
  return evidence;
}
