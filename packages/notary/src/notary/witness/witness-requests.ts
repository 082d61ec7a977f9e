/**
 * One request to one witness: `POST …/add-checkpoint` of C2SP tlog-witness v1.0.0
 * (https://c2sp.org/tlog-witness@v1.0.0).
 */

import {
  AttestryError,
  checkNote,
  decodeUtf8,
  encodeAddCheckpoint,
  encodeBase64,
  encodeHex,
  encodeUtf8,
  isAttestryError,
  type NoteSignature,
  parseCheckpoint,
  parseNote,
  parseSignatureLines,
  parseTreeSize,
  parseVerifierKey,
  sha256,
  type VerifierKey,
} from "@attestry/core";
import { readBodyUpTo } from "@attestry/core/internal/body";
import { describeConnectionFailure, describeTlsError } from "@attestry/core/internal/tls-error";
import { msPerDay } from "@attestry/core/internal/units";
import { isSameKey } from "../../log/cosigned-notes.ts";
import type { CurrentHead } from "../../log/store/log-store.ts";

export type WitnessFetch = (url: string, init: RequestInit) => Promise<Response>;

export interface WitnessTarget {
  /** Submission prefix; `/add-checkpoint` is appended. */
  readonly url: string;
  /** The witness's cosignature keys (types 04 and 06), all with the same name. */
  readonly keys: readonly VerifierKey[];
  /** Replaces the runtime's `fetch`, for an address that is not trusted. */
  readonly fetch?: WitnessFetch | undefined;
}

export interface CosignResult {
  /** The valid signatures, at least one. */
  readonly signatures: readonly NoteSignature[];
  /** When the witness cosigned, in whole seconds of Unix time. */
  readonly time: number;
}

interface CosignRequestOptions {
  readonly consistencyPath: (size1: number, size2: number) => Promise<Uint8Array[]>;
  readonly keyChanges?: readonly Uint8Array[] | undefined;
  readonly signal: AbortSignal;
}

const maxResponseBytes = 128 * 1024;

/**
 * Requests a cosignature of the head. If the witness's last size is not `lastSize`, it answers with its size, and the
 * request is repeated once with that.
 * @throws UNAVAILABLE_SERVER when it does not answer, VERIFY_CONSISTENCY when it has cosigned a head that this log
 * never had
 */
export async function requestCosignature(
  target: WitnessTarget,
  head: CurrentHead,
  lastSize: number,
  options: CosignRequestOptions,
): Promise<CosignResult> {
  const oldSize = Math.min(lastSize, head.size);
  let response = await postCheckpoint(target, head, oldSize, options);
  if (response.status === 403 && (await sendKeyChanges(target, options)))
    response = await postCheckpoint(target, head, oldSize, options);
  if (response.status !== 409) return readCosignatures(target, head, response);
  const size = readWitnessSize(target, head, response);
  return readCosignatures(target, head, await postCheckpoint(target, head, size, options));
}

/**
 * As `requestCosignature`, with exactly one request. If the witness's last size is not `lastSize`, the result is its size.
 */
export async function requestCosignatureOnce(
  target: WitnessTarget,
  head: CurrentHead,
  lastSize: number,
  options: CosignRequestOptions,
): Promise<CosignResult | { readonly witnessSize: number }> {
  const response = await postCheckpoint(target, head, Math.min(lastSize, head.size), options);
  if (response.status === 409) return { witnessSize: readWitnessSize(target, head, response) };
  return readCosignatures(target, head, response);
}

/** How long the witness that caused this error wants no request; 0 if it has not said. */
export function retryAfterMsOf(error: unknown): number {
  return isAttestryError(error) ? Number(error.data["retryAfterMs"] ?? 0) : 0;
}

function readWitnessSize(target: WitnessTarget, head: CurrentHead, { text }: WitnessResponse): number {
  // A 409 without a size is v1.0.0's answer to another root at the same size.
  const size = text === "" ? undefined : parseTreeSize(text.replace(/\n$/, ""), "MALFORMED_REQUEST");
  if (size === undefined || size > head.size) throw createOtherHistoryError(target, head, size);
  return size;
}

/**
 * The newest checkpoint of a log that a witness has cosigned, from witnesses that publish it as Attestry's do;
 * undefined when there is none.
 * @throws UNAVAILABLE_SERVER when it does not answer
 */
export async function fetchLatestCheckpoint(
  target: WitnessAddress,
  origin: string,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  const path = `${encodeHex(sha256(encodeUtf8(origin)))}/checkpoint`;
  const { status, text } = await fetchFromWitness(target, path, { signal });
  return status === 200 ? encodeUtf8(text) : undefined;
}

/**
 * The keys that a witness publishes, as Attestry's do. Nothing vouches for them.
 * @throws UNAVAILABLE_SERVER, NOT_FOUND, MALFORMED_KEY
 */
export async function readVerifierKeys(url: string, signal: AbortSignal): Promise<string[]> {
  const { status, text } = await fetchFromWitness({ url }, "verifier-keys", { signal }).catch((cause: unknown) => {
    const tlsProblem = describeTlsError(cause);
    const message =
      tlsProblem === undefined
        ? `No witness answers at ${url}. Ask its operator to start it.`
        : `The witness at ${url} ${tlsProblem}`;
    throw new AttestryError("UNAVAILABLE_SERVER", message, { cause });
  });
  const lines = text.split("\n").filter(Boolean);
  if (status === 200 && lines.every((line) => /^\S+$/.test(line)))
    return lines.map((line) => parseVerifierKey(line).text);
  const message = `${url} shows no keys of a witness. For another program's witness, set "witness" to VKEY=URL (docs/reference/witnesses.md#witness-servers).`;
  throw new AttestryError("NOT_FOUND", message);
}

interface WitnessResponse {
  readonly status: number;
  readonly text: string;
  readonly retryAfterMs: number;
}

type WitnessAddress = Pick<WitnessTarget, "url" | "fetch">;

async function postCheckpoint(
  target: WitnessTarget,
  head: CurrentHead,
  oldSize: number,
  options: CosignRequestOptions,
): Promise<WitnessResponse> {
  const path = await options.consistencyPath(oldSize, head.size);
  const note = parseNote(head.note);
  const { origin } = parseCheckpoint(note.text);
  // Each partner's cosignatures would add 3.5 kB, and litewitness reads only 10,240 bytes.
  const signatures = note.signatures.filter(({ name }) => name === origin);
  const body = encodeAddCheckpoint({ oldSize, path, checkpoint: { text: note.text, signatures } });
  return fetchFromWitness(target, "add-checkpoint", {
    method: "POST",
    body: body as BodyInit,
    headers: { "content-type": "text/plain; charset=utf-8" },
    signal: options.signal,
  });
}

/**
 * Sends the log's key changes to a witness. Only Attestry's witnesses have this route.
 * @returns Whether the witness accepted them.
 */
async function sendKeyChanges(
  target: WitnessTarget,
  { keyChanges = [], signal }: CosignRequestOptions,
): Promise<boolean> {
  if (keyChanges.length === 0) return false;
  const body = keyChanges.map((change) => `${encodeBase64(change)}\n`).join("");
  return (await fetchFromWitness(target, "key-changes", { method: "POST", body, signal })).status === 200;
}

async function fetchFromWitness(address: WitnessAddress, path: string, options: RequestInit): Promise<WitnessResponse> {
  const { url, fetch: send = fetch } = address;
  try {
    const response = await send(`${url.replace(/\/$/, "")}/${path}`, { ...options, redirect: "error" });
    return {
      status: response.status,
      retryAfterMs: parseRetryAfter(response.headers.get("retry-after") ?? ""),
      text: decodeUtf8(await readBodyUpTo(response, maxResponseBytes, createTooLongError)),
    };
  } catch (cause) {
    if (cause instanceof AttestryError) throw cause;
    throw new AttestryError(
      "UNAVAILABLE_SERVER",
      `The witness ${describeConnectionFailure(cause, "does not answer.")}`,
      { cause },
    );
  }
}

/** A mistaken header must not end all requests for good. */
const maxRetryAfterMs = 7 * msPerDay;

/** The header is a number of seconds, or a date (RFC 9110 §10.2.3). Anything else gives 0. */
function parseRetryAfter(text: string): number {
  const delayMs = /^\d+$/.test(text) ? Number(text) * 1000 : Date.parse(text) - Date.now();
  return delayMs > 0 ? Math.min(delayMs, maxRetryAfterMs) : 0;
}

const createTooLongError = () => new AttestryError("MALFORMED_REQUEST", "The witness's answer is too long.");

const hintByStatus: Readonly<Record<number, string>> = {
  403: " Give its operator the log's current verifier key.",
  404: " Its operator has yet to accept this log (docs/trust/witness.md#run-a-witness-server).",
  429: " It asks for fewer requests (docs/reference/witnesses.md#request-rate).",
};

async function readCosignatures(
  target: WitnessTarget,
  head: CurrentHead,
  response: WitnessResponse,
): Promise<CosignResult> {
  if (response.status === 422) throw createOtherHistoryError(target, head, undefined);
  if (response.status !== 200) {
    const hint = hintByStatus[response.status] ?? "";
    const data = { retryAfterMs: response.retryAfterMs };
    throw new AttestryError("UNAVAILABLE_SERVER", `The witness answered with status ${response.status}.${hint}`, {
      data,
    });
  }
  const { text } = parseNote(head.note);
  const signatures = parseSignatureLines(response.text).filter((line) =>
    target.keys.some((key) => isSameKey(line, key)),
  );
  // Proofs carry the cosignature for decades, so it is checked before it is stored.
  const { cosignatures } = await checkNote({ text, signatures }, target.keys);
  return { signatures, time: Math.max(0, ...cosignatures.map(({ timestamp }) => timestamp)) };
}

/**
 * The error for a witness that has cosigned another history of this log. The log was rewritten, restored from an old
 * copy, or forked.
 */
function createOtherHistoryError(target: WitnessTarget, head: CurrentHead, size: number | undefined): AttestryError {
  const data = { witness: target.url, ourSize: head.size, ourRoot: encodeBase64(head.rootHash), witnessSize: size };
  const description =
    size === undefined
      ? "another history of this log"
      : `this log at size ${size}, but this copy has size ${head.size}`;
  return new AttestryError(
    "VERIFY_CONSISTENCY",
    `The witness has seen ${description}. Was the log restored from an old copy?`,
    { data },
  );
}
