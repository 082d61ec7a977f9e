/** Shared by the writer and the readers of a mirror: its file names, keys and values (docs/format/mirror.md). */

import { concatBytes, decodeUtf8, encodeUtf8, equalBytes } from "../bytes.ts";
import { keyThumbprint, thumbprintUri } from "../cose/cose-key.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { trustedLog } from "../log-keys/follow-keys.ts";
import type { KeyHistory } from "../log-keys/key-history.ts";
import { encodeUint48, parseUint48 } from "../map/map-keys.ts";
import { keyLength } from "../map/map-tree.ts";
import { type PageLink, pageNameOf, parsePage, type TreeFork, type TreeLeaf } from "../map/paged-tree.ts";
import { hashRevokedIssuers } from "../map/revoked-issuers.ts";
import { readStatedRoot, type StatedRoot } from "../map/root-statement.ts";
import { leafHash } from "../merkle/hash.ts";
import { parseProofFile } from "../statement/proof-file.ts";
import { type Receipt, receiptRoot } from "../statement/receipt.ts";
import { storedFileIssuer } from "../statement/reserved-claims.ts";
import type { Statement } from "../statement/statement.ts";
import { emptyTrust } from "../trust/trust-file.ts";
import { checkIssuerSignature } from "../verify/check-issuer.ts";
import { checkTree } from "../verify/check-tree.ts";
import type { EnrolledIssuer } from "./api-types.ts";
import type { MirrorCopy } from "./notary-status.ts";

export const mirrorFormat = 1;

export const treeNames = ["map", "index", "heads"] as const;
export type TreeName = (typeof treeNames)[number];

/** For each tree that is not empty, the name of its root's file. */
export type MirrorRoots = { readonly [tree in TreeName]?: string | undefined };

/** The member `mirror` of the file `v1/status`. */
export interface MirrorManifest extends MirrorRoots {
  readonly format: number;
  /** The newest generation of files that the published mirror may refer to. */
  readonly generation: number;
  /** The proof file of the map's root statement, in base64. */
  readonly root: string;
}

export function pagePath(tree: TreeName, link: PageLink): string {
  return `data/${pageNameOf(link)}.${tree}`;
}

/** Reads and checks a tree's files, and caches the most recently used. */
export function createPageLoader(
  tree: TreeName,
  read: (path: string) => Promise<Uint8Array>,
): (link: PageLink) => Promise<TreeLeaf | TreeFork> {
  const getOrLoad = createLruCache<TreeLeaf | TreeFork>();
  return (link) => getOrLoad(pageNameOf(link), async () => parsePage(await read(pagePath(tree, link)), link));
}

const cacheSize = 64;

/** An LRU cache of results. A failure is not cached. */
export function createLruCache<Value>(): (name: string, load: () => Promise<Value>) => Promise<Value> {
  const cache = new Map<string, Promise<Value>>();
  return (name, load) => {
    const cachedValue = cache.get(name);
    const value = cachedValue ?? load();
    if (cachedValue === undefined) value.catch(() => cache.delete(name)); // harmless: awaited elsewhere
    cache.delete(name);
    cache.set(name, value);
    if (cache.size > cacheSize) cache.delete(cache.keys().next().value as string);
    return value;
  };
}

const hashedKey = (kind: string, part: Uint8Array = new Uint8Array()): Uint8Array =>
  sha256(concatBytes(encodeUtf8(`${kind}\n`), part));

/** The keys of the tree `index`. */
export const indexKeys = {
  /** The indexes of the entries with that hash. Those of files that were only stored have a key of their own. */
  file: (digest: Uint8Array, issuer?: string): Uint8Array =>
    hashedKey(issuer === storedFileIssuer ? "stored" : "file", digest),
  /** The key or the certificates that a statement names. */
  signer: ({ kind, thumbprint }: Statement["key"]): Uint8Array => hashedKey(kind, thumbprint),
  /** The rule file with that hash. */
  rules: (digest: Uint8Array): Uint8Array => hashedKey("rules", digest),
  list: (name: "issuers" | "anchors"): Uint8Array => hashedKey(name),
};

/** A key made of a kind and a number. It is not hashed, so that an update changes only the tree's last few files. */
function numberedKey(kind: number, number: number): Uint8Array {
  const key = new Uint8Array(keyLength);
  key.set([kind, ...encodeUint48(number)]);
  return key;
}

/** The keys of the tree `heads`. */
export const headsKeys = {
  /** A receipt of the tree of that size, without an inclusion path or the log's keys. */
  head: (size: number): Uint8Array => numberedKey(0, size),
  /** For one entry bundle, pairs of numbers: the first entry whose proof uses a given head, and that head's size. */
  spans: (bundle: number): Uint8Array => numberedKey(1, bundle),
};

const numberLength = 6;

export function encodeNumbers(numbers: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(numbers.length * numberLength);
  for (const [position, number] of numbers.entries()) bytes.set(encodeUint48(number), position * numberLength);
  return bytes;
}

export function parseNumbers(bytes: Uint8Array = new Uint8Array()): number[] {
  const length = Math.floor(bytes.length / numberLength);
  return Array.from({ length }, (_, position) => parseUint48(bytes.subarray(position * numberLength)));
}

export type HeadSpan = readonly [from: number, size: number];

export function parseSpans(bytes: Uint8Array | undefined): HeadSpan[] {
  const numbers = parseNumbers(bytes);
  return numbers.flatMap((from, position) => (position % 2 === 0 ? [[from, numbers[position + 1] ?? 0] as const] : []));
}

/** A root statement that the log's current keys signed, with the tree of its receipt. That tree is the mirror's. */
export interface SignedRoot extends MirrorCopy {
  /** Its proof file. */
  readonly proofFile: Uint8Array;
  readonly statedRoot: StatedRoot;
  readonly receipt: Receipt;
  readonly size: number;
  readonly rootHash: Uint8Array;
}

/** @throws VERIFY_UNTRUSTED, MALFORMED_* */
export async function readSignedRoot(bytes: Uint8Array, keys: KeyHistory): Promise<SignedRoot> {
  const proof = parseProofFile(bytes);
  const [receipt] = proof.receipts;
  const { receiptKey: coseKey, checkpoint } = receipt?.evidence ?? {};
  const statedRoot = receipt && coseKey && readStatedRoot(proof.statement, receipt.index, [keyThumbprint(coseKey)]);
  const hash = leafHash(proof.statement.entry);
  if (receipt && coseKey && checkpoint && statedRoot?.covered.origin === keys.origin) {
    const { signatureCheck } = await checkIssuerSignature({ ...proof, evidence: { coseKey } });
    if (signatureCheck.status === "pass" && (await isReceiptSignedBy(keys, receipt, hash))) {
      const asOf = Math.min(statedRoot.time, receipt.claims.iat ?? statedRoot.time);
      const tree = { size: receipt.size, rootHash: receiptRoot(receipt, hash), checkpoint: decodeUtf8(checkpoint) };
      return { proofFile: bytes, statedRoot, receipt, asOf, ...tree };
    }
  }
  throw new AttestryError("VERIFY_UNTRUSTED", "The log's current keys did not sign the root of its map.");
}

/** Whether the revoked issuers in this list match the hash in the root statement. True if the statement has no hash. */
export function matchesRevokedIssuers(issuers: readonly EnrolledIssuer[], { statedRoot }: SignedRoot): boolean {
  const revoked = issuers.flatMap(({ thumbprint, revokedAt }) =>
    revokedAt === undefined ? [] : [{ thumbprint, at: Date.parse(revokedAt) / 1000 }],
  );
  return statedRoot.revokedIssuers === undefined || equalBytes(hashRevokedIssuers(revoked), statedRoot.revokedIssuers);
}

/** Whether the log's current keys signed the receipt of the entry with that leaf hash, and its checkpoint. */
export async function isReceiptSignedBy(keys: KeyHistory, receipt: Receipt, hash: Uint8Array): Promise<boolean> {
  const { origin, verifierKeys, receiptKey } = keys;
  const { anchors, timeStamps, ...evidence } = receipt.evidence;
  if (evidence.receiptKey === undefined || thumbprintUri(keyThumbprint(evidence.receiptKey)) !== receiptKey)
    return false;
  const logs = [trustedLog({ origin, verifierKeys, receiptKey }, "the log's status")];
  return (await checkTree({ ...receipt, evidence }, hash, { ...emptyTrust, logs })).isIncluded;
}
