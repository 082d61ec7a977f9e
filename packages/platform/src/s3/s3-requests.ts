/**
 * Signed requests to one bucket (Signature Version 4), with the retries of Amazon's SDKs: for throttling and transient
 * errors, a clock that is off, credentials that have expired, and a bucket in another region.
 */

import { createHash } from "node:crypto";
import { AttestryError, isAttestryError } from "@attestry/core";
import { readBodyUpTo } from "@attestry/core/internal/body";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import { backOff, pause } from "@attestry/core/retry";
import { AwsV4Signer } from "aws4fetch";
import { bucketUrl, encodeKey, isRegion } from "./s3-address.ts";
import type { CredentialSource } from "./s3-credentials.ts";
import { findXmlElements, s3ErrorCodeOf, xmlTextOf } from "./s3-xml.ts";

/** The largest file that is written or read. One request may put 5 GiB, so no upload needs parts. */
export const maxObjectBytes: number = 2 ** 30;

export interface S3Request {
  readonly method: "GET" | "HEAD" | "PUT" | "DELETE";
  /** The object's whole key. Without one, the request is for the bucket. */
  readonly key?: string;
  readonly query?: Readonly<Record<string, string | undefined>>;
  readonly headers?: Readonly<Record<string, string | undefined>>;
  readonly body?: Uint8Array;
  /** The XML element that a successful answer must contain in full. */
  readonly rootElement?: string;
}

export interface S3Response {
  readonly status: number;
  readonly isSuccess: boolean;
  /** S3's code of an error, such as NoSuchKey. */
  readonly code: string | undefined;
  readonly headers: Headers;
  readonly bytes: Uint8Array;
  /** The body as text, unless it is an object's content. */
  readonly xml: string;
}

export interface S3Client {
  /**
   * The final answer after all retries, successful or not.
   * @throws UNAVAILABLE_STORAGE, and the errors of the credential source
   */
  send(request: S3Request): Promise<S3Response>;
  /** The error for an answer that the caller cannot use: UNAVAILABLE_STORAGE, with the remedy. */
  toError(response: S3Response): AttestryError;
}

export interface S3ClientOptions {
  readonly bucket: string;
  readonly region: string;
  readonly endpoint: URL | undefined;
  readonly credentials: CredentialSource;
  /** For how many milliseconds one request is tried. */
  readonly timeoutMs: number;
}

const busyStatuses = [429, 500, 502, 503, 504];
// Error codes that mean "try again". Amazon's PutObject reference says: "On a 409 failure you should retry the upload."
const busyCodes = ["SlowDown", "InternalError", "RequestTimeout", "ConditionalRequestConflict", "OperationAborted"];
// "Retry behavior" in the AWS SDKs and Tools Reference Guide. KMS throttles with the status 400.
const throttlingCodePattern = /Throttl|^(TooManyRequestsException|RequestLimitExceeded|BandwidthLimitExceeded)$/;
const credentialErrorCodes = [
  "ExpiredToken",
  "InvalidToken",
  "TokenRefreshRequired",
  "InvalidAccessKeyId",
  "SignatureDoesNotMatch",
];
/** After this many failed connections a request fails, so that the notary's clients are not kept waiting. */
const maxLostConnections = 3;

export function createS3Client(options: S3ClientOptions): S3Client {
  const { bucket, endpoint, credentials, timeoutMs } = options;
  let { region } = options;
  /** How far the service's clock is ahead, in milliseconds. It is used only for the time in request signatures. */
  let skewMs = 0;
  const signingKeys = new Map<string, ArrayBuffer>();
  const describeBucket = (): string => `The bucket ${bucket} at ${new URL(bucketUrl(bucket, region, endpoint)).host}`;

  async function sendOnce(request: S3Request, signal: AbortSignal): Promise<S3Response> {
    const { method, key = "", body } = request;
    const query = definedEntriesOf(request.query).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
    const url = `${bucketUrl(bucket, region, endpoint)}/${encodeKey(key)}${query.length > 0 ? "?" : ""}${query.join("&")}`;
    const { accessKeyId, secretAccessKey, sessionToken } = await credentials.get();
    if (signingKeys.size > 10) signingKeys.clear();
    const { headers } = await new AwsV4Signer({
      method,
      url,
      region,
      accessKeyId,
      secretAccessKey,
      ...(sessionToken && { sessionToken }),
      service: "s3",
      headers: [...definedEntriesOf(request.headers), ...checksumHeadersOf(body)],
      datetime: new Date(Date.now() + skewMs).toISOString().replace(/[:-]|\.\d+/g, ""),
      cache: signingKeys,
    }).sign();
    // A redirect is never followed: its target would get the session token and the content.
    const response = await fetch(url, {
      method,
      headers,
      body: (body ?? null) as BodyInit,
      redirect: "manual",
      signal,
    });
    return readResponse(request, response);
  }

  /** Corrects the region, clock or credentials after a refusal. True if another attempt may now succeed. */
  function tryCorrectRequest({ code, headers, xml, status }: S3Response, triedFixes: Set<string>): boolean {
    const tryFixOnce = (fix: string): boolean => !triedFixes.has(fix) && Boolean(triedFixes.add(fix));
    const bucketRegion = headers.get("x-amz-bucket-region") ?? xmlTextOf(xml, "Region") ?? "";
    if ([301, 302, 307, 400].includes(status) && isRegion(bucketRegion) && tryFixOnce("region")) {
      region = bucketRegion;
      return true;
    }
    const aheadMs = Date.parse(headers.get("date") ?? "") - Date.now();
    // The answer to HEAD has no body, and so no error code.
    const isSkewed = code === "RequestTimeTooSkewed" || (status === 403 && Math.abs(aheadMs - skewMs) > 240_000);
    if (isSkewed && !Number.isNaN(aheadMs) && tryFixOnce("clock")) {
      skewMs = aheadMs;
      return true;
    }
    if (!credentialErrorCodes.includes(code ?? "") || !tryFixOnce("keys")) return false;
    credentials.invalidate();
    return true;
  }

  return {
    async send(request) {
      const deadline = Date.now() + timeoutMs;
      const triedFixes = new Set<string>();
      for (let failures = 1, lostConnections = 0; ; failures++) {
        const delayMs = backOff(failures, 100, 5000) * Math.random();
        try {
          // An attempt gets half of the total time, so that one stalled connection leaves time for another attempt.
          const response = await sendOnce(request, AbortSignal.timeout(Math.ceil(timeoutMs / 2)));
          if (response.isSuccess) return response;
          if (tryCorrectRequest(response, triedFixes)) continue;
          if (!isBusy(response) || Date.now() + delayMs > deadline) return response;
        } catch (cause) {
          if (isAttestryError(cause)) throw cause;
          if (++lostConnections >= maxLostConnections || Date.now() + delayMs > deadline)
            throw new AttestryError(
              "UNAVAILABLE_STORAGE",
              `${describeBucket()} ${describeConnectionFailure(cause, `cannot be reached: ${reasonOf(cause)}.`)}`,
            );
        }
        await pause(delayMs);
      }
    },
    toError(response) {
      const message = `${describeBucket()} answered ${[response.status, response.code].join(" ").trim()}. ${hintOf(response)}`;
      return new AttestryError("UNAVAILABLE_STORAGE", message);
    },
  };
}

function definedEntriesOf(values: S3Request["query"] = {}): [string, string][] {
  return Object.entries(values).filter((entry): entry is [string, string] => entry[1] !== undefined);
}

/**
 * The signature covers the content. Object Lock needs a checksum too; MD5, the other choice, is not available in FIPS
 * mode.
 */
function checksumHeadersOf(body: Uint8Array | undefined): [string, string][] {
  const digest = createHash("sha256")
    .update(body ?? "")
    .digest();
  const contentHashHeader: [string, string] = ["x-amz-content-sha256", digest.toString("hex")];
  if (body === undefined) return [contentHashHeader];
  return [
    contentHashHeader,
    ["x-amz-sdk-checksum-algorithm", "SHA256"],
    ["x-amz-checksum-sha256", digest.toString("base64")],
  ];
}

async function readResponse({ method, key, rootElement }: S3Request, response: Response): Promise<S3Response> {
  const { status, headers } = response;
  const isContent = status === 200 && method === "GET" && key !== undefined;
  const createTooLongError = () =>
    new AttestryError("UNAVAILABLE_STORAGE", "S3 answered with more than any stored file has.");
  const bytes = await readBodyUpTo(response, isContent ? maxObjectBytes : 2 ** 24, createTooLongError);
  const xml = isContent ? "" : Buffer.from(bytes).toString();
  // The status is sent before the work is done, so "200 OK" may be followed by an error, or by half a document.
  const isBroken = response.ok && rootElement !== undefined && findXmlElements(xml, rootElement).length === 0;
  const code = s3ErrorCodeOf(xml) ?? (isBroken ? "InternalError" : undefined);
  const isSuccess = response.ok && code === undefined;
  return { status, isSuccess, code, headers, xml, bytes };
}

function isBusy({ status, code = "" }: S3Response): boolean {
  return busyStatuses.includes(status) || busyCodes.includes(code) || throttlingCodePattern.test(code);
}

/** Only codes are shown: the messages of `fetch` may quote a header. */
function reasonOf(error: unknown): string {
  const { name, cause } = error as { name?: string; cause?: { code?: string } };
  return name === "TimeoutError" ? "it did not answer in time" : (cause?.code ?? "the connection failed");
}

function hintOf(response: S3Response): string {
  const { status, code = "" } = response;
  if (code === "NoSuchBucket") return "Create the bucket, or correct its name.";
  if (credentialErrorCodes.includes(code)) return "Check the credentials.";
  if (code === "RequestTimeTooSkewed") return "Set this machine's clock.";
  if (code === "InvalidObjectState") return "The file was moved to an archive class. Restore it there first.";
  if (code.startsWith("KMS.") && !isBusy(response)) return "Check the key in KMS, and the permission to use it.";
  if (status === 403)
    return "Give the credentials the permissions that docs/reference/deployment.md#s3-credentials lists, and set the encryption that the bucket demands.";
  return isBusy(response) ? "Try again later." : "Check the endpoint and the region (docs/reference/deployment.md#s3).";
}
