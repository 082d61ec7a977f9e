/** Requests time stamps over HTTP (RFC 3161 §3.4) and checks every answer. */

import { randomBytes } from "node:crypto";
import { AttestryError } from "@attestry/core";
import { readBodyUpTo } from "@attestry/core/internal/body";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import {
  checkTimeStamp,
  encodeTimeStampRequest,
  type Imprint,
  parseTimeStampResponse,
  type TimeStamp,
} from "@attestry/core/timestamp";

export interface RequestTimeStampOptions {
  /** The authority's address, http or https. The token is signed, so it needs no TLS. */
  readonly url: string;
  readonly imprint: Imprint;
  /** The roots that the authority's certificate must lead to, DER. */
  readonly roots: readonly Uint8Array[];
  /** Time-out of the exchange in milliseconds. Default 10,000. */
  readonly timeoutMs?: number;
  /** Replaces the runtime's own `fetch`. */
  readonly fetch?: typeof fetch;
}

export interface RequestedTimeStamp extends TimeStamp {
  /** The token in DER. It has been fully verified. */
  readonly token: Uint8Array;
}

const maxResponseBytes = 64 * 1024;
/** The most seconds that the authority's clock may be ahead of ours. */
const maxClockAheadSeconds = 300;

/**
 * A new token for the imprint from that authority; it contains the random nonce that was sent.
 * @throws USAGE (the address), UNAVAILABLE_SERVER or UNAVAILABLE_TIMEOUT (no answer), POLICY_TIME_STAMP (a refusal),
 *   MALFORMED_TIME_STAMP or VERIFY_TIME_STAMP (an invalid answer)
 */
export async function requestTimeStamp(options: RequestTimeStampOptions): Promise<RequestedTimeStamp> {
  const { imprint, roots } = options;
  const nonce = randomBytes(8);
  const responseBytes = await post(options, encodeTimeStampRequest({ imprint, nonce }));
  const { token } = parseTimeStampResponse(responseBytes);
  const latestTime = Math.floor(Date.now() / 1000) + maxClockAheadSeconds;
  return { token, ...(await checkTimeStamp({ token, imprint, roots, nonce, at: latestTime })) };
}

async function post(options: RequestTimeStampOptions, body: Uint8Array): Promise<Uint8Array> {
  const url = parseAddress(options.url);
  const send = options.fetch ?? fetch;
  const signal = AbortSignal.timeout(options.timeoutMs ?? 10_000);
  try {
    const response = await send(url, {
      method: "POST",
      body: body as BodyInit,
      headers: { "content-type": "application/timestamp-query", accept: "application/timestamp-reply" },
      signal,
      redirect: "error",
    });
    if (!response.ok) throw createHttpStatusError(url, response);
    return await readBodyUpTo(response, maxResponseBytes, createTooLongError);
  } catch (cause) {
    if (cause instanceof AttestryError) throw cause;
    const code = signal.aborted ? "UNAVAILABLE_TIMEOUT" : "UNAVAILABLE_SERVER";
    const problem = signal.aborted ? "did not answer in time." : describeConnectionFailure(cause);
    throw new AttestryError(code, `The time stamp authority at ${url.origin} ${problem}`, { cause });
  }
}

function parseAddress(text: string): URL {
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol) || url.username !== "" || url.password !== "")
    throw new AttestryError("USAGE", "A time stamp authority's address looks like https://tsa.example.gov/tsa.");
  return url;
}

function createHttpStatusError({ origin }: URL, { status, headers }: Response): AttestryError {
  const retryAfter = headers.get("retry-after") ?? "";
  const retryAfterMs = /^\d+$/.test(retryAfter) ? Number(retryAfter) * 1000 : Date.parse(retryAfter) - Date.now();
  const code = status >= 500 || status === 429 ? "UNAVAILABLE_SERVER" : "POLICY_TIME_STAMP";
  return new AttestryError(code, `The time stamp authority at ${origin} answered with status ${status}.`, {
    data: { status, ...(retryAfterMs > 0 && { retryAfterMs }) },
  });
}

const createTooLongError = () =>
  new AttestryError("MALFORMED_TIME_STAMP", `The answer has more than ${maxResponseBytes} bytes.`);
