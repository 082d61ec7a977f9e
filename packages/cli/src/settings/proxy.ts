/** Sends requests through the proxy that HTTPS_PROXY, HTTP_PROXY and NO_PROXY name, with Node's own support. */

/** Hosts that bypass the proxy, since it cannot reach them: this machine, and its cloud's identity service. */
const bypassHosts = ["localhost", "127.0.0.1", "0.0.0.0", "[::1]", "::1", "169.254.169.254"];

/**
 * Applies to every later `fetch` and `http.request` of the process; does nothing when no proxy is set. A notary must
 * not call this: it checks the address of each webhook that it connects to, and a proxy would hide that address.
 * @param addresses The addresses that will be contacted. NO_PROXY has no ranges, so each loopback address among them is
 * added to it.
 * @param listDirectHosts gives further hosts that bypass the proxy
 * @returns a warning if Node cannot use the proxy; requests then go directly
 */
export function useProxyFromEnvironment(
  addresses: readonly string[] = [],
  listDirectHosts: () => readonly string[] = () => [],
): string | undefined {
  const http = proxyUrl("http_proxy");
  const https = proxyUrl("https_proxy");
  const noProxyHosts = (readEnv("no_proxy") ?? "").split(/[,\s]+/).filter(Boolean);
  if ((http ?? https) === undefined || noProxyHosts.includes("*")) return undefined;
  const loopback = [...addresses, process.env["ATTESTRY_SERVER"]].join(" ").match(/\b127(\.\d{1,3}){3}\b/g) ?? [];
  const directHosts = listDirectHosts();
  try {
    process.getBuiltinModule("node:http").setGlobalProxyFromEnv({
      ...(http !== undefined && { http_proxy: http }),
      ...(https !== undefined && { https_proxy: https }),
      no_proxy: [...noProxyHosts, ...bypassHosts, ...loopback, ...directHosts].join(","),
    });
    return undefined;
  } catch {
    // harmless: reported; Node's own message would show the proxy's password.
    return "$HTTPS_PROXY or $HTTP_PROXY cannot be used, so no proxy is. Write it like http://proxy.example.gov:3128.";
  }
}

/** Reads an environment variable. Its lower-case name takes precedence over the upper-case one, as in curl. */
function readEnv(name: string): string | undefined {
  return process.env[name] || process.env[name.toUpperCase()] || undefined;
}

/** The proxy's URL from a variable. A value without a scheme, such as `proxy:3128`, is common and means HTTP. */
function proxyUrl(name: string): string | undefined {
  const value = readEnv(name)?.trim();
  return value === undefined || value.includes("://") ? value : `http://${value}`;
}
