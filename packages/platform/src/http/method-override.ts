/** `X-HTTP-Method-Override` (tus 1.0.0), for clients and proxies that cannot send PATCH or DELETE. */
import type { IncomingMessage } from "node:http";

const overridableMethods = new Set(["HEAD", "PATCH", "DELETE", "OPTIONS"]);

/**
 * Changes the request's method before its route is chosen, so that route's permission applies. Only a POST to an upload
 * is changed: a GET stays safe, and a proxy's rules for other addresses stay in force.
 * @returns the address, unchanged
 */
export function overrideMethod(request: IncomingMessage): string {
  const { url = "/", method, headers } = request;
  const override = headers["x-http-method-override"];
  if (
    method === "POST" &&
    typeof override === "string" &&
    overridableMethods.has(override) &&
    /^\/v1\/uploads([/?]|$)/.test(url)
  )
    request.method = override;
  return url;
}
