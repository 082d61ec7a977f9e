/** For tests that try every route: finds those that `/openapi.json` leaves out, and probes their size limits. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { request } from "node:http";
import type { FastifyInstance, RouteOptions } from "fastify";

export interface HiddenRoute {
  readonly method: string;
  /** As Fastify has it: `/entries/:index`, `/registers/*`. */
  readonly url: string;
  /** The JSON schema of its body, if it takes one. */
  readonly body?: unknown;
}

/** Calls `start`, and also returns the hidden routes of the server that it has started. */
export async function withHiddenRoutes<T>(start: () => Promise<T>): Promise<[T, HiddenRoute[]]> {
  const [result, routes] = await withRoutes(start);
  const hidden = routes.filter(({ schema }) => schema?.hide === true);
  return [result, hidden.map(({ method, url, schema }) => ({ method: String(method), url, body: schema?.body }))];
}

/** Calls `start`, and also returns the routes of the server that it has started, except those that Fastify adds for HEAD. */
export async function withRoutes<T>(start: () => Promise<T>): Promise<[T, RouteOptions[]]> {
  const routes: RouteOptions[] = [];
  const watch = (message: unknown): void =>
    void (message as { fastify: FastifyInstance }).fastify.addHook("onRoute", (route) => {
      const isAddedForHead = route.method === "HEAD" && routes.some(({ handler }) => handler === route.handler);
      if (!isAddedForHead) routes.push({ ...route });
    });
  subscribe("fastify.initialization", watch);
  try {
    return [await start(), routes];
  } finally {
    unsubscribe("fastify.initialization", watch);
  }
}

/** The status for a POST request that declares a Content-Length but sends no body. */
export function statusOfAnnounced(url: string, given: object, length: number): Promise<number | undefined> {
  const headers = { ...given, "content-length": length };
  const { promise, resolve, reject } = Promise.withResolvers<number | undefined>();
  const sent = request(url, { method: "POST", headers, agent: false }, ({ statusCode }) => resolve(statusCode));
  sent.on("error", reject).flushHeaders();
  return promise.finally(() => sent.destroy());
}
