/** A witness server's HTTP interface: the routes of every witness, and a page for people. */
import type { Readable } from "node:stream";
import { createTrafficLimiter, type RateLimit } from "@attestry/platform/internal/http";
import { createHttp, type HttpOptions } from "@attestry/platform/internal/http-server";
import type { FastifyInstance } from "fastify";
import { hashText } from "./pairing/pairing-protocol.ts";
import type { Witness } from "./witness.ts";
import { sendWitnessPage, witnessPageQuery } from "./witness-page.ts";
import { sendText, type WitnessService, witnessLimits, witnessRoutes } from "./witness-routes.ts";

export interface WitnessAppOptions extends HttpOptions {
  readonly witness: Witness;
  /** The limit on each client's requests. If it is set, the bytes that a client sends are limited too. */
  readonly rateLimit?: RateLimit;
}

export async function createWitnessApp(options: WitnessAppOptions): Promise<FastifyInstance> {
  const { witness } = options;
  const { app } = createHttp(options, { readRateLimit: options.rateLimit });
  const { addCheckpoint, addKeyChanges } = witness;
  const service: WitnessService = { addCheckpoint, addKeyChanges, readView: async () => witness };
  await app.register(async (scope) => {
    const meter = options.rateLimit && createTrafficLimiter({ byteRate: witnessLimits.byteRate });
    scope.addHook("preParsing", async (request, reply, body) => meter?.(request, reply, body as Readable) ?? body);
    await witnessRoutes(scope, { witness: service });
  });
  app.get("/healthz", async (_request, reply) => sendText(reply, "ok\n"));
  app.get("/", { schema: { querystring: witnessPageQuery } }, async ({ query }, reply) =>
    query.log === undefined ? sendText(reply, describeWitness(witness)) : sendWitnessPage(reply, witness, query),
  );
  await app.ready();
  return app;
}

function describeWitness(witness: Witness): string {
  const logs = witness.origins.map(
    (origin) => `${origin}: ${witness.getLatestHead(origin)?.size ?? 0} entries, /${hashText(origin)}/checkpoint`,
  );
  return `Attestry witness. It cosigns a log's checkpoint only when it continues the last one (c2sp.org/tlog-witness).

Its keys (/verifier-keys):
${witness.verifierKeys.map(({ text }) => text).join("\n")}

Logs:
${logs.join("\n")}
`;
}
