/**
 * COSE Receipts (RFC 9942) over an RFC 9162 SHA-256 tree. The log signs the root once for all entries of a checkpoint,
 * so the signed header names the log and the time but no entry; the inclusion proof is in the unprotected header.
 *
 * The signature covers the root and not the tree size, so our receipts include the checkpoint of the same
 * tree, whose signature covers both. `verify()` checks the receipt and the checkpoint.
 */

import {
  asArray,
  asBytes,
  asInteger,
  asMap,
  asText,
  type CborMap,
  type CborValue,
  decodeCbor,
  encodeCbor,
} from "../cose/cbor.ts";
import { algorithmFromCose, coseAlgorithm } from "../cose/cose-key.ts";
import { critLabel, encodeSign1, parseSign1, type Sign1, sigStructure } from "../cose/sign1.ts";
import type { Algorithm, PublicKey } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { ifValid } from "../fallback.ts";
import { rootFromInclusion } from "../merkle/check-proof.ts";
import { isRehearsalOrigin } from "../note/rehearsal-origin.ts";
import { parseVerifierKey } from "../note/vkey.ts";
import { isAllVisible } from "../text/invisible-characters.ts";
import { findUnknownCritical, type UnknownFeature } from "../unknown-feature.ts";
import { cwtClaimKeys, findDamagedLabel, headerLabels } from "./header-labels.ts";
import { encodeInheritedEvidence, type InheritedEvidence, parseInheritedEvidence } from "./inherited-evidence.ts";
import { encodeKccs, parseKccs } from "./kccs.ts";

const code = "MALFORMED_RECEIPT";

/** `vds` 1: RFC9162_SHA256 (RFC 9942 §4). Its proofs' labels in `vdp`: -1 inclusion, -2 consistency. */
const rfc9162Sha256 = 1;
const inclusionLabel = -1;
const maxPathLength = 64;
/**
 * The maximum number of anchors, and of time stamps, in a receipt: each needs signature checks, and the file may be
 * hostile.
 */
const maxTimeProofs = 16;

/** The claims that the log signs together with the root. */
export interface ReceiptClaims {
  /** CWT `iss` and `sub`: the log's origin, as its checkpoints name it. */
  readonly origin: string;
  /** RFC 9679 thumbprint of the log's receipt key: 32 bytes. */
  readonly keyThumbprint: Uint8Array;
  /** CWT `iat`: the log's own clock, whole seconds since 1970. Never before that of an earlier checkpoint. */
  readonly time: number;
}

/** Evidence of one tree head, in the receipt's unprotected header. Each part is verified separately. */
export interface TreeEvidence {
  /** C2SP checkpoint of the same tree: a signed note with its cosignatures, as UTF-8. */
  readonly checkpoint?: Uint8Array;
  /** The log's receipt key, for trust on first use. */
  readonly receiptKey?: PublicKey;
  /** The log's C2SP verifier keys, for trust on first use. */
  readonly verifierKeys?: readonly string[];
  /** All changes of the log's keys, oldest first. */
  readonly keyChanges?: readonly Uint8Array[] | undefined;
  /** Anchor proofs of the checkpoint, each its own CBOR. */
  readonly anchors?: readonly Uint8Array[];
  /** RFC 3161 tokens of the checkpoint, DER. */
  readonly timeStamps?: readonly Uint8Array[];
  /** Evidence of the same tree under the log's earlier names, the oldest first. */
  readonly inherited?: readonly InheritedEvidence[] | undefined;
}

export interface Receipt {
  readonly algorithm: Exclude<Algorithm, "ML-DSA-44">;
  /** The claims that the log made; each is undefined if a third party's receipt omits it. */
  readonly claims: { readonly iss?: string; readonly sub?: string; readonly iat?: number; readonly kid?: Uint8Array };
  readonly size: number;
  readonly index: number;
  readonly path: readonly Uint8Array[];
  readonly protectedBytes: Uint8Array;
  readonly signature: Uint8Array;
  readonly evidence: TreeEvidence;
  /** Set only in a proof file: a critical header that this version does not know. */
  readonly unknownFeature?: UnknownFeature | undefined;
}

/** The signed header that all receipts of one checkpoint share. */
export function encodeReceiptHeader(claims: ReceiptClaims): Uint8Array {
  const cwt: CborMap = new Map<number, CborValue>([
    [cwtClaimKeys.iss, claims.origin],
    [cwtClaimKeys.sub, claims.origin],
    [cwtClaimKeys.iat, claims.time],
  ]);
  return encodeCbor(
    new Map<number, CborValue>([
      [headerLabels.alg, coseAlgorithm.ES256],
      [headerLabels.kid, claims.keyThumbprint],
      [headerLabels.cwtClaims, cwt],
      [headerLabels.vds, rfc9162Sha256],
    ]),
  );
}

/** The bytes that the log signs, once per checkpoint: the detached payload is the root hash (RFC 9942 §5.2.1). */
export function receiptToBeSigned(protectedBytes: Uint8Array, rootHash: Uint8Array): Uint8Array {
  return sigStructure(protectedBytes, rootHash);
}

export interface ReceiptParts extends TreeEvidence {
  readonly protectedBytes: Uint8Array;
  readonly signature: Uint8Array;
  readonly size: number;
  readonly index: number;
  readonly path: readonly Uint8Array[];
}

export function encodeReceipt(parts: ReceiptParts): Uint8Array {
  // RFC 9942's CDDL requires at least one hash; the tree of one entry has none, and its path is the empty array.
  return encodeWithInclusion(parts, encodeCbor([parts.size, parts.index, [...parts.path]]));
}

export type SharedReceiptFields = Omit<ReceiptParts, "index" | "path">;

export function encodeWithInclusion(parts: SharedReceiptFields, inclusion: Uint8Array): Uint8Array {
  const unprotected: CborMap = new Map([[headerLabels.vdp, new Map([[inclusionLabel, [inclusion]]])]]);
  addTreeEvidence(unprotected, parts);
  return encodeSign1({ protectedBytes: parts.protectedBytes, unprotected, payload: null, signature: parts.signature });
}

/** The same receipt with other evidence beside it, e.g. a checkpoint that was cosigned since. */
export function withTreeEvidence(receipt: Receipt, evidence: TreeEvidence): Uint8Array {
  const { protectedBytes, signature, size, index, path } = receipt;
  return encodeReceipt({ protectedBytes, signature, size, index, path, ...receipt.evidence, ...evidence });
}

/**
 * The receipt's inherited evidence, in the shape of one receipt for each predecessor. These share its tree and its path.
 * They have no key and no time, since the receipt's signature is not the predecessor's.
 */
export function listInheritedReceipts(receipt: Receipt): Receipt[] {
  const { inherited = [] } = receipt.evidence;
  return inherited.map(({ origin, ...evidence }) => ({ ...receipt, claims: { iss: origin }, evidence }));
}

/** The receipts, and then their inherited ones: all that may have a cosignature, an anchor or a time stamp. */
export function withInheritedReceipts(receipts: readonly Receipt[]): Receipt[] {
  return [...receipts, ...receipts.flatMap(listInheritedReceipts)];
}

function addTreeEvidence(unprotected: CborMap, evidence: TreeEvidence): void {
  const { checkpoint, receiptKey, keyChanges, anchors, timeStamps, inherited } = evidence;
  // A rehearsal's proofs omit the log's keys, so that they cannot be verified by themselves.
  const verifierKeys = evidence.verifierKeys?.filter((key) => !isRehearsalOrigin(key.slice(0, key.indexOf("+"))));
  if (receiptKey) unprotected.set(headerLabels.kccs, encodeKccs(receiptKey));
  if (checkpoint) unprotected.set(headerLabels.checkpoint, checkpoint);
  if (verifierKeys && verifierKeys.length > 0) unprotected.set(headerLabels.verifierKeys, [...verifierKeys]);
  if (keyChanges && keyChanges.length > 0) unprotected.set(headerLabels.keyChanges, [...keyChanges]);
  if (anchors && anchors.length > 0) unprotected.set(headerLabels.anchors, [...anchors]);
  if (timeStamps && timeStamps.length > 0) unprotected.set(headerLabels.timeStamps, [...timeStamps]);
  if (inherited && inherited.length > 0) unprotected.set(headerLabels.inherited, encodeInheritedEvidence(inherited));
}

/** Reads a receipt strictly; checks no signature. @throws MALFORMED_RECEIPT, VERIFY_ALGORITHM */
export function parseReceipt(bytes: Uint8Array): Receipt {
  return receiptFromSign1(parseSign1(bytes, code));
}

/**
 * Reads a receipt for a verifier. Undefined for one of another kind of tree or signature, which proves nothing here.
 * @throws as `parseReceipt`
 */
export function readReceipt(bytes: Uint8Array): Receipt | undefined {
  const sign1 = parseSign1(bytes, code, { understood: "deferred" });
  const header = sign1.protectedHeader;
  const [vds, algorithm] = [header.get(headerLabels.vds), header.get(headerLabels.alg)];
  if (typeof vds === "number" && vds !== rfc9162Sha256) return undefined;
  if (typeof algorithm === "number" && ifValid(() => algorithmFromCose(algorithm)) === undefined) return undefined;
  const receipt = receiptFromSign1(sign1);
  const unknownFeature = findUnknownCritical("receipt", header.get(critLabel));
  return unknownFeature === undefined ? receipt : { ...receipt, unknownFeature };
}

function receiptFromSign1({ protectedBytes, protectedHeader, unprotected, payload, signature }: Sign1): Receipt {
  if (payload !== null) throw new AttestryError(code, "A receipt's payload is detached.");
  if (protectedHeader.get(headerLabels.vds) !== rfc9162Sha256) {
    throw new AttestryError(code, "The receipt is not for an RFC 9162 SHA-256 tree (vds 1).");
  }
  const proofs = asMap(unprotected.get(headerLabels.vdp), "The receipt's proofs (396)", code);
  const inclusions = asArray(proofs.get(inclusionLabel), "The inclusion proofs", code);
  if (inclusions.length !== 1) throw new AttestryError(code, "The receipt must hold exactly one inclusion proof.");
  return {
    algorithm: algorithmFromCose(protectedHeader.get(headerLabels.alg)),
    claims: parseReceiptClaims(protectedHeader),
    ...parseInclusion(asBytes(inclusions[0], "The inclusion proof", code)),
    protectedBytes,
    signature,
    evidence: parseTreeEvidence(unprotected),
  };
}

function parseInclusion(bytes: Uint8Array): Pick<Receipt, "size" | "index" | "path"> {
  const [size, index, path, ...rest] = asArray(decodeCbor(bytes, { code }), "The inclusion proof", code);
  const hashes = asArray(path, "The inclusion path", code).map((hash) => asBytes(hash, "A hash of the path", code, 32));
  if (rest.length > 0 || hashes.length > maxPathLength)
    throw new AttestryError(code, "An inclusion proof is [size, index, path].");
  return {
    size: asInteger(size, "The tree size", code, 1),
    index: asInteger(index, "The leaf index", code),
    path: hashes,
  };
}

function parseReceiptClaims(header: CborMap): Receipt["claims"] {
  const cwt = header.has(headerLabels.cwtClaims)
    ? asMap(header.get(headerLabels.cwtClaims), "The CWT claims", code)
    : new Map();
  const iss = cwt.has(cwtClaimKeys.iss) ? asText(cwt.get(cwtClaimKeys.iss), "The receipt's iss", code) : undefined;
  if (iss !== undefined && !isAllVisible(iss))
    throw new AttestryError(code, "The receipt's iss has a control character or an invisible one.");
  return {
    ...(iss === undefined ? {} : { iss }),
    ...(cwt.has(cwtClaimKeys.sub) ? { sub: asText(cwt.get(cwtClaimKeys.sub), "The receipt's sub", code) } : {}),
    ...(cwt.has(cwtClaimKeys.iat) ? { iat: asInteger(cwt.get(cwtClaimKeys.iat), "The receipt's iat", code) } : {}),
    ...(header.has(headerLabels.kid) ? { kid: asBytes(header.get(headerLabels.kid), "The receipt's kid", code) } : {}),
  };
}

function parseTreeEvidence(unprotected: CborMap): TreeEvidence {
  const readList = (key: number | string, description: string): CborValue[] | undefined =>
    unprotected.has(key) ? asArray(unprotected.get(key), description, code) : undefined;
  const readProofsOfTime = (key: string, description: string): Uint8Array[] | undefined => {
    const items = readList(key, description);
    if (items !== undefined && items.length > maxTimeProofs)
      throw new AttestryError(code, `${description}: there may be at most ${maxTimeProofs}.`);
    return items?.map((item) => asBytes(item, description, code));
  };
  const checkpoint = unprotected.get(headerLabels.checkpoint);
  const kccs = unprotected.get(headerLabels.kccs);
  if (findDamagedLabel(unprotected) !== undefined) throw new AttestryError(code, "The receipt has an unknown header.");
  // A vkey contains the hash of its own key, so parsing it detects damage that no signature covers.
  const verifierKeys = readList(headerLabels.verifierKeys, "The verifier keys")?.map(
    (item) => parseVerifierKey(asText(item, "A verifier key", code)).text,
  );
  const keyChanges = readList(headerLabels.keyChanges, "The key changes")?.map((item) =>
    asBytes(item, "A key change", code),
  );
  const anchors = readProofsOfTime(headerLabels.anchors, "The anchors");
  const timeStamps = readProofsOfTime(headerLabels.timeStamps, "The time stamps");
  return {
    ...(checkpoint === undefined ? {} : { checkpoint: asBytes(checkpoint, "The checkpoint", code) }),
    ...(kccs === undefined ? {} : { receiptKey: parseKccs(kccs, code) }),
    ...(verifierKeys === undefined ? {} : { verifierKeys }),
    ...(keyChanges === undefined ? {} : { keyChanges }),
    ...(anchors === undefined ? {} : { anchors }),
    ...(timeStamps === undefined ? {} : { timeStamps }),
    ...(unprotected.has(headerLabels.inherited) && {
      inherited: parseInheritedEvidence(unprotected.get(headerLabels.inherited)),
    }),
  };
}

/**
 * The root hash that the receipt's inclusion proof gives for that leaf: the receipt's signature must be over this hash.
 * @throws VERIFY_INCLUSION
 */
export function receiptRoot(receipt: Receipt, leafHash: Uint8Array): Uint8Array {
  return rootFromInclusion({ index: receipt.index, size: receipt.size, leafHash, path: receipt.path });
}
