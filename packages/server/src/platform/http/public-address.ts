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
export async function postToUntrustedUrl(
  url: string,
  { headers, body, allowedNetworks, signal }: PostOptions,
): Promise<PostResponse> {
  const { protocol, hostname } = new URL(url);
  const host = hostname.replace(/^\[|\]$/g, "");
  const isEncrypted = protocol === "https:";
  if (!isEncrypted && allowedNetworks.length === 0)
    throw new AttestryError("POLICY_FORBIDDEN", "The address must begin with https://.");
  const isAllowedAddress = (address: string): boolean => isAllowed(address, allowedNetworks, isEncrypted);
  if (isIP(host) !== 0 && !isAllowedAddress(host)) throw createNotPublicError(host);
  const { promise, resolve, reject } = Promise.withResolvers<PostResponse>();
  const { request: send } = isEncrypted
    ? process.getBuiltinModule("node:https")
    : process.getBuiltinModule("node:http");
  const lengthHeader = { "content-length": String(Buffer.byteLength(body)) };
  const options = {
    method: "POST",
    headers: { ...headers, ...lengthHeader },
    agent: false,
    signal,
    lookup: createRestrictedLookup(isAllowedAddress),
  };
  const request = send(url, options, (response) => {
    let text = "";
    response.setEncoding("utf8");
    response.on("data", (chunk: string) => {
      text += chunk;
      if (text.length > maxResponseLength) response.destroy();
    });
    response.on("error", reject);
    response.on("close", () => resolve({ status: response.statusCode ?? 0, text: text.slice(0, maxResponseLength) }));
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
