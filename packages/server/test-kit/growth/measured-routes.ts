/** Notes the routes that a notary has answered with success while its reads were counted. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { FastifyInstance } from "fastify";
import { isCounted } from "./count-reads.ts";

/** Calls `start`. The server that it starts adds each such route to `routes`, by its name in the OpenAPI description. */
export async function noteMeasuredRoutes<T>(routes: Set<string>, start: () => Promise<T>): Promise<T> {
  const watch = (message: unknown): void =>
    void (message as { fastify: FastifyInstance }).fastify.addHook("onResponse", async (request, reply) => {
      const template = request.routeOptions.url?.replace(/:(\w+)/g, "{$1}").replace("/tile/*", "/tile/{*}");
      if (isCounted() && reply.statusCode < 400) routes.add(`${request.method} ${template}`);
    });
  subscribe("fastify.initialization", watch);
  try {
    return await start();
  } finally {
    unsubscribe("fastify.initialization", watch);
  }
}
