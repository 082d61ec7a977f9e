/** Requests through a proxy. Loading undici takes a tenth of a server's start, so import this only when a proxy is needed. */
import { findTlsErrorCode } from "@attestry/core/internal/tls-error";
import { Agent, type Dispatcher, Pool, ProxyAgent } from "undici";
import { ProxyError } from "./proxy-error.ts";

export interface ProxyRoute {
  readonly proxy: string;
  /** Decides anew for the target of each redirect. Undefined for a direct request. */
  findProxy(url: URL): Promise<string | undefined>;
  readonly fetchDirectly: typeof fetch;
}

/** Ends a connection or a tunnel that does not open. */
const connectTimeout = 30_000;
const directAgent = new Agent();
const agentByProxy = new Map<string, ProxyAgent>();

function createProxyAgent(uri: string): ProxyAgent {
  const clientFactory = (origin: URL, options: object): Pool =>
    new Pool(origin, { ...options, headersTimeout: connectTimeout });
  return new ProxyAgent({ uri, connectTimeout, clientFactory });
}

/** @throws as `fetch`. If the connection failed, the cause is a `ProxyError` or a failure of TLS. */
export async function fetchThroughProxy(
  input: string | URL | Request,
  init: RequestInit | undefined,
  route: ProxyRoute,
): Promise<Response> {
  const firstOrigin = new URL(input instanceof Request ? input.url : input).origin;
  let proxy: string | undefined;
  async function chooseAgent(url: URL): Promise<Dispatcher> {
    proxy = url.origin === firstOrigin ? route.proxy : await route.findProxy(url);
    return proxy === undefined ? directAgent : agentByProxy.getOrInsertComputed(proxy, createProxyAgent);
  }
  const dispatch: Dispatcher["dispatch"] = (options, handler) => {
    chooseAgent(new URL(String(options.origin)))
      .then((agent) => agent.dispatch(options, handler))
      .catch((error: Error) => handler.onResponseError?.(null as never, error));
    return true;
  };

  try {
    return await route.fetchDirectly(input, { ...init, dispatcher: { dispatch } } as RequestInit);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error; // the signal's reason
    const cause = rootCauseOf(error);
    if (proxy === undefined || cause.code === undefined || findTlsErrorCode(error)) throw error;
    // undici gives the status of a refusal only in its message.
    const status = /^Proxy .*\((\d{3})\)/.exec(cause.message)?.[1];
    throw new TypeError("fetch failed", {
      cause: new ProxyError(proxy, status === undefined ? undefined : Number(status)),
    });
  }
}

function rootCauseOf(error: Error): NodeJS.ErrnoException {
  return error.cause instanceof Error ? rootCauseOf(error.cause) : error;
}
