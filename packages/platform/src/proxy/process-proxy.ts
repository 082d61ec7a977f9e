/**
 * `@attestry/server/internal/proxy`: the proxy of a process that opens a data folder. It applies to `fetch`, with which
 * the notary reaches what an operator has named. Addresses that citizens give never go through `fetch`.
 */
import type { Agent } from "node:http";
import { createProxyRouter, type ProxyRouter } from "./proxy-router.ts";
import { bypassHosts, type ProxyVariables, readProxyVariables } from "./proxy-variables.ts";

let router: ProxyRouter | undefined;
let fetchDirectly: typeof fetch | undefined;
const agentByKey = new Map<string, Agent>();

/** Undefined unless `routeRequests` was called. */
export const getProxyRouter = (): ProxyRouter | undefined => router;

/** @param saved used if the environment names no proxy */
export function routeRequests(saved?: ProxyVariables): void {
  // Child processes and Azure's libraries read the environment.
  if (saved !== undefined && readProxyVariables() === undefined)
    Object.assign(process.env, saved, { NO_PROXY: [saved.NO_PROXY, ...bypassHosts].filter(Boolean).join(",") });
  const variables = readProxyVariables();
  // With NODE_USE_ENV_PROXY, Node would send the direct requests to the proxy too, even those for the loopback.
  if (variables !== undefined && process.getBuiltinModule("node:https").globalAgent.options.proxyEnv !== undefined)
    process.getBuiltinModule("node:http").setGlobalProxyFromEnv({ ...variables, NO_PROXY: "*" });
  fetchDirectly ??= fetch;
  router = createProxyRouter(variables, fetchDirectly);
  globalThis.fetch = router.fetch;
}

/** For a request with `node:http` or `node:https`. Undefined if it goes directly. */
export async function findProxyAgent(url: URL): Promise<Agent | undefined> {
  const proxy = await router?.findProxy(url);
  if (proxy === undefined) return undefined;
  const client =
    url.protocol === "https:" ? process.getBuiltinModule("node:https") : process.getBuiltinModule("node:http");
  // The time-out ends a tunnel that does not open, and an idle connection.
  const options = { proxyEnv: { HTTP_PROXY: proxy, HTTPS_PROXY: proxy }, keepAlive: true, timeout: 30_000 };
  return agentByKey.getOrInsertComputed(`${url.protocol} ${proxy}`, () => new client.Agent(options));
}
