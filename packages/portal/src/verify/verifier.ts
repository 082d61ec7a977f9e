/** The page's interface to the verifier: starts its worker and exchanges messages with it. */

import { AttestryError } from "@attestry/core";
import { readCurrentPass } from "../current-pass.ts";
import { createWorker } from "../polyfills/load-polyfills.ts";
import type {
  NamedSigners,
  NamedSignersInput,
  RecordStatusInput,
  VerifyInput,
  VerifyResult,
} from "./verify-messages.ts";
import type { ParsedTrustFile, VerifyMessage, VerifyRequest } from "./worker.ts";
import workerUrl from "./worker.ts?worker&url";

let worker: Worker | undefined;
let lastRequestId = 0;

interface PendingRequest {
  resolve(message: VerifyMessage): void;
  reject(error: unknown): void;
  readonly onBytes: VerifyOptions["onBytes"];
}

const pendingRequests = new Map<number, PendingRequest>();

export interface VerifyOptions {
  /** Called with the offset up to which a recording has been compared; that may take as long as hashing it. */
  readonly onBytes?: (bytes: number) => void;
  /** Aborts the comparison. */
  readonly signal?: AbortSignal;
}

/** Loads the verifier in advance, so that an open page works without the network. */
export function prepareVerifier(): void {
  getWorker();
}

/**
 * @throws MALFORMED_TRUST_FILE when the installed trust file cannot be used; FATAL_INTERNAL when the verifier cannot be
 *   started
 */
export async function requestVerification(input: VerifyInput, options: VerifyOptions = {}): Promise<VerifyResult> {
  const message = await send({ input: { ...input, pass: readCurrentPass() } }, options);
  if ("result" in message) return message.result;
  throw toError(message);
}

/**
 * Parses a trust file in the worker, since reading its keys needs the cryptography code that only the worker loads.
 * @throws MALFORMED_TRUST_FILE with the reason
 */
export async function readTrustFile(trustFile: Uint8Array): Promise<ParsedTrustFile> {
  const message = await send({ trustFile });
  if ("parsedTrustFile" in message) return message.parsedTrustFile;
  throw toError(message);
}

/**
 * Asks the notary to prove that a record has no step after the one that the page shows.
 * @returns the time as of which that is proved, in whole seconds of Unix time; undefined if it is not
 */
export async function requestStatusProof(record: RecordStatusInput): Promise<number | undefined> {
  const message = await send({ record });
  if ("currentAsOf" in message) return message.currentAsOf;
  throw toError(message);
}

/** The outside signatures on a proof, under the names that the notary's own trust file gives them. */
export async function requestNamedSigners(signersOf: NamedSignersInput): Promise<NamedSigners> {
  const message = await send({ signersOf });
  if ("namedSigners" in message) return message.namedSigners;
  throw toError(message);
}

function toError(message: VerifyMessage): AttestryError {
  if ("errorCode" in message) return new AttestryError(message.errorCode, message.detail);
  return new AttestryError("FATAL_INTERNAL");
}

type RequestBody =
  | { readonly record: RecordStatusInput }
  | { readonly input: VerifyInput }
  | { readonly signersOf: NamedSignersInput }
  | { readonly trustFile: Uint8Array };

function send(body: RequestBody, { onBytes, signal }: VerifyOptions = {}): Promise<VerifyMessage> {
  lastRequestId += 1;
  const request: VerifyRequest = { id: lastRequestId, ...body };
  return new Promise((resolve, reject) => {
    pendingRequests.set(request.id, { resolve, reject, onBytes });
    signal?.addEventListener("abort", () =>
      worker?.postMessage({ id: request.id, isCancelled: true } satisfies VerifyRequest),
    );
    getWorker().postMessage(request);
  });
}

function getWorker(): Worker {
  if (worker !== undefined) return worker;
  const newWorker = createWorker(workerUrl);
  worker = newWorker;
  newWorker.onmessage = ({ data }: MessageEvent<VerifyMessage>) => {
    if ("bytes" in data) return pendingRequests.get(data.id)?.onBytes?.(data.bytes);
    pendingRequests.get(data.id)?.resolve(data);
    pendingRequests.delete(data.id);
  };
  newWorker.onerror = () => {
    for (const { reject } of pendingRequests.values()) reject(new AttestryError("FATAL_INTERNAL"));
    pendingRequests.clear();
    worker = undefined; // the next request starts a new worker
  };
  return newWorker;
}
