/** Finds the routes that `/openapi.json` leaves out, such as the portal's. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { FastifyInstance } from "fastify";

export interface HiddenRoute {
  readonly method: string;
  /** As Fastify has it: `/entry/:index`, `/registers/*`. */
  readonly url: string;
}

/** Calls `start`, and also returns the hidden routes of the server that it has started. */
export async function withHiddenRoutes<T>(start: () => Promise<T>): Promise<[T, HiddenRoute[]]> {
  const routes: HiddenRoute[] = [];
  const watch = (message: unknown): void =>
    void (message as { fastify: FastifyInstance }).fastify.addHook("onRoute", ({ method, url, schema }) => {
      if (schema?.hide === true && method !== "HEAD") routes.push({ method: String(method), url });
    });
  subscribe("fastify.initialization", watch);
  try {
    return [await start(), routes];
  } finally {
    unsubscribe("fastify.initialization", watch);
  }
}
