/** Sends requests through the proxy that HTTPS_PROXY, HTTP_PROXY and NO_PROXY name, with Node's own support. */
import { bypassHosts, readProxyVariables } from "@attestry/platform/internal/proxy-variables";

/**
 * Applies to every later `fetch` and `http.request` of the process; does nothing when no proxy is set. It is for clients;
 * a command that opens a data folder calls `useFolderProxy`.
 * @param addresses The addresses that will be contacted. NO_PROXY has no ranges, so each loopback address among them is
 * added to it.
 * @param listDirectHosts gives further hosts that bypass the proxy
 * @returns a warning if Node cannot use the proxy; requests then go directly
 */
export function useProxyFromEnvironment(
  addresses: readonly string[] = [],
  listDirectHosts: () => readonly string[] = () => [],
): string | undefined {
  const { HTTP_PROXY: http, HTTPS_PROXY: https, NO_PROXY = "" } = readProxyVariables() ?? {};
  const noProxyHosts = NO_PROXY.split(",").filter(Boolean);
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
    return "$HTTPS_PROXY or $HTTP_PROXY cannot be used, so no proxy is used. Write it like http://proxy.example.gov:3128.";
  }
}
