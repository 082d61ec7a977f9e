/**
 * One request through a proxy, with Node's own agents. Node's `fetch` takes a proxy only for the whole process, and could
 * not leave out the private networks.
 */
import type { Agent, IncomingMessage } from "node:http";
import { Readable } from "node:stream";
import { findTlsErrorCode, proxyErrorCode } from "@attestry/core/internal/tls-error";

/** Its message contains no password. */
export class ProxyError extends Error {
  readonly code: string = proxyErrorCode;
  /** Undefined if the proxy gave no answer. */
  readonly status: number | undefined;

  constructor(proxy: string, status: number | undefined) {
    super(
      `The proxy ${new URL(proxy).host} ${status === undefined ? "gave no answer" : `answered with status ${status}`}.`,
    );
    this.status = status;
  }
}

/** Ends a tunnel that does not open, and an idle connection. */
const socketTimeoutMs = 30_000;
/** As `fetch` has it. */
const silenceTimeoutMs = 300_000;
const agentByKey = new Map<string, Agent>();

const clientOf = ({ protocol }: URL): typeof import("node:http") | typeof import("node:https") =>
  protocol === "https:" ? process.getBuiltinModule("node:https") : process.getBuiltinModule("node:http");

export function getProxyAgent(url: URL, proxy: string): Agent {
  const key = `${url.protocol} ${proxy}`;
  const options = { proxyEnv: { HTTP_PROXY: proxy, HTTPS_PROXY: proxy }, keepAlive: true, timeout: socketTimeoutMs };
  const agent = agentByKey.get(key) ?? new (clientOf(url).Agent)(options);
  agentByKey.set(key, agent);
  return agent;
}

export interface ProxiedRequest {
  readonly url: URL;
  readonly method: string;
  readonly headers: Headers;
  readonly body: Uint8Array | undefined;
  readonly signal: AbortSignal | undefined;
}

/** Follows no redirect. @throws the signal's reason; a `TypeError` whose cause is a `ProxyError` or a failure of TLS */
export async function fetchThroughProxy(
  { url, method, headers, body, signal }: ProxiedRequest,
  proxy: string,
): Promise<Response> {
  signal?.throwIfAborted();
  const { promise, resolve, reject } = Promise.withResolvers<IncomingMessage>();
  const defaultHeaders = {
    accept: "*/*",
    "user-agent": "Attestry",
    "accept-encoding": "identity",
    ...(body && { "content-length": body.length }),
  };
  const options = {
    method,
    headers: { ...defaultHeaders, ...Object.fromEntries(headers) },
    agent: getProxyAgent(url, proxy),
    signal,
  };
  // Node notices the signal only once the tunnel is open.
  signal?.addEventListener("abort", reject);
  try {
    const request = clientOf(url).request(url, options, resolve);
    request
      .on("error", reject)
      .setTimeout(silenceTimeoutMs, () => request.destroy())
      .end(body);
    const message = await promise;
    if (message.statusCode !== 407) return toResponse(message, method, url);
    message.destroy();
  } catch (error) {
    signal?.throwIfAborted();
    // Node's own message may show the proxy's password.
    const { statusCode } = error as { statusCode?: number };
    throw new TypeError("fetch failed", { cause: findTlsErrorCode(error) ? error : new ProxyError(proxy, statusCode) });
  } finally {
    signal?.removeEventListener("abort", reject);
  }
  throw new TypeError("fetch failed", { cause: new ProxyError(proxy, 407) });
}

function toResponse(message: IncomingMessage, method: string, url: URL): Response {
  const { statusCode: status = 0, headersDistinct } = message;
  const headers = Object.entries(headersDistinct).flatMap(([name, values = []]) =>
    values.map((value): [string, string] => [name, value]),
  );
  const hasBody = method !== "HEAD" && ![204, 205, 304].includes(status);
  if (!hasBody) message.resume();
  const response = new Response(hasBody ? (Readable.toWeb(message) as unknown as BodyInit) : null, { status, headers });
  return Object.defineProperty(response, "url", { value: url.href });
}
