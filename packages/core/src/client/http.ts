/** One HTTP exchange with a notary: a time limit, a size limit, and errors that say whether trying again may help. */
import { readBodyUpTo } from "../async/read-body.ts";
import { AttestryError, type ErrorCode, errorCatalogue } from "../errors.ts";
import { anyObject, looseObject, tryParseJson, v } from "../json/json-schema.ts";
import { checkServerVersion } from "./server-version.ts";

export interface HttpOptions {
  /** Base address of the notary, e.g. "https://notary.example.gov". Credentials in it are refused. */
  readonly url: string;
  /** Administrator's token, for the calls that need one. */
  readonly token?: string;
  /** The time-out of an exchange in milliseconds. Default 30,000. */
  readonly timeout?: number;
  /** Instead of the runtime's own `fetch`. */
  readonly fetch?: typeof fetch;
  /** Called for each answer in which the notary says that it is behind, so that the answer may be out of date. */
  readonly onBehind?: (reason: string) => void;
  /**
   * Asks for the server's version before the first request, and throws UNSUPPORTED_SERVER if it is too old. A client that
   * fetches the status does so anyway.
   */
  readonly checkVersion?: boolean;
}

export interface HttpRequest {
  readonly path: string;
  readonly method?: "GET" | "HEAD" | "POST" | "PUT" | "PATCH" | "DELETE";
  readonly body?: Uint8Array | string;
  readonly contentType?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The size limit of the answer, in bytes. Default 64 MiB. */
  readonly maxResponseBytes?: number;
}

export type Send = (request: HttpRequest) => Promise<Uint8Array>;

/**
 * Sends a request and returns the unread response, for callers that need its headers or stream its body; `timeout`
 * applies until the headers have arrived.
 */
export type StreamingSend = (request: Omit<HttpRequest, "maxResponseBytes">) => Promise<Response>;

/** @throws USAGE for an invalid address */
export function createSend(options: HttpOptions): Send {
  const startRequest = createRequestStarter(options);
  const timeoutMs = options.timeout ?? 30_000;
  return async ({ maxResponseBytes = 64 * 1024 * 1024, ...request }) => {
    const { response, signal, baseUrl } = await startRequest(request, AbortSignal.timeout(timeoutMs));
    try {
      return await readBody(response, maxResponseBytes);
    } catch (cause) {
      throw cause instanceof AttestryError ? cause : await unreachableError(baseUrl, signal, cause);
    }
  };
}

/** @throws USAGE for an invalid address */
export function createStreamingSend(options: HttpOptions): StreamingSend {
  const startRequest = createRequestStarter(options);
  return async (request) => {
    const controller = new AbortController();
    const timer = setTimeout(() => controller.abort(), options.timeout ?? 30_000);
    try {
      return (await startRequest(request, controller.signal)).response;
    } finally {
      clearTimeout(timer);
    }
  };
}

interface StartedResponse {
  readonly response: Response;
  readonly signal: AbortSignal;
  readonly baseUrl: URL;
}

/** Returns a response with a success status and an unread body. */
type StartRequest = (request: HttpRequest, signal: AbortSignal) => Promise<StartedResponse>;

/** The servers that have passed the check. A program may make a new client for each of thousands of calls. */
const checkedUrls = new Set<string>();

function createRequestStarter(options: HttpOptions): StartRequest {
  const startRequest = createUncheckedStarter(options);
  if (!options.checkVersion) return startRequest;

  const send = createSend({ ...options, checkVersion: false });
  return async (request, signal) => {
    if (!checkedUrls.has(options.url)) {
      const status = tryParseJson(await send({ path: "/v1/status" }), versionSchema);
      if (status !== undefined) checkServerVersion(status, options.url);
      checkedUrls.add(options.url);
    }
    return startRequest(request, signal);
  };
}

const versionSchema = v.object({ version: v.string(), mirror: v.optional(v.unknown()) });

function createUncheckedStarter(options: HttpOptions): StartRequest {
  const baseUrl = parseBaseUrl(options.url);
  const send = options.fetch ?? fetch;
  return async ({ path, method = "GET", body, contentType, headers: extraHeaders }, signal) => {
    const headers = new Headers(extraHeaders);
    if (contentType !== undefined) headers.set("content-type", contentType);
    // The runtime's error for such a header has the token in it.
    if (/[\r\n]\s*\S/.test(options.token ?? "")) throw new AttestryError("USAGE", "The token has several lines.");
    if (options.token !== undefined) headers.set("authorization", `Bearer ${options.token}`);
    try {
      const init: RequestInit = {
        method,
        headers,
        signal,
        redirect: "error",
        ...(body === undefined ? {} : { body: body as BodyInit }),
      };
      const response = await send(new URL(path.replace(/^\//, ""), baseUrl), init);
      const behind = response.headers.get("x-attestry-behind");
      if (behind !== null) options.onBehind?.(behind);
      if (!response.ok) throw toResponseError(response, await readBody(response, 1024 * 1024));
      return { response, signal, baseUrl };
    } catch (cause) {
      throw cause instanceof AttestryError ? cause : await unreachableError(baseUrl, signal, cause);
    }
  };
}

function parseBaseUrl(url: string): URL {
  const base = URL.parse(url.endsWith("/") ? url : `${url}/`);
  if (
    base === null ||
    (base.protocol !== "http:" && base.protocol !== "https:") ||
    base.username !== "" ||
    base.password !== ""
  ) {
    throw new AttestryError(
      "USAGE",
      "The server's URL must look like https://notary.example.gov, with no name or password in it.",
    );
  }
  return base;
}

/** @throws MALFORMED_REQUEST if it is longer than `maxBytes` */
export function readBody(response: Response, maxBytes: number): Promise<Uint8Array> {
  const tooLongError = () =>
    new AttestryError("MALFORMED_REQUEST", `The server's answer is longer than ${maxBytes} bytes.`);
  return readBodyUpTo(response, maxBytes, tooLongError);
}

async function unreachableError(base: URL, signal: AbortSignal, cause: unknown): Promise<AttestryError> {
  const data = { server: base.origin };
  if (signal.aborted)
    return new AttestryError("UNAVAILABLE_TIMEOUT", `The server at ${base.origin} did not answer in time.`, {
      data,
      cause,
    });
  // A browser gives no reason, so a page never loads the code that explains one.
  const hasReason = cause instanceof Object && ("cause" in cause || typeof Object(cause).code === "string");
  const tls = hasReason ? await import("./tls-error.ts") : undefined;
  const tlsErrorCode = tls?.findTlsErrorCode(cause);
  if (tlsErrorCode !== undefined) {
    const message = `The server at ${base.origin} ${tls?.describeTlsError(cause)}`;
    return new AttestryError("UNAVAILABLE_SERVER", message, { data: { ...data, certificate: tlsErrorCode }, cause });
  }
  const message = `The server at ${base.origin} cannot be reached. Is it running, and is this its URL?`;
  return new AttestryError("UNAVAILABLE_SERVER", message, { data, cause });
}

/** What a notary means by the status of its answer to HEAD, which has no body. */
const headErrorCodes: Readonly<Record<number, ErrorCode>> = { 404: "NOT_FOUND", 409: "CONFLICT_LOCKED" };

/**
 * The error that the server's problem document (RFC 9457) describes; any other answer becomes a general error. Only a
 * notary's own 404 means "not found": a gateway's says nothing about the log.
 */
function toResponseError(response: Response, bytes: Uint8Array): AttestryError {
  const { status, headers } = response;
  const retryAfter = Number(headers.get("retry-after") ?? Number.NaN);
  const data = { status, ...(Number.isFinite(retryAfter) ? { retryAfter } : {}) };
  const isProblem = headers.get("content-type")?.split(";")[0]?.trim().toLowerCase() === "application/problem+json";
  const problem = isProblem ? tryParseJson(new TextDecoder().decode(bytes), problemSchema) : undefined;
  // NOT_FOUND is accepted only with status 404, since that is the only error response whose signature is checked.
  if (problem !== undefined && (problem.code !== "NOT_FOUND" || status === 404))
    return new AttestryError(problem.code, problem.detail, { data: { ...problem.data, ...data } });
  const headErrorCode = isProblem && bytes.length === 0 ? headErrorCodes[status] : undefined;
  if (headErrorCode !== undefined) return new AttestryError(headErrorCode, undefined, { data });
  if (status === 404) {
    const message =
      "No Attestry server answers at this URL. It may be a mirror, which only verifies, or a proxy that does not forward this path. Check the URL.";
    return new AttestryError("UNAVAILABLE_SERVER", message, { data });
  }
  const code = status >= 500 || status === 429 ? "UNAVAILABLE_SERVER" : "MALFORMED_REQUEST";
  return new AttestryError(code, `The server answered with status ${status}.`, { data });
}

export function isErrorCode(value: unknown): value is ErrorCode {
  return typeof value === "string" && Object.hasOwn(errorCatalogue, value);
}

const problemSchema = looseObject({
  code: v.custom<ErrorCode>(isErrorCode),
  detail: v.fallback(v.optional(v.string()), undefined),
  data: v.fallback(anyObject, {}),
});
