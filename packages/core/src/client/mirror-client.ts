/**
 * A mirror as a `NotaryClient`, so that verifiers and monitors query it like a notary. Any defect in a mirror's files
 * is an UNAVAILABLE_* error, never "not found".
 */
import { decodeBase64, encodeHex, encodeUtf8 } from "../bytes.ts";
import type { PublicKey } from "../crypto/index.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import { formatIsoTime } from "../verify/run-check.ts";
import type { EntryPage, EntrySummary } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { type MirrorManifest, mirrorFormat, readSignedRoot } from "./mirror-layout.ts";
import { createMirrorReader, type MirrorReader } from "./mirror-reader.ts";
import type { EntryQuery, NotaryClient } from "./notary-client.ts";
import type { MirrorCopy, NotaryStatus } from "./notary-status.ts";

/** The registers' rules, as a mirror has them. Both methods throw UNAVAILABLE_SERVER for a damaged mirror. */
export interface MirroredRules {
  /** The hash of each register's rule file in force, by the register's name. */
  listDigests(): Promise<ReadonlyMap<string, Uint8Array>>;
  /** The rule file with that hash; undefined if the mirror has no copy of it. */
  read(digest: Uint8Array): Promise<Uint8Array | undefined>;
}

export interface MirrorConnection {
  readonly notary: NotaryClient;
  readonly status: NotaryStatus;
  readonly mirror: MirrorCopy;
  readonly mirroredRules: MirroredRules;
}

/**
 * Checks that the keys in the status signed the mirror's checkpoint and its map. The caller decides whether those keys
 * are trusted, as with a notary.
 * @throws UNAVAILABLE_SERVER
 */
export async function connectMirror(reportedStatus: NotaryStatus, options: HttpOptions): Promise<MirrorConnection> {
  const { token, ...anonymousOptions } = options;
  const mirrorLabel = `The mirror at ${options.url}`;
  const manifest = reportedStatus.mirror as MirrorManifest | null;
  if (manifest?.format !== mirrorFormat)
    throw new AttestryError(
      "UNAVAILABLE_SERVER",
      `${mirrorLabel} has a format that this version of Attestry cannot read.`,
    );

  async function withMirrorErrors<Value>(read: () => Value | Promise<Value>): Promise<Value> {
    try {
      return await read();
    } catch (cause) {
      if (isAttestryError(cause) && cause.data["server"] !== undefined) throw cause; // the mirror was unreachable
      const message = `${mirrorLabel} lacks a file, or has a damaged one. Ask the notary, or another mirror.`;
      throw new AttestryError("UNAVAILABLE_SERVER", message, { cause });
    }
  }

  const root = await withMirrorErrors(() => readSignedRoot(decodeBase64(manifest.root), reportedStatus));
  const { size, rootHash, asOf, checkpoint } = root;
  const status = {
    ...reportedStatus,
    treeSize: size,
    rootHash: encodeHex(rootHash),
    checkpointTime: formatIsoTime(asOf),
  };
  const reader = await withMirrorErrors(() => createMirrorReader(createSend(anonymousOptions), status, manifest, root));

  async function readCoveredEntry<Value>(
    index: number,
    end: number,
    read: (index: number) => Promise<Value>,
  ): Promise<Value> {
    if (index < end) return withMirrorErrors(() => read(index));
    throw new AttestryError(
      "UNAVAILABLE_LOG",
      `${mirrorLabel} is as of ${formatIsoTime(asOf)}, and does not cover entry ${index}.`,
    );
  }

  async function unsupported(): Promise<never> {
    throw new AttestryError(
      "UNAVAILABLE_SERVER",
      `${mirrorLabel} only checks proofs and files. Ask the notary for this.`,
    );
  }

  const notary: NotaryClient = {
    status: async () => status,
    receiptKey: async () => root.receipt.evidence.receiptKey as PublicKey,
    newestCheckpoint: async () => ({ origin: status.origin, size, rootHash, note: encodeUtf8(checkpoint) }),
    entry: (index) => readCoveredEntry(index, size, reader.entry),
    proofFile: (index) => readCoveredEntry(index, size, reader.proofFile),
    async statusProof(index) {
      const proof = await readCoveredEntry(index, root.statedRoot.covered.size, reader.statusProof);
      if (proof !== undefined) return proof;
      const message = "The entry was registered after the time as of which its issuer is revoked.";
      throw new AttestryError("POLICY_ISSUER_REVOKED", message);
    },
    recordStatusProof: (name) => withMirrorErrors(() => reader.recordStatusProof(name)),
    find: (query) =>
      query.digest || query.relatesTo ? withMirrorErrors(() => findEntries(reader, query)) : unsupported(),
    anchors: async (limit) => (await withMirrorErrors(reader.anchors)).slice(0, limit),
    listIssuers: () => withMirrorErrors(reader.revokedIssuers),
    checkReady: unsupported,
    compareCheckpoint: unsupported,
    register: unsupported,
    trustSources: () => Promise.reject(new AttestryError("NOT_FOUND", "A mirror does not say whom its notary trusts.")),
    history: unsupported,
    reportScans: unsupported,
    addIssuer: unsupported,
    revokeIssuer: unsupported,
  };
  const mirroredRules: MirroredRules = {
    listDigests: () => withMirrorErrors(reader.ruleDigests),
    read: (digest) => withMirrorErrors(() => reader.ruleFile(digest)),
  };
  return { notary, status, mirror: { asOf, checkpoint }, mirroredRules };
}

/** The query must have `digest` or `relatesTo`. */
async function findEntries(reader: MirrorReader, query: EntryQuery): Promise<EntryPage> {
  const { digest, relatesTo, issuer, limit = 50, cursor = Number.POSITIVE_INFINITY } = query;
  const indexes = await (relatesTo
    ? reader.findLaterEntries([relatesTo], issuer)
    : reader.findByDigest(digest as Uint8Array, issuer));
  const entries: EntrySummary[] = [];
  for (const index of indexes.filter((candidate) => candidate < Number(cursor))) {
    if (entries.length === limit) return { entries, next: String(index + 1) };
    const entry = await reader.entry(index);
    if (matchesQuery(entry, query)) entries.push(entry);
  }
  return { entries };
}

function matchesQuery(entry: EntrySummary, { digest, issuer, subject, from, to }: EntryQuery): boolean {
  const time = new Date(entry.registeredAt);
  if ((from && time < from) || (to && time >= to) || (digest && entry.hash !== encodeHex(digest))) return false;
  return (issuer ?? entry.issuer) === entry.issuer && (subject ?? entry.subject) === entry.subject;
}
