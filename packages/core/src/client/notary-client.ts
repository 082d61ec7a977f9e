/**
 * A notary's HTTP API, typed. Responses are parsed strictly and not trusted: a registration's receipt is checked
 * (`registration-response.ts`), and can be verified like any other.
 */

import { decodeBase64, encodeBase64Url, encodeHex } from "../bytes.ts";
import { encodeCbor } from "../cose/cbor.ts";
import { encodeCoseKey, keyThumbprint, parseKeySet, thumbprintUri } from "../cose/cose-key.ts";
import type { PublicKey } from "../crypto/index.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import { fallbackIf, hasCode } from "../fallback.ts";
import { integer, textMatching, v } from "../json/json-schema.ts";
import type { RecordName } from "../map/status-proof.ts";
import type { QuotedCheckpoint } from "../note/quoted-checkpoint.ts";
import { maxProofFileLength } from "../statement/proof-file.ts";
import { maxNoteLength } from "../statement/statement-evidence.ts";
import type {
  AnchorSummary,
  EnrolledIssuer,
  EntryPage,
  EntrySummary,
  GuardReport,
  StatusHistory,
  TrustSources,
} from "./api-types.ts";
import { withEarlierKeys } from "./earlier-keys.ts";
import { createSend, type HttpOptions, type Send } from "./http.ts";
import { getJson, getList, postJson } from "./json-requests.ts";
import { createKeyring, type StatusWithKeys } from "./keyring.ts";
import type { HistorySpan, NotaryStatus } from "./notary-status.ts";
import type { CheckpointWithNote, Registration } from "./registration-response.ts";
import { checkServerVersion } from "./server-version.ts";

/**
 * A page that only verifies does not need this code. It is loaded after the notary has answered, so that a page that is
 * offline gets the request's error.
 */
const loadResponseReaders = () => import("./registration-response.ts");

export interface EntryQuery {
  /** SHA-256 of the file. */
  readonly digest?: Uint8Array;
  readonly issuer?: string;
  readonly subject?: string;
  /** Leaf hash of an earlier entry: finds the entries that supersede or revoke it. */
  readonly relatesTo?: Uint8Array;
  readonly from?: Date;
  readonly to?: Date;
  /** The maximum number of entries. The server has a limit of its own too. */
  readonly limit?: number;
  /** `next` of the page before. */
  readonly cursor?: string;
}

/** What a request declares about its files. The server refuses such files without the declaration. */
export interface RegisterOptions {
  /** Puts content back in force that its issuer has revoked or replaced. Otherwise: POLICY_WITHDRAWN. */
  readonly revive?: boolean | undefined;
  /**
   * Adds a file to a record number under which its issuer has another file in force. Otherwise: POLICY_NUMBER_TAKEN.
   * The files of one request need no declaration to share a number.
   */
  readonly addPage?: boolean | undefined;
}

export interface NotaryClientOptions extends HttpOptions {
  /**
   * Called with the status that names the log's keys before the client uses them: at first, and again when another key
   * signed an answer. To refuse the keys, throw; the pending call rejects with that error.
   */
  readonly checkKeys?: (status: NotaryStatus) => void;
  /**
   * The headers that say who is verifying: `authorization` or `x-attestry-pass`. They are sent only to ask which
   * registered steps have a paper, so that those of closed records are found too.
   */
  readonly viewer?: (() => Promise<Readonly<Record<string, string>>>) | undefined;
}

/**
 * The log's keys are fetched once, and again (at most once a minute) when an unknown key signed an answer. So a
 * long-running client accepts a log's new keys, subject to `checkKeys`; it refuses another log.
 */
export interface NotaryClient {
  /** @throws UNSUPPORTED_SERVER for a server that is too old */
  status(): Promise<NotaryStatus>;
  /** Resolves when the notary accepts registrations. @throws the reason when it does not */
  checkReady(): Promise<void>;
  /** The key that signs the log's receipts, as the notary shows it. */
  receiptKey(): Promise<PublicKey>;
  /**
   * The log's newest checkpoint, for statements to quote (`StatementClaims.after`); undefined for an empty log. If this
   * client then registers a statement that quotes the checkpoint, it adds the signed checkpoint to the proof.
   * @throws VERIFY_CHECKPOINT, VERIFY_SIGNATURE, VERIFY_UNTRUSTED when it is not signed with the keys that the notary shows
   */
  newestCheckpoint(): Promise<QuotedCheckpoint | undefined>;
  /**
   * Sends the notary an earlier checkpoint of its log.
   * @returns whether the notary's log extends the checkpoint. If not, the notary stops registering.
   */
  compareCheckpoint(note: Uint8Array): Promise<boolean>;
  /**
   * Registers signed statements and returns a proof file for each, in the same order. A refused statement does not
   * affect the others. Repeating a request is safe: the statements keep their first entries.
   * @throws MALFORMED_*, VERIFY_* when a receipt is not of its statement, or its tree not signed with the notary's keys;
   *   UNAVAILABLE_LOG when the notary has an older copy of the log than `newestCheckpoint` has shown
   */
  register(statements: readonly Uint8Array[], options?: RegisterOptions): Promise<Registration[]>;
  /**
   * A page of entries; an empty page is the last. (The server's own pages may be empty before the end; the client skips
   * them.)
   * @throws UNAVAILABLE_SERVER after too many empty pages
   */
  find(query: EntryQuery): Promise<EntryPage>;
  entry(index: number): Promise<EntrySummary>;
  /** The entry's current proof file, with everything added since it was registered. */
  proofFile(index: number): Promise<Uint8Array>;
  /**
   * A status proof for `verify`: that nothing had superseded or revoked the entry at a stated time, or which entries
   * had. The notary may have to register the map's root to make this proof.
   * @param maxAge how old the proof may be, in seconds; the default and minimum is 10
   * @throws UNAVAILABLE_LOG from a notary that is behind; NOT_FOUND
   */
  statusProof(index: number, maxAge?: number): Promise<Uint8Array>;
  /** A status proof for `verifyRecordStatus`: which steps a register's record had at a stated time, possibly none. */
  recordStatusProof(name: RecordName, maxAge?: number): Promise<Uint8Array>;
  /** Anchors and time stamps, the newest first. */
  anchors(limit?: number): Promise<readonly AnchorSummary[]>;
  /** What a trust file needs beside the status. @throws NOT_FOUND from a mirror */
  trustSources(): Promise<TrustSources>;
  /** The notary's statistics over time, such as tree size and latency. */
  history(span: HistorySpan): Promise<StatusHistory>;
  /**
   * Tells the notary what a guard's registered scans found, oldest first.
   * @returns the index of the newest scan whose report the notary has; the reports of later scans are still to be sent
   */
  reportScans(reports: readonly GuardReport[]): Promise<number | undefined>;
  listIssuers(): Promise<readonly EnrolledIssuer[]>;
  /** `holder` names the member of staff whose key it is, if `issuer` does not: the key ends when they leave. */
  addIssuer(
    issuer:
      | { readonly issuer?: string; readonly key: PublicKey; readonly holder?: string }
      | { readonly issuer?: string; readonly certificateRoot: string },
  ): Promise<EnrolledIssuer>;
  /** @param since when the issuer's key may have been compromised; earlier entries stay valid. Default: now. */
  revokeIssuer(id: string, reason: string, since?: Date): Promise<EnrolledIssuer>;
}

/**
 * @throws USAGE for an invalid address
 * @example
 * const notary = createNotaryClient({ url: "http://127.0.0.1:8080" });
 * const [registration] = await notary.register([await signStatement(claims, signer)]);
 */
export function createNotaryClient(options: NotaryClientOptions): NotaryClient {
  const send = createSend(options);
  const keyring = createKeyring(() => fetchLogKeys(send, options.url), options.checkKeys);
  let lastCheckpoint: CheckpointWithNote | undefined;

  function compare(note: Uint8Array): Promise<boolean> {
    const response = send({ path: "/log/checkpoint", method: "POST", body: note, contentType: "text/plain" });
    return response.then(() => true, fallbackIf(hasCode("UNAVAILABLE_LOG"), false));
  }

  return {
    status: () => fetchStatus(send, options.url),
    checkReady: async () => void (await send({ path: "/readyz" })),
    receiptKey: async () => (await keyring.keys()).receiptKey,
    async newestCheckpoint() {
      const note = await send({ path: "/log/checkpoint", maxResponseBytes: maxNoteLength });
      const { readCheckpoint } = await loadResponseReaders();
      // Checked, since an invalid checkpoint would make the proofs that carry it invalid.
      const newest = await keyring.withKeys((keys) => readCheckpoint(note, keys));
      lastCheckpoint = newest.checkpoint.size === 0 ? undefined : newest;
      return lastCheckpoint?.checkpoint;
    },
    compareCheckpoint: compare,
    async register(statements, options) {
      await keyring.keys(); // fetch the log's keys first: receipts cannot be checked without them
      const quotedCheckpoint = lastCheckpoint;
      const body = encodeCbor([...statements]);
      const path = options ? `/v1/entries?revive=${!!options.revive}&addPage=${!!options.addPage}` : "/v1/entries";
      const response = await send({ path, method: "POST", body, contentType: "application/cbor" });
      const { readRegistrationResponse } = await loadResponseReaders();
      const registrations = await keyring.withKeys((keys) =>
        readRegistrationResponse(response, statements, keys, quotedCheckpoint),
      );
      if (
        quotedCheckpoint !== undefined &&
        registrations.some((registration) => reusesIndex(registration, quotedCheckpoint))
      ) {
        // Tell the notary, which may not know that it lost entries.
        await compare(quotedCheckpoint.note).catch(() => {}); // harmless: optional
        throw new AttestryError("UNAVAILABLE_LOG");
      }
      return registrations;
    },
    find: (query) => findEntries(send, query),
    entry: (index) => getJson<EntrySummary>(send, `/v1/entries/${index}`, ["index", "leafHash", "hash"]),
    proofFile: (index) => send({ path: `/v1/entries/${index}/proof`, maxResponseBytes: maxProofFileLength }),
    statusProof: (index, maxAge = 10) =>
      send({ path: `/v1/entries/${index}/status?maxAge=${maxAge}`, maxResponseBytes: maxProofFileLength }),
    recordStatusProof: ({ register, record }, maxAge = 10) =>
      send({
        path: `/v1/record-status?${new URLSearchParams({ register, record, maxAge: String(maxAge) })}`,
        maxResponseBytes: maxProofFileLength,
      }),
    anchors: (limit = 100) => getList(send, `/v1/anchors?limit=${limit}`, "anchors"),
    trustSources: () => getJson(send, "/v1/trust-sources", ["ledgers", "timeStampRoots", "runBy", "omissions"]),
    history: (span) => getJson<StatusHistory>(send, `/v1/history?span=${span}`, ["sizes", "latency", "anchors"]),
    reportScans: async (reports) => (await postJson<{ entry?: number }>(send, "/v1/guards/reports", { reports })).entry,
    listIssuers: () => fetchIssuers(send),
    addIssuer: (issuer) =>
      postJson<EnrolledIssuer>(
        send,
        "/v1/issuers",
        "key" in issuer
          ? { issuer: issuer.issuer, holder: issuer.holder, key: encodeBase64Url(encodeCoseKey(issuer.key)) }
          : issuer,
      ),
    revokeIssuer: (id, reason, since) =>
      postJson<EnrolledIssuer>(send, `/v1/issuers/${encodeURIComponent(id)}/revoke`, {
        reason,
        ...(since && { since: since.toISOString() }),
      }),
  };
}

/**
 * Whether a new entry has an index that an earlier checkpoint covers: then the notary runs on an older copy of the log.
 */
function reusesIndex(registration: Registration, { checkpoint }: CheckpointWithNote): boolean {
  return !("error" in registration) && registration.isNew && registration.index < checkpoint.size;
}

/** The most empty pages that one search skips. The server scans a thousand entries for each page. */
const maxEmptyPages = 1000;

async function findEntries(send: Send, query: EntryQuery): Promise<EntryPage> {
  const [text, optionalText] = [v.string(), v.optional(v.string())];
  const entries = v.array(
    v.object({
      index: integer,
      leafHash: text,
      hash: text,
      issuer: text,
      subject: text,
      contentType: optionalText,
      status: optionalText,
      relation: v.optional(v.object({ kind: text, target: text })),
    }),
  );
  let cursor = query.cursor;
  for (let pages = 0; pages < maxEmptyPages; pages++) {
    const pageQuery = cursor === undefined ? query : { ...query, cursor };
    const page = await getJson<EntryPage>(send, `/v1/entries?${encodeQuery(pageQuery)}`, {
      entries,
      next: optionalText,
    });
    if (page.entries.length > 0 || page.next === undefined) return page;
    cursor = page.next;
  }
  throw new AttestryError("UNAVAILABLE_SERVER", "The server did not finish the search.");
}

/** Fetches the issuers. A notary of 0.7.0 that is behind refuses, and is then asked again with `behind=accepted`. */
async function fetchIssuers(send: Send): Promise<readonly EnrolledIssuer[]> {
  const members = { issuer: v.optional(v.string()), kind: v.string(), thumbprint: v.string() };
  const get = (path: string): Promise<EnrolledIssuer[]> => getList(send, path, "issuers", members);
  return get("/v1/issuers").catch((error: unknown) => {
    if (isAttestryError(error) && error.code === "UNAVAILABLE_LOG") return get("/v1/issuers?behind=accepted");
    throw error;
  });
}

async function fetchLogKeys(send: Send, url: string): Promise<StatusWithKeys> {
  const [status, keySet] = await Promise.all([fetchStatus(send, url), send({ path: "/.well-known/scitt-keys" })]);
  // A key set may include earlier keys; the status names the current one.
  const receiptKey = parseKeySet(keySet).find((key) => thumbprintUri(keyThumbprint(key)) === status.receiptKey);
  if (receiptKey === undefined)
    throw new AttestryError("MALFORMED_KEY", "The notary does not publish its receipt key.");
  const keyChanges = status.keyChanges?.map((change) => decodeBase64(change));
  return { status, keys: { receiptKey, verifierKeys: status.verifierKeys, keyChanges } };
}

async function fetchStatus(send: Send, url: string): Promise<NotaryStatus> {
  const statusFields = {
    origin: textMatching(/^\P{Cc}+$/u, "a name"),
    verifierKeys: v.array(v.string()),
    receiptKey: v.string(),
    treeSize: integer,
  };
  const status = await getJson<NotaryStatus>(send, "/v1/status", statusFields);
  checkServerVersion(status, url);
  return withEarlierKeys(status);
}

function encodeQuery(query: EntryQuery): string {
  const parameters = new URLSearchParams();
  if (query.digest) parameters.set("hash", encodeHex(query.digest));
  if (query.issuer) parameters.set("issuer", query.issuer);
  if (query.subject) parameters.set("subject", query.subject);
  if (query.relatesTo) parameters.set("relatesTo", encodeHex(query.relatesTo));
  if (query.from) parameters.set("from", query.from.toISOString());
  if (query.to) parameters.set("to", query.to.toISOString());
  if (query.limit) parameters.set("limit", String(query.limit));
  if (query.cursor) parameters.set("cursor", query.cursor);
  return parameters.toString();
}
