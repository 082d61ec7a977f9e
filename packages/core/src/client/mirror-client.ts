/**
 * A mirror as a `NotaryClient`, so that verifiers and monitors query it like a notary. Any defect in a mirror's files
 * is an UNAVAILABLE_* error, never "not found".
 */
import { decodeBase64, encodeHex, encodeUtf8 } from "../bytes.ts";
import type { PublicKey } from "../crypto/index.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import { isoTime } from "../verify/step.ts";
import type { EntryPage, EntrySummary } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { type Manifest, mirrorFormat, readSignedRoot } from "./mirror-layout.ts";
import { createMirrorReader, type MirrorReader } from "./mirror-reader.ts";
import type { EntryQuery, NotaryClient } from "./notary-client.ts";
import type { MirrorCopy, NotaryStatus } from "./resources.ts";

export interface OpenedMirror {
  readonly notary: NotaryClient;
  readonly status: NotaryStatus;
  readonly mirror: MirrorCopy;
}

/**
 * Checks that the keys in the status signed the mirror's checkpoint and its map. The caller decides whether those keys
 * are trusted, as with a notary.
 * @throws UNAVAILABLE_SERVER
 */
export async function openMirror(shown: NotaryStatus, options: HttpOptions): Promise<OpenedMirror> {
  const { token, ...anonymous } = options;
  const who = `The mirror at ${options.url}`;
  const manifest = shown.mirror as Manifest | null;
  if (manifest?.format !== mirrorFormat)
    throw new AttestryError("UNAVAILABLE_SERVER", `${who} has a format that this version of Attestry cannot read.`);

  async function guarded<Value>(read: () => Value | Promise<Value>): Promise<Value> {
    try {
      return await read();
    } catch (cause) {
      if (isAttestryError(cause) && cause.data["server"] !== undefined) throw cause; // the mirror was unreachable
      const message = `${who} lacks a file, or has a damaged one. Ask the notary, or another mirror.`;
      throw new AttestryError("UNAVAILABLE_SERVER", message, { cause });
    }
  }

  const root = await guarded(() => readSignedRoot(decodeBase64(manifest.root), shown));
  const { size, rootHash, asOf, checkpoint } = root;
  const status = { ...shown, treeSize: size, rootHash: encodeHex(rootHash), checkpointTime: isoTime(asOf) };
  const reader = await guarded(() => createMirrorReader(createSend(anonymous), status, manifest, root));

  async function ofEntry<Value>(index: number, end: number, read: (index: number) => Promise<Value>): Promise<Value> {
    if (index < end) return guarded(() => read(index));
    throw new AttestryError("UNAVAILABLE_LOG", `${who} is as of ${isoTime(asOf)}, and does not cover entry ${index}.`);
  }

  async function unsupported(): Promise<never> {
    throw new AttestryError("UNAVAILABLE_SERVER", `${who} only checks proofs and files. Ask the notary for this.`);
  }

  const notary: NotaryClient = {
    status: async () => status,
    receiptKey: async () => root.receipt.evidence.receiptKey as PublicKey,
    newestCheckpoint: async () => ({ origin: status.origin, size, rootHash, note: encodeUtf8(checkpoint) }),
    entry: (index) => ofEntry(index, size, reader.entry),
    proofFile: (index) => ofEntry(index, size, reader.proofFile),
    async statusProof(index) {
      const proof = await ofEntry(index, root.stated.covered.size, reader.statusProof);
      if (proof !== undefined) return proof;
      const message = "The entry was registered after the time as of which its issuer is revoked.";
      throw new AttestryError("POLICY_ISSUER_REVOKED", message);
    },
    recordStatusProof: (name) => guarded(() => reader.recordStatusProof(name)),
    find: (query) => (query.digest || query.relatesTo ? guarded(() => find(reader, query)) : unsupported()),
    anchors: async (limit) => (await guarded(reader.anchors)).slice(0, limit),
    listIssuers: () => guarded(reader.revokedIssuers),
    checkReady: unsupported,
    compareCheckpoint: unsupported,
    register: unsupported,
    history: unsupported,
    reportScans: unsupported,
    addIssuer: unsupported,
    revokeIssuer: unsupported,
  };
  return { notary, status, mirror: { asOf, checkpoint } };
}

/** The query must have `digest` or `relatesTo`. */
async function find(reader: MirrorReader, query: EntryQuery): Promise<EntryPage> {
  const { digest, relatesTo, issuer, limit = 50, cursor = Number.POSITIVE_INFINITY } = query;
  const all = await (relatesTo ? reader.about([relatesTo], issuer) : reader.withDigest(digest as Uint8Array));
  const entries: EntrySummary[] = [];
  for (const index of all.filter((one) => one < Number(cursor))) {
    if (entries.length === limit) return { entries, next: String(index + 1) };
    const entry = await reader.entry(index);
    if (matches(entry, query)) entries.push(entry);
  }
  return { entries };
}

function matches(entry: EntrySummary, { digest, issuer, subject, from, to }: EntryQuery): boolean {
  const time = new Date(entry.registeredAt);
  if ((from && time < from) || (to && time >= to) || (digest && entry.hash !== encodeHex(digest))) return false;
  return (issuer ?? entry.issuer) === entry.issuer && (subject ?? entry.subject) === entry.subject;
}
