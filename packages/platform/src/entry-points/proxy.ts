/** Requests through an outgoing proxy. */

export { fetchThroughProxy, ProxyError } from "../proxy/fetch-through-proxy.ts";
export type { Attempt, ProxyRouter } from "../proxy/proxy-router.ts";
