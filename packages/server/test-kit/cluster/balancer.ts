/**
 * A load balancer within the test's process. The first notary's listener takes all connections, and hands each request to
 * the next notary's router. So a test sees what it sees of one notary: its address, its TLS, and its treatment of slow
 * clients.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { appendFileSync } from "node:fs";
import type { FastifyInstance } from "fastify";

export interface BalancerOptions {
  /** As in `ClusterSettings`. */
  readonly answersFile: string;
  /** Is awaited before any notary answers. */
  readonly beforeAnswer: () => Promise<unknown>;
}

export interface Balancer {
  /** Calls `start`, and gives the server that it starts a turn from then on. */
  add<T>(start: () => Promise<T>): Promise<T>;
  /** Lets the first notary answer all requests for this address. */
  keepAtFirst(url: string): void;
}

/** Tells apart the servers that a test starts at the same time. */
const startingServer = new AsyncLocalStorage<symbol>();

export function createBalancer({ answersFile, beforeAnswer }: BalancerOptions): Balancer {
  const apps: FastifyInstance[] = [];
  const writtenLines = new Set<string>();
  const firstNotarysPaths = new Set<string | undefined>();
  let requestCount = 0;

  function prepare(app: FastifyInstance): void {
    const [first] = apps;
    // All notaries behind a balancer have one public address.
    if (first !== undefined) app.server.address = () => first.server.address();
    app.addHook("onSend", (request, reply, _payload, done) => {
      const route = `${request.method} ${request.routeOptions.url}`;
      const line = `${JSON.stringify({ notary: apps.indexOf(app), route, story: process.argv[1] })}\n`;
      if (reply.statusCode < 400 && !writtenLines.has(line)) {
        writtenLines.add(line);
        appendFileSync(answersFile, line);
      }
      beforeAnswer().then(() => done(), done);
    });
  }

  return {
    async add(start) {
      const id = Symbol();
      let app: FastifyInstance | undefined;
      const onCreated = (message: unknown): void => {
        if (startingServer.getStore() !== id) return;
        app = (message as { fastify: FastifyInstance }).fastify;
        prepare(app);
      };
      subscribe("fastify.initialization", onCreated);
      const server = await startingServer
        .run(id, start)
        .finally(() => unsubscribe("fastify.initialization", onCreated));
      if (app === undefined) throw new Error("The notary has started without Fastify.");
      if (apps.push(app) === 1)
        app.server.removeAllListeners("request").on("request", (request, response) => {
          const index = firstNotarysPaths.has(request.url) ? 0 : ++requestCount % apps.length;
          apps[index]?.routing(request, response);
        });
      return server;
    },
    keepAtFirst(url) {
      const { pathname, search } = new URL(url);
      firstNotarysPaths.add(pathname + search);
    },
  };
}
