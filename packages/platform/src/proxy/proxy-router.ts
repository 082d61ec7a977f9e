/** Decides for each request whether it goes through the proxy (docs/reference/deployment.md), and remembers how it went. */
import { findTlsErrorCode } from "@attestry/core/internal/tls-error";
import { createInsideCheck } from "./inside-hosts.ts";
import { ProxyError } from "./proxy-error.ts";
import { findInvalidVariable, hostOf, isExempt, isProxyAddress, type ProxyVariables } from "./proxy-variables.ts";

/** The last request to an address. */
export interface Attempt {
  readonly url: URL;
  /** The proxy's host; undefined if the request went directly. */
  readonly proxyHost: string | undefined;
  readonly outcome: "reached" | "refused" | "failed";
  /** What the proxy answered. */
  readonly status?: number | undefined;
  /** Whether any request of this process has reached the address. */
  readonly wasReached: boolean;
  readonly timeMs: number;
}

export interface ProxyRouter {
  readonly hasProxy: boolean;
  /** The name of a variable that cannot be used. Its requests go directly. */
  readonly invalidVariable: string | undefined;
  /** The proxy's address, with its password. Undefined for a direct request. */
  findProxy(url: URL): Promise<string | undefined>;
  readonly fetch: typeof fetch;
  /** As `fetch`, through a proxy that `findProxy` gave. The request is not remembered. */
  fetchThrough(proxy: string, input: string | URL | Request, init?: RequestInit): Promise<Response>;
  /** Remembers how a request goes that was not made with `fetch`. */
  observe(url: URL, proxy: string | undefined, request: Promise<Response>): Promise<Response>;
  /** Those of the last hour to outside addresses that NO_PROXY does not name. */
  listAttempts(): Promise<Attempt[]>;
}

const maxAttemptAgeMs = 3_600_000;

export function createProxyRouter(variables: ProxyVariables | undefined, fetchDirectly: typeof fetch): ProxyRouter {
  const isInside = createInsideCheck();
  const attemptByOrigin = new Map<string, Attempt>();
  const isOutside = async (url: URL): Promise<boolean> =>
    !isExempt(url, variables?.NO_PROXY) && !(await isInside(hostOf(url)));

  async function findProxy(url: URL): Promise<string | undefined> {
    const proxy = url.protocol === "https:" ? variables?.HTTPS_PROXY : variables?.HTTP_PROXY;
    return proxy !== undefined && isProxyAddress(proxy) && (await isOutside(url)) ? proxy : undefined;
  }

  async function observe(
    url: URL,
    proxy: string | undefined,
    request: Promise<Response>,
    method?: string,
  ): Promise<Response> {
    function remember(outcome: Attempt["outcome"], status?: number): void {
      const wasReached = outcome === "reached" || attemptByOrigin.get(url.origin)?.wasReached === true;
      const proxyHost = proxy && new URL(proxy).host;
      attemptByOrigin.set(url.origin, { url, proxyHost, outcome, status, wasReached, timeMs: performance.now() });
    }
    const isFromServer = proxy === undefined || url.protocol === "https:";
    const rememberAnswer = (answer: Response): void =>
      remember(isFromServer ? "reached" : judgePlainAnswer(answer, method), answer.status);
    try {
      const response = await request;
      rememberAnswer(response);
      return response;
    } catch (error) {
      const { name, cause } = error as Error;
      if (cause instanceof ProxyError) remember(outcomeOf(cause.status), cause.status);
      else if (cause instanceof Error && cause.message === "unexpected redirect")
        rememberAnswer(Response.redirect(url));
      else if (name !== "AbortError" && (proxy !== undefined || findTlsErrorCode(error) === undefined))
        remember("failed");
      throw error;
    }
  }

  const fetchThrough: ProxyRouter["fetchThrough"] = async (proxy, input, init) =>
    (await import("./fetch-through-proxy.ts")).fetchThroughProxy(input, init, { proxy, findProxy, fetchDirectly });

  async function routeFetch(input: string | URL | Request, init?: RequestInit): Promise<Response> {
    const url = URL.parse(input instanceof Request ? input.url : input);
    if (url === null || !/^https?:$/.test(url.protocol)) return fetchDirectly(input, init);
    const proxy = variables && (await findProxy(url));
    const request = proxy === undefined ? fetchDirectly(input, init) : fetchThrough(proxy, input, init);
    return observe(url, proxy, request, init?.method ?? (input instanceof Request ? input.method : undefined));
  }

  return {
    hasProxy: variables !== undefined,
    invalidVariable: findInvalidVariable(variables),
    findProxy,
    observe,
    fetch: routeFetch,
    fetchThrough,
    async listAttempts() {
      const recent = [...attemptByOrigin.values()].filter(({ timeMs }) => performance.now() - timeMs < maxAttemptAgeMs);
      return (
        await Promise.all(recent.map(async (attempt) => ((await isOutside(attempt.url)) ? [attempt] : [])))
      ).flat();
    },
  };
}

/** Without a tunnel, the proxy's own answers look like the server's. No service answers the notary's POST with a page. */
function judgePlainAnswer({ status, headers }: Response, method: string | undefined): Attempt["outcome"] {
  if (status === 403 || status >= 500) return outcomeOf(status);
  const isPage = [302, 303, 401].includes(status) || headers.get("content-type")?.startsWith("text/html");
  return method === "POST" && isPage ? "failed" : "reached";
}

const outcomeOf = (status: number | undefined): Attempt["outcome"] =>
  status !== undefined && status < 500 ? "refused" : "failed";
