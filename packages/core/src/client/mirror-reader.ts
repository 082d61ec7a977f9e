/** Builds from a mirror's files what a notary would answer: proof files, status proofs and lists of entries. */
import { decodeBase64, encodeBase64Url, encodeHex, equalBytes } from "../bytes.ts";
import { asMap, decodeCbor } from "../cose/cbor.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { anyObject, tryParseJson, v } from "../json/json-schema.ts";
import { issuerId, laterEntriesKey, laterIssuersKey, parseEntryList, parseIssuerList } from "../map/map-keys.ts";
import { emptyMapRoot } from "../map/map-tree.ts";
import { parsePageName, searchTree, type TreeSearchResult } from "../map/paged-tree.ts";
import { precedesLoss } from "../map/root-statement.ts";
import { encodeStatusProof, keysOfEntry, keysOfRecord, type RecordName } from "../map/status-proof.ts";
import { leafHash } from "../merkle/hash.ts";
import { fullWidth } from "../merkle/tile.ts";
import { parseNote } from "../note/note.ts";
import { entryHashes } from "../statement/entry-hashes.ts";
import { encodeProofFile } from "../statement/proof-file.ts";
import { encodeReceipt, parseReceipt, type Receipt } from "../statement/receipt.ts";
import { parseStatement, type Statement } from "../statement/statement.ts";
import { type Evidence, parseEvidence } from "../statement/statement-evidence.ts";
import { formatIsoTime } from "../verify/run-check.ts";
import type { AnchorSummary, EnrolledIssuer, EntrySummary } from "./api-types.ts";
import type { Send } from "./http.ts";
import {
  createLruCache,
  createPageLoader,
  headsKeys,
  indexKeys,
  type MirrorManifest,
  matchesRevokedIssuers,
  parseNumbers,
  parseSpans,
  type SignedRoot,
  type TreeName,
} from "./mirror-layout.ts";
import type { NotaryStatus } from "./notary-status.ts";
import { loadTileTree, type TileTree } from "./tile-tree.ts";

/** Its methods may throw any error if a file is missing or damaged. Each entry index must be in the mirror's tree. */
export interface MirrorReader {
  entry(index: number): Promise<EntrySummary>;
  proofFile(index: number): Promise<Uint8Array>;
  /** Undefined if the entry was registered after its issuer was revoked. A notary gives no status proof then either. */
  statusProof(index: number): Promise<Uint8Array | undefined>;
  recordStatusProof(name: RecordName): Promise<Uint8Array>;
  /** The entries with that hash, newest first. */
  findByDigest(digest: Uint8Array, issuer?: string): Promise<number[]>;
  /** The entries that supersede or revoke one of the targets, by one issuer or by any; newest first. */
  findLaterEntries(targets: readonly Uint8Array[], issuer?: string): Promise<number[]>;
  revokedIssuers(): Promise<readonly EnrolledIssuer[]>;
  anchors(): Promise<readonly AnchorSummary[]>;
  ruleDigests(): Promise<ReadonlyMap<string, Uint8Array>>;
  ruleFile(digest: Uint8Array): Promise<Uint8Array | undefined>;
}

/** The most receipts, and the most later statements, in a proof file. */
const maxProofItems = 16;

const lostEntriesMessage =
  "The log succeeds one whose last entries were lost, and a revocation may have been among them.";
const uncoveredEntryMessage = "The entry is newer than the mirror's map of current state.";

/** @throws MALFORMED_TILE if the manifest's map is not the one that the log signed */
export function createMirrorReader(
  send: Send,
  status: NotaryStatus,
  manifest: MirrorManifest,
  root: SignedRoot,
): MirrorReader {
  const { statedRoot } = root;
  if (!equalBytes(manifest.map === undefined ? emptyMapRoot : parsePageName(manifest.map).hash, statedRoot.root))
    throw malformedTileError("Its map is not the one that the log signed.");
  const searchMap = createTreeSearch("map");
  const searchIndex = createTreeSearch("index");
  const searchHeads = createTreeSearch("heads");
  const treeCache = createLruCache<TileTree>();
  const bundleCache = createLruCache<Uint8Array[]>();
  const ruleDigestCache = createLruCache<ReadonlyMap<string, Uint8Array>>();
  const getTree = (): Promise<TileTree> => treeCache("", () => loadTileTree(send, root, malformedTileError));

  function createTreeSearch(name: TreeName): (key: Uint8Array) => Promise<TreeSearchResult> {
    const rootLink = manifest[name] === undefined ? undefined : parsePageName(manifest[name]);
    const load = createPageLoader(name, (path) => send({ path }));
    return (key) => searchTree(rootLink, key, load);
  }

  async function statementAt(entryIndex: number): Promise<Statement> {
    const bundleStart = entryIndex - (entryIndex % fullWidth);
    const entries = await bundleCache(String(bundleStart), async () => (await getTree()).entriesFrom(bundleStart));
    return parseStatement(entries[entryIndex - bundleStart] as Uint8Array);
  }

  async function headOfSize(size: number): Promise<Receipt | undefined> {
    const { value } = await searchHeads(headsKeys.head(size));
    return value && parseReceipt(value);
  }

  /** The heads of an entry's proof, the smallest first. There is at least one. */
  async function headsOf(entryIndex: number): Promise<Receipt[]> {
    const spans = parseSpans((await searchHeads(headsKeys.spans(Math.floor(entryIndex / fullWidth)))).value);
    const sizes = spans.flatMap(([from, size]) =>
      from <= entryIndex && entryIndex < size && size <= root.size ? [size] : [],
    );
    const receipts = await Promise.all(
      sizes
        .sort((a, b) => a - b)
        .slice(0, maxProofItems)
        .map(headOfSize),
    );
    if (receipts.length === 0 || receipts.includes(undefined))
      throw malformedTileError(`It has no receipt of entry ${entryIndex}.`);
    return receipts as Receipt[];
  }

  async function receiptsOf(entryIndex: number): Promise<Uint8Array[]> {
    const countSignatures = ({ evidence }: Receipt): number => parseNote(evidence.checkpoint ?? "").signatures.length;
    const { receiptKey } = root.receipt.evidence;
    const keys = { ...(receiptKey && { receiptKey }), verifierKeys: status.verifierKeys };
    const sortedHeads = (await headsOf(entryIndex)).sort((a, b) => countSignatures(b) - countSignatures(a));
    return Promise.all(
      sortedHeads.map(async (head, position) => {
        const keyChanges = position === 0 ? status.keyChanges?.map((change) => decodeBase64(change)) : undefined;
        const path = await (await getTree()).inclusionPath(entryIndex, head.size);
        return encodeReceipt({ ...head, ...head.evidence, ...keys, keyChanges, index: entryIndex, path });
      }),
    );
  }

  async function signerOf({ key }: Statement): Promise<Evidence> {
    const { value } = await searchIndex(indexKeys.signer(key));
    return value === undefined ? {} : parseEvidence(asMap(decodeCbor(value), "A signer", "MALFORMED_TILE"));
  }

  async function readQuotedCheckpoint({ after }: Statement): Promise<Evidence> {
    if (after?.origin !== status.origin || after.size > root.size) return {};
    const checkpointAfter = (await headOfSize(after.size))?.evidence.checkpoint;
    return checkpointAfter && (await (await getTree()).extendsTree(after)) ? { checkpointAfter } : {};
  }

  async function assembleProof(
    entryIndex: number,
    later: readonly Uint8Array[] = [],
    laterUnknown?: string,
  ): Promise<Uint8Array> {
    const statement = await statementAt(entryIndex);
    const [signer, quotedEvidence, receipts] = await Promise.all([
      signerOf(statement),
      readQuotedCheckpoint(statement),
      receiptsOf(entryIndex),
    ]);
    return encodeProofFile({ statement, evidence: { ...signer, ...quotedEvidence, laterUnknown }, receipts, later });
  }

  async function findLaterEntries(targets: readonly Uint8Array[], issuer?: string): Promise<number[]> {
    const entryLists: number[][] = [];
    for (const target of targets) {
      const ids =
        issuer === undefined ? parseIssuerList((await searchMap(laterIssuersKey(target))).value) : [issuerId(issuer)];
      for (const id of ids) entryLists.push(parseEntryList((await searchMap(laterEntriesKey(target, id))).value));
    }
    return entryLists.flat().sort((a, b) => b - a);
  }

  async function readList<Item>(name: "issuers" | "anchors"): Promise<readonly Item[]> {
    const list = tryParseJson((await searchIndex(indexKeys.list(name))).value, v.array(anyObject));
    if (list === undefined) throw malformedTileError(`Its list of ${name} is not valid.`);
    return list as Item[];
  }

  async function revokedIssuers(): Promise<readonly EnrolledIssuer[]> {
    const list = await readList<EnrolledIssuer>("issuers");
    if (!matchesRevokedIssuers(list, root))
      throw malformedTileError("Its list of revoked issuers is not the one that the log signed.");
    return list;
  }

  async function registrationTimeOf(entryIndex: number): Promise<number> {
    return Math.min(...(await headsOf(entryIndex)).map(({ claims }) => claims.iat ?? root.asOf));
  }

  async function isAfterRevocation(entryIndex: number, statement: Statement): Promise<boolean> {
    const revoked = await revokedIssuers();
    if (revoked.length === 0) return false;
    const chain = statement.signedChain ?? (await signerOf(statement)).chain ?? [];
    const signerThumbprints = [statement.key.thumbprint, ...chain.map(sha256)].map(encodeBase64Url);
    const time = (await registrationTimeOf(entryIndex)) * 1000;
    return revoked.some(
      ({ thumbprint, revokedAt }) => signerThumbprints.includes(thumbprint) && time > Date.parse(revokedAt ?? ""),
    );
  }

  return {
    findLaterEntries,
    entry: async (entryIndex) =>
      toEntrySummary(entryIndex, await statementAt(entryIndex), await registrationTimeOf(entryIndex)),
    async proofFile(entryIndex) {
      const statement = await statementAt(entryIndex);
      const targets = entryHashes(statement);
      // The issuer's own statements come first, so that other issuers cannot displace them.
      const indexes = new Set([
        ...(await findLaterEntries(targets, statement.issuer)),
        ...(await findLaterEntries(targets)),
      ]);
      const later = await Promise.all(
        [...indexes].slice(0, maxProofItems).map((laterIndex) => assembleProof(laterIndex)),
      );
      const isLost = precedesLoss(statedRoot.loss, entryIndex, statement);
      if (isLost) return assembleProof(entryIndex, later, lostEntriesMessage);
      return assembleProof(
        entryIndex,
        later,
        entryIndex >= statedRoot.covered.size ? uncoveredEntryMessage : undefined,
      );
    },
    async statusProof(entryIndex) {
      const statement = await statementAt(entryIndex);
      if (await isAfterRevocation(entryIndex, statement)) return undefined;
      const entry = { index: entryIndex, path: await (await getTree()).inclusionPath(entryIndex, root.size) };
      return encodeStatusProof({
        root: root.proofFile,
        entry,
        answers: await Promise.all(keysOfEntry(statement).map(searchMap)),
      });
    },
    async recordStatusProof(name) {
      const answers = await Promise.all(keysOfRecord(statedRoot.ownKeys, name).map(searchMap));
      return encodeStatusProof({ root: root.proofFile, entry: undefined, answers });
    },
    async findByDigest(digest, issuer) {
      // The tree `index` always has the list of revoked issuers. Reading it detects an emptied tree, which would
      // otherwise answer "no such file".
      await revokedIssuers();
      return parseNumbers((await searchIndex(indexKeys.file(digest, issuer))).value).reverse();
    },
    revokedIssuers,
    anchors: () => readList("anchors"),
    ruleDigests: () =>
      ruleDigestCache("", async () => {
        const { findRuleDigests } = await import("./mirror-rules.ts");
        return findRuleDigests(statedRoot, { readMap: async (key) => (await searchMap(key)).value, statementAt });
      }),
    async ruleFile(digest) {
      const { value } = await searchIndex(indexKeys.rules(digest));
      if (value !== undefined && !equalBytes(sha256(value), digest))
        throw malformedTileError("A rule file is not the one that the log names.");
      return value;
    },
  };
}

function malformedTileError(message: string): AttestryError {
  return new AttestryError("MALFORMED_TILE", message);
}

function toEntrySummary(index: number, statement: Statement, time: number): EntrySummary {
  const { issuer, subject, issuedAt, contentType, relation, after } = statement;
  return {
    index,
    leafHash: encodeHex(leafHash(statement.entry)),
    hash: encodeHex(statement.digest),
    issuer,
    subject,
    registeredAt: formatIsoTime(time),
    ...(issuedAt !== undefined && { issuedAt: formatIsoTime(issuedAt) }),
    ...(contentType !== undefined && { contentType }),
    ...(relation && { relation: { ...relation, target: encodeHex(relation.target) } }),
    ...(after && { after: { ...after, rootHash: encodeHex(after.rootHash) } }),
  };
}
