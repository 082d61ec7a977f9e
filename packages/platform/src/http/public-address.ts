/**
 * Requests to URLs supplied by untrusted users: only over HTTPS and only to the public internet, to prevent server-side
 * request forgery. The name is resolved only once, so the connection goes to an IP address that was checked.
 */
import { lookup as lookUp } from "node:dns";
import { BlockList, isIP, type LookupFunction } from "node:net";
import { AttestryError } from "@attestry/core";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";

/** The IANA registries of special-purpose addresses (RFC 6890): ranges that are not globally reachable. */
const specialRanges = new BlockList();
for (const [network, prefixLength] of [
  ["0.0.0.0", 8],
  ["10.0.0.0", 8],
  ["100.64.0.0", 10],
  ["127.0.0.0", 8],
  ["169.254.0.0", 16],
  ["172.16.0.0", 12],
  ["192.0.0.0", 24],
  ["192.0.2.0", 24],
  ["192.88.99.0", 24],
  ["192.168.0.0", 16],
  ["198.18.0.0", 15],
  ["198.51.100.0", 24],
  ["203.0.113.0", 24],
  ["224.0.0.0", 3],
] as const)
  specialRanges.addSubnet(network, prefixLength, "ipv4");
for (const [network, prefixLength] of [
  ["2001::", 23],
  ["2001:db8::", 32],
  ["2002::", 16],
  ["3fff::", 20],
] as const)
  specialRanges.addSubnet(network, prefixLength, "ipv6");
/** The only range allocated to the internet so far; the rest of IPv6 has other uses, such as IPv4-mapped addresses. */
const globalRange = new BlockList();
globalRange.addSubnet("2000::", 3, "ipv6");

/** Whether the IP address is globally reachable. */
export function isPublicAddress(address: string): boolean {
  const version = isIP(address);
  if (version === 4) return !specialRanges.check(address, "ipv4");
  return version === 6 && globalRange.check(address, "ipv6") && !specialRanges.check(address, "ipv6");
}

/** Private networks that are allowed anyway: IP addresses or CIDR ranges. */
export type PrivateNetworks = readonly string[];

/** Whether a request may go to this address. Plain HTTP is allowed only to `allowedNetworks`. */
function isAllowed(address: string, allowedNetworks: PrivateNetworks, isEncrypted: boolean): boolean {
  if (isEncrypted && isPublicAddress(address)) return true;
  const version = isIP(address) === 6 ? "ipv6" : "ipv4";
  const list = new BlockList();
  for (const range of allowedNetworks) {
    const [network = "", bits = isIP(network) === 6 ? "128" : "32"] = range.split("/");
    if (isIP(network) === (version === "ipv6" ? 6 : 4)) list.addSubnet(network, Number(bits), version);
  }
  return list.check(address, version);
}

export interface PostResponse {
  readonly status: number;
  /** The first 4,096 characters of the response's body. */
  readonly text: string;
}

export interface PostOptions {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  readonly allowedNetworks: PrivateNetworks;
  readonly signal: AbortSignal;
}

const maxResponseLength = 4096;

/**
 * Sends a POST request to an untrusted URL, without following redirects.
 * @throws POLICY_FORBIDDEN for an address that is not public, UNAVAILABLE_SERVER when it does not answer
 */
export async function postToUntrustedUrl(url: string, options: PostOptions): Promise<PostResponse> {
  const maxBytes = 3 * maxResponseLength; // UTF-8 has at most three bytes for each of a string's code units
  const { status, body } = await requestUntrustedUrl(url, { ...options, method: "POST", maxBytes });
  return { status, text: body.toString("utf8").slice(0, maxResponseLength) };
}

/**
 * A `fetch` for untrusted URLs, with the rules and errors of `postToUntrustedUrl`. A request's body must be text or bytes.
 * Of the response's headers, only Retry-After is kept.
 * @param maxBytes a longer response is refused
 */
export function createUntrustedFetch(
  allowedNetworks: PrivateNetworks,
  maxBytes: number,
): (url: string, init: RequestInit) => Promise<Response> {
  return async (url, init) => {
    const { status, body, retryAfter } = await requestUntrustedUrl(url, {
      method: init.method ?? "GET",
      headers: Object.fromEntries(new Headers(init.headers)),
      body: (init.body ?? "") as string | Uint8Array,
      signal: init.signal ?? undefined,
      allowedNetworks,
      maxBytes,
    });
    if (body.length > maxBytes || status < 200 || status > 599)
      throw new AttestryError("UNAVAILABLE_SERVER", `The answer of ${new URL(url).host} is too long, or is not HTTP.`);
    const headers = retryAfter === undefined ? {} : { "retry-after": retryAfter };
    const hasBody = ![204, 205, 304].includes(status);
    return new Response(hasBody ? new Uint8Array(body) : null, { status, headers });
  };
}

interface UntrustedRequest extends Pick<PostOptions, "headers" | "allowedNetworks"> {
  readonly method: string;
  readonly body: string | Uint8Array;
  readonly signal: AbortSignal | undefined;
  /** Reading stops as soon as the response's body is longer. */
  readonly maxBytes: number;
}

interface UntrustedResponse {
  readonly status: number;
  readonly body: Buffer;
  readonly retryAfter: string | undefined;
}

async function requestUntrustedUrl(
  url: string,
  { method, headers, body, allowedNetworks, signal, maxBytes }: UntrustedRequest,
): Promise<UntrustedResponse> {
  const { protocol, hostname } = new URL(url);
  const host = hostname.replace(/^\[|\]$/g, "");
  const isEncrypted = protocol === "https:";
  if (!isEncrypted && allowedNetworks.length === 0)
    throw new AttestryError("POLICY_FORBIDDEN", "The address must begin with https://.");
  const isAllowedAddress = (address: string): boolean => isAllowed(address, allowedNetworks, isEncrypted);
  if (isIP(host) !== 0 && !isAllowedAddress(host)) throw createNotPublicError(host);
  const { promise, resolve, reject } = Promise.withResolvers<UntrustedResponse>();
  const { request: send } = isEncrypted
    ? process.getBuiltinModule("node:https")
    : process.getBuiltinModule("node:http");
  const lengthHeader = method === "GET" ? {} : { "content-length": String(Buffer.byteLength(body)) };
  const options = {
    method,
    headers: { ...headers, ...lengthHeader },
    agent: false,
    signal,
    lookup: createRestrictedLookup(isAllowedAddress),
  };
  const request = send(url, options, (response) => {
    const chunks: Buffer[] = [];
    let length = 0;
    response.on("data", (chunk: Buffer) => {
      chunks.push(chunk);
      length += chunk.length;
      if (length > maxBytes) response.destroy();
    });
    response.on("error", reject);
    const retryAfter = response.headers["retry-after"];
    response.on("close", () => resolve({ status: response.statusCode ?? 0, body: Buffer.concat(chunks), retryAfter }));
  });
  request.on("error", reject);
  request.end(body);
  try {
    return await promise;
  } catch (cause) {
    if (cause instanceof AttestryError) throw cause;
    throw new AttestryError(
      "UNAVAILABLE_SERVER",
      `${new URL(url).host} ${describeConnectionFailure(cause, "does not answer.")}`,
      { cause },
    );
  }
}

/**
 * Resolves a name, and refuses it if any of its addresses is not allowed: a name may have several, and they may change.
 */
function createRestrictedLookup(isAllowedAddress: (address: string) => boolean): LookupFunction {
  return (hostname, options, callback) => {
    lookUp(hostname, { ...options, all: true }, (error, addresses) => {
      const [first] = addresses ?? [];
      const forbiddenAddress = addresses?.find(({ address }) => !isAllowedAddress(address));
      if (error !== null) callback(error, "");
      else if (forbiddenAddress !== undefined)
        callback(createNotPublicError(hostname) as NodeJS.ErrnoException & AttestryError, "");
      else if (options.all === true) callback(null, addresses);
      else callback(null, first?.address ?? "", first?.family);
    });
  };
}

function createNotPublicError(host: string): AttestryError {
  const message = `${host} is not an address on the public internet, so nothing is sent there.`;
  return new AttestryError("POLICY_FORBIDDEN", message);
}
