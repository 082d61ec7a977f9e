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
  equalBytes,
  type NoteSignature,
  parseNote,
  parseSignatureLines,
  parseTreeSize,
  parseVerifierKey,
  sha256,
  type VerifierKey,
} from "@attestry/core";
import { readBodyUpTo } from "@attestry/core/internal/body";
import { describeConnectionFailure, describeTlsError } from "@attestry/core/internal/tls-error";
import type { CurrentHead } from "../../log/store/log-store.ts";

export interface WitnessTarget {
  /** Submission prefix; `/add-checkpoint` is appended. */
  readonly url: string;
  /** The witness's cosignature keys (types 04 and 06), all with the same name. */
  readonly keys: readonly VerifierKey[];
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
  // A 409 without a size is v1.0.0's answer to another root at the same size.
  const size = response.text === "" ? undefined : parseTreeSize(response.text.replace(/\n$/, ""), "MALFORMED_REQUEST");
  if (size === undefined || size > head.size) throw createOtherHistoryError(target, head, size);
  return readCosignatures(target, head, await postCheckpoint(target, head, size, options));
}

/**
 * The newest checkpoint of a log that a witness has cosigned, from witnesses that publish it as Attestry's do;
 * undefined when there is none.
 * @throws UNAVAILABLE_SERVER when it does not answer
 */
export async function fetchLatestCheckpoint(
  { url }: Pick<WitnessTarget, "url">,
  origin: string,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  const path = `${encodeHex(sha256(encodeUtf8(origin)))}/checkpoint`;
  const { status, text } = await fetchFromWitness(`${url.replace(/\/$/, "")}/${path}`, { signal });
  return status === 200 ? encodeUtf8(text) : undefined;
}

/**
 * The keys that a witness publishes, as Attestry's do. Nothing vouches for them.
 * @throws UNAVAILABLE_SERVER, NOT_FOUND, MALFORMED_KEY
 */
export async function readVerifierKeys(url: string, signal: AbortSignal): Promise<string[]> {
  const { status, text } = await fetchFromWitness(`${url}/verifier-keys`, { signal }).catch((cause: unknown) => {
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
  const message = `${url} shows no keys of a witness. For another program's witness, set "witness" to VKEY=URL (docs/witness.md).`;
  throw new AttestryError("NOT_FOUND", message);
}

interface WitnessResponse {
  readonly status: number;
  readonly text: string;
}

async function postCheckpoint(
  target: WitnessTarget,
  head: CurrentHead,
  oldSize: number,
  options: CosignRequestOptions,
): Promise<WitnessResponse> {
  const path = await options.consistencyPath(oldSize, head.size);
  const body = encodeAddCheckpoint({ oldSize, path, checkpoint: parseNote(head.note) });
  return fetchFromWitness(`${target.url.replace(/\/$/, "")}/add-checkpoint`, {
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
  { url }: WitnessTarget,
  { keyChanges = [], signal }: CosignRequestOptions,
): Promise<boolean> {
  if (keyChanges.length === 0) return false;
  const body = keyChanges.map((change) => `${encodeBase64(change)}\n`).join("");
  return (
    (await fetchFromWitness(`${url.replace(/\/$/, "")}/key-changes`, { method: "POST", body, signal })).status === 200
  );
}

async function fetchFromWitness(url: string, options: RequestInit): Promise<WitnessResponse> {
  try {
    const response = await fetch(url, { ...options, redirect: "error" });
    return {
      status: response.status,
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

const createTooLongError = () => new AttestryError("MALFORMED_REQUEST", "The witness's answer is too long.");

const hintByStatus: Readonly<Record<number, string>> = {
  403: " Give its operator the log's current verifier key.",
  404: " Its operator has yet to accept this log: attestry witness accept ADDRESS.",
};

async function readCosignatures(
  target: WitnessTarget,
  head: CurrentHead,
  response: WitnessResponse,
): Promise<CosignResult> {
  if (response.status === 422) throw createOtherHistoryError(target, head, undefined);
  if (response.status !== 200) {
    const hint = hintByStatus[response.status] ?? "";
    throw new AttestryError("UNAVAILABLE_SERVER", `The witness answered with status ${response.status}.${hint}`);
  }
  const { text } = parseNote(head.note);
  const signatures = parseSignatureLines(response.text).filter((line) =>
    target.keys.some((key) => isSignedBy(line, key)),
  );
  // Proofs carry the cosignature for decades, so it is checked before it is stored.
  const { cosignatures } = await checkNote({ text, signatures }, target.keys);
  return { signatures, time: Math.max(0, ...cosignatures.map(({ timestamp }) => timestamp)) };
}

function isSignedBy({ name, keyId }: NoteSignature, key: VerifierKey): boolean {
  return name === key.name && equalBytes(keyId, key.keyId);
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
