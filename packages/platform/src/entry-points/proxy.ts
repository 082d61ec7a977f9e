/** Requests through an outgoing proxy. */

export { ProxyError } from "../proxy/proxy-error.ts";
export type { Attempt, ProxyRouter } from "../proxy/proxy-router.ts";
