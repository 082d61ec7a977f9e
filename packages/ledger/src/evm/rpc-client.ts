/**
 * JSON-RPC 2.0 requests to Ethereum nodes (https://ethereum.github.io/execution-apis/), with errors mapped to ours.
 *
 * The library viem only encodes and signs. We avoid its network client, which might retry unasked, or put the node's
 * full URL into an error.
 */

import { AttestryError } from "@attestry/core";
import { looseObject, type Schema, textMatching, tryParseJson, v, withParser } from "@attestry/core/internal/schema";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import { withFailover } from "./node-failover.ts";
import type { ExpectedChain } from "./node-survey.ts";
import { bytesSchema, checkRpcResult, quantitySchema } from "./rpc-results.ts";
import type { Rpc, RpcResponse } from "./rpc-types.ts";

export type { Rpc, RpcResponse };

/**
 * A node's JSON-RPC address; the addresses of several nodes of one chain, in order of preference; or a client. Callers that
 * share a client use the same node, and none of them is shown an older block than another has seen.
 */
export type Nodes = string | readonly string[] | Rpc;

const defaultTimeoutMs = 10_000;

/**
 * @param nodes http or https; user name and password in an address are sent as Basic authentication
 * @param timeoutMs the time limit of a request to one node
 * @param token sent as a bearer token, unless the address has a user name
 * @throws USAGE if an address is not http or https
 */
export function createRpcClient(nodes: Nodes, timeoutMs: number = defaultTimeoutMs, token?: string): Rpc {
  return createChainClient(nodes, { timeoutMs, token });
}

interface ChainClientOptions extends ExpectedChain {
  readonly timeoutMs?: number;
  readonly token?: string | undefined;
}

/** As `createRpcClient`, for a caller that knows which chain several nodes must serve. */
export function createChainClient(nodes: Nodes, options: ChainClientOptions): Rpc {
  if (typeof nodes === "object" && "ask" in nodes) return nodes;
  const { timeoutMs = defaultTimeoutMs, token, ...expected } = options;
  const [first, ...others] = [...new Set([nodes].flat())].map((url) => createNodeClient(url, timeoutMs, token));
  if (first === undefined) throw new AttestryError("USAGE", "Give the address of a node.");
  return others.length === 0 ? first : withFailover([first, ...others], expected, timeoutMs);
}

function createNodeClient(url: string, timeoutMs: number, token: string | undefined): Rpc {
  const { address, node, headers } = parseUrl(url);
  if (token !== undefined) headers["authorization"] ??= `Bearer ${token}`;
  const request = async (method: string, params: readonly unknown[]): Promise<RpcResponse> => {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    let answer: RpcResponse | undefined;
    try {
      const signal = AbortSignal.timeout(timeoutMs);
      const response = await fetch(address, { method: "POST", headers, body, signal, redirect: "error" });
      const text = await response.text();
      answer = response.status === tooManyRequests ? undefined : parseRpcResponse(text);
    } catch (cause) {
      throw unreachableError(node, cause);
    }
    // It is thrown, since a caller takes an error in an answer for the node's judgment of the request.
    if (answer === undefined || isRateLimit(answer)) throw rateLimitError(node);
    return answer;
  };
  const call = async (method: string, parameters: readonly unknown[]): Promise<unknown> => {
    const response = await request(method, parameters);
    if ("result" in response) return response.result;
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      `The node at ${node} cannot answer ${method}: ${response.error.message}`,
      {
        data: { node, rpc: response.error.code },
      },
    );
  };
  return { node, ask: request, call };
}

function parseUrl(text: string): { address: string; node: string; headers: Record<string, string> } {
  const url = URL.parse(text);
  if (url === null || (url.protocol !== "http:" && url.protocol !== "https:")) {
    throw new AttestryError("USAGE", "A node's address begins with http:// or https://.");
  }
  const headers: Record<string, string> = { "content-type": "application/json" };
  if (url.username !== "" || url.password !== "") {
    const credentials = `${decodeURIComponent(url.username)}:${decodeURIComponent(url.password)}`;
    headers["authorization"] = `Basic ${Buffer.from(credentials).toString("base64")}`;
    url.username = "";
    url.password = "";
  }
  return { address: url.href, node: url.origin, headers };
}

// geth, Besu and anvil return the revert data as text; others put it into an object.
const revertDataSchema: Schema<string> = v.union([
  textMatching(/^0x[0-9a-f]+$/i, "data"),
  withParser(looseObject({ data: v.lazy(() => revertDataSchema) }), ({ data }) => data),
]);

const errorSchema = looseObject({
  code: v.fallback(v.number(), 0),
  message: v.fallback(v.string(), "no reason given"),
  data: v.fallback(v.optional(revertDataSchema), undefined),
});

const responseSchema: Schema<RpcResponse> = v.union([
  withParser(looseObject({ error: errorSchema }), ({ error: { code, message, data } }) => ({
    error: { code, message: message.replace(/[^\x20-\x7e]+/g, " ").slice(0, 200), ...(data && { revert: data }) },
  })),
  looseObject({ result: v.unknown() }),
]);

/** @throws an Error if the text is not a JSON-RPC response */
export function parseRpcResponse(text: string): RpcResponse {
  const response = tryParseJson(text, responseSchema);
  if (response === undefined) throw new Error("no JSON-RPC answer");
  return response;
}

const tooManyRequests = 429;
/** Providers' codes do not tell: -32005 is also the code for a range of blocks that is too wide. */
const rateLimitPattern =
  /rate.?limit|too many requests|request (limit|rate|count)|requests? per (second|minute|day)|compute units|(quota|capacity) (limit )?exceeded/i;

function isRateLimit(response: RpcResponse): boolean {
  if ("result" in response || response.error.revert !== undefined) return false;
  return response.error.code === tooManyRequests || rateLimitPattern.test(response.error.message);
}

function rateLimitError(node: string): AttestryError {
  const message = `The node at ${node} refuses calls, because its rate limit is reached. If that lasts, get a higher limit, or use another node.`;
  return new AttestryError("UNAVAILABLE_LEDGER", message, { data: { node, reason: "rate-limit" } });
}

// The cause's own message may contain the whole address: only its kind is passed on.
function unreachableError(node: string, cause: unknown): AttestryError {
  const inner = cause instanceof Error && cause.cause instanceof Error ? cause.cause : cause;
  const code = inner instanceof Error && "code" in inner ? String(inner.code) : undefined;
  const timedOut = cause instanceof Error && cause.name === "TimeoutError";
  const reason = timedOut ? "no answer in time" : (code ?? "no JSON-RPC answer");
  const message = `The node at ${node} ${describeConnectionFailure(cause, `cannot be reached (${reason}).`)}`;
  return new AttestryError("UNAVAILABLE_LEDGER", message, { data: { node } });
}

/** A QUANTITY of the JSON-RPC encoding as a bigint. @throws UNAVAILABLE_LEDGER when it is not valid */
export function parseQuantity(value: unknown, label: string): bigint {
  return checkRpcResult(value, quantitySchema, label);
}

/** DATA of the JSON-RPC encoding as bytes. @throws UNAVAILABLE_LEDGER when it is not valid */
export function parseData(value: unknown, label: string): Uint8Array {
  return checkRpcResult(value, bytesSchema, label);
}

export function toQuantity(value: bigint | number): string {
  return `0x${value.toString(16)}`;
}
