/**
 * First contact with a notary: is it reachable, are its log's keys the known ones, and which keys are trusted from then
 * on?
 */

import { decodeBase64, encodeHex, equalBytes } from "../bytes.ts";
import { type AttestryError, isAttestryError } from "../errors.ts";
import { v } from "../json/json-schema.ts";
import { followKeys, namesKeys } from "../log-keys/follow-keys.ts";
import { isInUse } from "../log-keys/pins.ts";
import { logsShareKeys } from "../log-keys/successor.ts";
import type { SignedOperator } from "../statement/operator-statement.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { emptyTrust, type Trust } from "../trust/trust-file.ts";
import type { EnrolledIssuer, PaperStep, RecordStanding } from "./api-types.ts";
import { createSend } from "./http.ts";
import { getJson } from "./json-requests.ts";
import {
  followPin,
  keysOfReceipt,
  keysToPin,
  type LogKeys,
  listPinsFrom,
  notarySource,
  type Pin,
  type Pins,
  showsPin,
  trustEntriesForNewKeys,
  trustEntriesForPin,
  withoutPinsFromProofs,
} from "./known-logs.ts";
import type { MirroredRules } from "./mirror-client.ts";
import { createNotaryClient, type NotaryClient, type NotaryClientOptions } from "./notary-client.ts";
import type { MirrorCopy, NotaryStatus } from "./notary-status.ts";
import { type AnswerWatch, type WatchedFetch, watchAnswers } from "./signed-answers.ts";
import { showsTrustedKeys } from "./trusted-log.ts";

export interface ConnectedNotary {
  readonly url: string;
  readonly notary: NotaryClient;
  readonly status: NotaryStatus;
  /** The status's operator statement, with its signature checked. A mirror may lack it. */
  readonly operator?: SignedOperator | undefined;
  /** Set if the address is a mirror's. `notary` then answers from its files. */
  readonly mirror?: MirrorCopy | undefined;
  readonly mirroredRules?: MirroredRules | undefined;
  /** Tracks whether the log's key signed the answers of `notary`. If it is absent, they count as unsigned. */
  readonly answers?: AnswerWatch | undefined;
  /**
   * The enrolled issuers. They are fetched once, however many files are verified.
   * @throws as `NotaryClient.listIssuers`
   */
  issuers(): Promise<readonly EnrolledIssuer[]>;
  /** Whether the log has this entry and no later statement about it; false if unsure. See `reachNotaryForMany`. */
  isUnchanged?(entry: { readonly index: number; readonly leafHash: Uint8Array }): Promise<boolean>;
  /** False if the entry is its issuer's first of that content, so that no search is needed. */
  mayHaveEarlier?(index: number): Promise<boolean>;
  /** The registered steps that have a document with this SHA-256. A mirror cannot say. @throws NOT_FOUND, UNAVAILABLE_* */
  findPaper?(digest: Uint8Array, key?: string): Promise<InstrumentSearchResult>;
  /** Whether a register records scans or orders, so that many files need no search each. @throws NOT_FOUND, UNAVAILABLE_* */
  hasCounter?(): Promise<boolean>;
  /**
   * What has become of a register's record. A mirror cannot say.
   * @param entry that of the paper, without which a hidden record is not found
   * @throws NOT_FOUND, UNAVAILABLE_*
   */
  findRecordStanding?(register: string, record: string, entry?: number): Promise<RecordStanding>;
}

interface InstrumentSearchResult {
  readonly steps: readonly PaperStep[];
  readonly incomplete?: boolean;
  readonly behind?: string;
}

/** The result of contacting a notary: a connection, or the reason why there is none. */
export type ConnectResult = ConnectedNotary | { readonly url: string; readonly error: AttestryError };

/** Connects to a notary or mirror, and fetches its status. A bad address or answer is returned as `error`. */
export function reachNotary(options: NotaryClientOptions): Promise<ConnectResult> {
  return connectWithWatch(options, watchAnswers(options.fetch));
}

/** As `reachNotary`, for a caller that sends further requests through `responseWatch`. */
export async function connectWithWatch(
  options: NotaryClientOptions,
  responseWatch: WatchedFetch,
): Promise<ConnectResult> {
  const { url } = options;
  try {
    const client = createNotaryClient({ ...options, fetch: responseWatch.fetch });
    const status = await client.status();
    responseWatch.expect(status);
    const connection = await connectIfMirror(client, status, options);
    const { notary } = connection;
    let issuers: Promise<readonly EnrolledIssuer[]> | undefined;
    const listIssuers = (): Promise<readonly EnrolledIssuer[]> =>
      notary.listIssuers().catch((error: unknown) => {
        issuers = undefined; // a failure is not cached
        throw error;
      });
    return {
      url,
      ...connection,
      operator: await readOperator(status),
      ...(connection.mirror === undefined && {
        answers: responseWatch,
        findPaper: (digest: Uint8Array, key?: string) => searchInstruments(options, digest, key),
        findRecordStanding: async (...query) =>
          (await import("./fetch-record-standing.ts")).fetchRecordStanding(options, ...query),
      }),
      issuers: () => (issuers ??= listIssuers()),
    };
  } catch (error) {
    if (isAttestryError(error)) return { url, error };
    throw error;
  }
}

async function searchInstruments(
  options: NotaryClientOptions,
  digest: Uint8Array,
  key?: string,
): Promise<InstrumentSearchResult> {
  const send = createSend(options);
  const headers = (await options.viewer?.()) ?? {};
  const path = `/v1/papers/${encodeHex(digest)}${key ? `?key=${key}` : ""}`;
  const steps = v.array(v.object({ record: v.string() }));
  return getJson<InstrumentSearchResult>((exchange) => send({ ...exchange, headers }), path, { steps });
}

/** @throws MALFORMED_* if the status's operator statement is damaged */
async function readOperator({ operator }: NotaryStatus): Promise<SignedOperator | undefined> {
  if (operator === undefined) return undefined;
  return (await import("../statement/operator-statement.ts")).checkOperatorStatement(
    decodeBase64(String(operator), "MALFORMED_COSE"),
  );
}

/**
 * The client and its status; for a mirror, a client that reads its files.
 * @throws UNAVAILABLE_SERVER for a damaged mirror
 */
export async function connectIfMirror(
  notary: NotaryClient,
  status: NotaryStatus,
  options: NotaryClientOptions,
): Promise<Pick<ConnectedNotary, "notary" | "status" | "mirror" | "mirroredRules">> {
  if (status.mirror === undefined) return { notary, status };
  return (await import("./mirror-client.ts")).connectMirror(status, options);
}

/** A warning that is shown to the user whatever the verdict. */
export type NotaryWarning =
  /** The notary, or a proof, shows other keys for a log than the pinned ones: somebody may be impersonating it. */
  | { readonly kind: "keys_changed"; readonly pin: Pin; readonly shownBy: "notary" | "proof" }
  /** An address that has shown `pin` now shows another log, which has none of its keys. */
  | { readonly kind: "log_changed"; readonly pin: Pin; readonly url: string; readonly origin: string }
  /** The entry is proven, and the notary has none or another at that index: its log was rewritten. */
  | { readonly kind: "entry_lost"; readonly index: number; readonly url: string }
  /** The log's keys could not be pinned. */
  | { readonly kind: "not_noted"; readonly detail: string }
  | { readonly kind: "ledger"; readonly detail: string };

export interface CheckedNotary {
  readonly reached: ConnectResult | undefined;
  /** Whether the notary's answers count: it is reachable, and its log's keys are trusted. */
  readonly isTrusted: boolean;
  readonly trust: Trust;
  readonly warnings: readonly NotaryWarning[];
}

/**
 * Compares the notary's keys with the trusted ones, and pins them at first contact. If they are trusted, so is what
 * they say of the notary's operator.
 * @param trust the trust file's content; with one, no keys are pinned
 */
export function checkNotary(
  connection: ConnectResult | undefined,
  pins: Pins,
  trust: Trust | undefined,
): CheckedNotary {
  const checked = checkKeys(connection, pins, trust);
  const operator = connection !== undefined && "status" in connection ? connection.operator : undefined;
  if (operator === undefined || !checked.isTrusted) return checked;
  const { signer, name, keys } = operator;
  const operators = checked.trust.logs
    .filter((log) => isInUse(log) && log.receiptKeys.some((key) => equalBytes(key, signer)))
    .map(({ origin }) => ({ origin, name, keys, by: "log" }) as const);
  return { ...checked, trust: { ...checked.trust, operators: [...(checked.trust.operators ?? []), ...operators] } };
}

function checkKeys(connection: ConnectResult | undefined, pins: Pins, trust: Trust | undefined): CheckedNotary {
  const notaryStatus = connection !== undefined && "status" in connection ? connection.status : undefined;
  if (trust !== undefined) {
    const isTrusted = notaryStatus !== undefined && showsTrustedKeys(notaryStatus, trust);
    return {
      reached: connection,
      isTrusted,
      trust: notaryStatus ? followKeys(trust, notaryStatus) : trust,
      warnings: [],
    };
  }
  const savedPins = withoutPinsFromProofs(pins.list());
  const currentPins = savedPins.map((savedPin) => (notaryStatus ? followPin(savedPin, notaryStatus) : savedPin));
  const pinned = { ...emptyTrust, logs: currentPins.flatMap(trustEntriesForPin) };
  if (connection === undefined || "error" in connection)
    return { reached: connection, isTrusted: false, trust: pinned, warnings: [] };
  const { url, status } = connection;
  const pin = currentPins.find(({ origin }) => origin === status.origin);
  if (pin === undefined) return trustFirstContact(connection, pins, pinned);
  const isTrusted = showsPin(pin, status);
  const warnings = savedPins.includes(pin) ? [] : pinKeys(pins, status, notarySource(url));
  if (!isTrusted) warnings.push({ kind: "keys_changed", pin, shownBy: "notary" });
  else if (!listPinsFrom(pins, url).some(({ origin }) => origin === pin.origin)) pins.addAddress?.(pin.origin, url);
  return { reached: connection, isTrusted, trust: pinned, warnings };
}

/** A known address with a new log is not refused, since one trial after another uses the same port. */
function trustFirstContact(connection: ConnectedNotary, pins: Pins, pinned: Trust): CheckedNotary {
  const { url, status } = connection;
  const trust = { ...pinned, logs: [...pinned.logs, ...trustEntriesForNewKeys(status, notarySource(url))] };
  const pin = listPinsFrom(pins, url).at(-1);
  const warnings = pinKeys(pins, status, notarySource(url));
  if (pin !== undefined && !logsShareKeys(trust, pin.origin, status.origin))
    warnings.push({ kind: "log_changed", pin, url, origin: status.origin });
  return { reached: connection, isTrusted: true, trust, warnings };
}

/** Pins the keys, or returns a warning if they cannot be stored. */
function pinKeys(pins: Pins, keys: LogKeys, source: string): NotaryWarning[] {
  try {
    pins.add(keysToPin(keys), source);
    return [];
  } catch (error) {
    if (isAttestryError(error)) return [{ kind: "not_noted", detail: error.message }];
    throw error;
  }
}

/**
 * Warns when a proof shows other keys for a log than the pinned ones, unless the notary's own keys caused that warning
 * already.
 * @param trust the pins after the key changes that the notary and the proof show
 */
export function findChangedKeys(
  proof: ProofFile,
  pins: Pins,
  reportedWarnings: readonly NotaryWarning[],
  trust: Trust,
): NotaryWarning[] {
  const isReported = ({ origin }: Pin): boolean =>
    reportedWarnings.some((warning) => warning.kind === "keys_changed" && warning.pin.origin === origin);
  const changedPins = proof.receipts.flatMap((receipt) => {
    const receiptKeys = keysOfReceipt(receipt);
    const pin = withoutPinsFromProofs(pins.list()).find(({ origin }) => origin === receiptKeys?.origin);
    if (pin === undefined || receiptKeys === undefined || isReported(pin)) return [];
    return trust.logs.some((log) => log.origin === receiptKeys.origin && namesKeys(log, receiptKeys)) ? [] : [pin];
  });
  return [...new Set(changedPins)].map((pin) => ({ kind: "keys_changed", pin, shownBy: "proof" }));
}
