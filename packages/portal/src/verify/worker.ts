/** The verifier's worker: core and its cryptography are loaded here, not in the page itself. */
import { AttestryError, decodeTrustFile, type ErrorCode, isAttestryError, parseTrustFile } from "@attestry/core";
import { verifyInput } from "./verify-input.ts";
import type {
  NamedSigners,
  NamedSignersInput,
  RecordStatusInput,
  VerifyInput,
  VerifyResult,
} from "./verify-messages.ts";

/** A trust file's text, and the origins of the logs that it names. */
export interface ParsedTrustFile {
  readonly text: string;
  readonly logs: readonly string[];
}

export type VerifyRequest =
  | { readonly id: number; readonly input: VerifyInput }
  | { readonly id: number; readonly trustFile: Uint8Array }
  | { readonly id: number; readonly record: RecordStatusInput }
  | { readonly id: number; readonly signersOf: NamedSignersInput }
  /** Cancels the request. */
  | { readonly id: number; readonly isCancelled: true };
export type VerifyMessage =
  | { readonly id: number; readonly result: VerifyResult }
  | { readonly id: number; readonly currentAsOf: number | undefined }
  | { readonly id: number; readonly namedSigners: NamedSigners }
  /** Progress of a recording's comparison with the file. */
  | { readonly id: number; readonly bytes: number }
  /** Confirms that the trust file can be used. */
  | { readonly id: number; readonly parsedTrustFile: ParsedTrustFile }
  | { readonly id: number; readonly errorCode: ErrorCode; readonly detail: string };

/** The ids of the requests that are being handled. */
const activeRequests = new Set<number>();

const post = (message: VerifyMessage): void => postMessage(message);

addEventListener("message", ({ data }: MessageEvent<VerifyRequest>) => {
  if ("isCancelled" in data) return void activeRequests.delete(data.id);
  activeRequests.add(data.id);
  const postFailure = (error: unknown): void => {
    const { code, message } = isAttestryError(error) ? error : new AttestryError("FATAL_INTERNAL");
    post({ id: data.id, errorCode: code, detail: message });
  };
  handleRequest(data)
    .then(post, postFailure)
    .finally(() => activeRequests.delete(data.id));
});

async function handleRequest(request: Exclude<VerifyRequest, { isCancelled: true }>): Promise<VerifyMessage> {
  const { id } = request;
  if ("input" in request)
    return { id, result: await verifyInput(request.input, undefined, createProgressReporter(id)) };
  if ("record" in request)
    return { id, currentAsOf: await (await import("./record-status.ts")).proveCurrent(request.record) };
  if ("signersOf" in request)
    return { id, namedSigners: await (await import("./find-named-signers.ts")).findNamedSigners(request.signersOf) };
  const text = decodeTrustFile(request.trustFile);
  return { id, parsedTrustFile: { text, logs: parseTrustFile(text).logs.map(({ origin }) => origin) } };
}

/** Reports progress a few times a second, and stops reading once the request is canceled. */
function createProgressReporter(id: number): (bytes: number) => void {
  let lastReportMs = performance.now();
  let furthestOffset = 0;
  return (bytes) => {
    if (!activeRequests.has(id)) throw new AttestryError("USAGE_FILE", "It was given up.");
    furthestOffset = Math.max(furthestOffset, bytes);
    if (performance.now() - lastReportMs < 100) return;
    lastReportMs = performance.now();
    post({ id, bytes: furthestOffset });
  };
}
