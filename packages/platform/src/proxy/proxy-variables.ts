/** HTTPS_PROXY, HTTP_PROXY and NO_PROXY, as curl reads them, and their copy for a service. */
import { existsSync, readFileSync } from "node:fs";
import { BlockList, isIP } from "node:net";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { decodeLossyText } from "@attestry/core/signing";

export type ProxyVariables = Readonly<Partial<Record<"HTTP_PROXY" | "HTTPS_PROXY" | "NO_PROXY", string>>>;

/** The file in a data folder that stands in for the variables. It may hold the proxy's password. */
export const proxyFileName = "proxy.env";

/** Hosts that no proxy can reach: this machine, and its cloud's identity service. */
export const bypassHosts: readonly string[] = ["localhost", "127.0.0.1", "0.0.0.0", "[::1]", "::1", "169.254.169.254"];

/** Undefined if no proxy is named. A lower-case name takes precedence, and an address without a scheme means HTTP. */
export function readProxyVariables(env: NodeJS.Dict<string> = process.env): ProxyVariables | undefined {
  const read = (name: string): string => (env[name.toLowerCase()] || env[name] || "").trim();
  const proxies = ["HTTP_PROXY", "HTTPS_PROXY"]
    .filter(read)
    .map((name) => [name, read(name).includes("://") ? read(name) : `http://${read(name)}`]);
  if (proxies.length === 0) return undefined;
  return {
    ...Object.fromEntries(proxies),
    NO_PROXY: read("NO_PROXY")
      .split(/[,\s]+/)
      .filter(Boolean)
      .join(","),
  };
}

/** Undefined if the folder has no such file, or it names no proxy. @throws the system's error */
export function readProxyFile(folder: string): ProxyVariables | undefined {
  const path = join(folder, proxyFileName);
  return existsSync(path) ? readProxyVariables(parseEnv(decodeLossyText(readFileSync(path)))) : undefined;
}

/** @param variables without an invalid one */
export function encodeProxyFile(
  variables: ProxyVariables,
  { hidesPasswords }: { readonly hidesPasswords?: boolean } = {},
): string {
  const encodeAddress = (text: string): string => new URL(text)[hidesPasswords ? "origin" : "href"];
  return Object.entries(variables)
    .map(([name, value]) => `${name}=${name === "NO_PROXY" ? value : encodeAddress(value)}\n`)
    .join("");
}

/** Whether it is the address of an HTTP proxy. A path is the rest of a password with a "/" that was not encoded. */
export function isProxyAddress(text: string): boolean {
  const url = URL.parse(text);
  return (
    url !== null &&
    /^https?:$/.test(url.protocol) &&
    url.pathname + url.search + url.hash === "/" &&
    !/%(?![\da-f]{2})/i.test(text)
  );
}

/** The name of a variable that is no proxy's address. */
export function findInvalidVariable(variables: ProxyVariables = {}): string | undefined {
  return Object.entries(variables).find(([name, value]) => name !== "NO_PROXY" && !isProxyAddress(value))?.[0];
}

/** The URL's host, without the brackets of IPv6 and without a final dot. */
export const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[|\]$|\.$/g, "");

/** An entry of NO_PROXY is `*`, a range of addresses, or a host with its subdomains and perhaps a port. */
export function isExempt(url: URL, noProxy = ""): boolean {
  const host = hostOf(url);
  const port = url.port || (url.protocol === "https:" ? "443" : "80");
  return noProxy
    .toLowerCase()
    .split(",")
    .some((entry) => {
      if (entry.includes("/")) return isInRange(host, entry);
      const suffix = `.${entry.replace(/^\*?\./, "")}`;
      return (
        entry === "*" ||
        [host, url.hostname, `${url.hostname}:${port}`].some((name) => entry !== "" && `.${name}`.endsWith(suffix))
      );
    });
}

function isInRange(host: string, range: string): boolean {
  const [network = "", bits = ""] = range.split("/");
  const version = isIP(host);
  if (version === 0 || isIP(network) !== version || !/^\d+$/.test(bits) || Number(bits) > (version === 4 ? 32 : 128))
    return false;
  const family = version === 4 ? "ipv4" : "ipv6";
  const list = new BlockList();
  list.addSubnet(network, Number(bits), family);
  return list.check(host, family);
}
