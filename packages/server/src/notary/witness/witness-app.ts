/**
 * A witness's HTTP interface: C2SP tlog-witness v1.0.0 (https://c2sp.org/tlog-witness@v1.0.0), and a page for people.
 */
import type { Readable } from "node:stream";
import {
  AttestryError,
  decodeBase64,
  decodeUtf8,
  encodeHex,
  encodeSignatureLines,
  encodeUtf8,
  maxKeyChanges,
  sha256,
} from "@attestry/core";
import type { FastifyInstance, FastifyReply } from "fastify";
import { createHttp, type HttpOptions } from "../../platform/http/create-http.ts";
import type { RateLimit } from "../../platform/http/rate-limit.ts";
import { acceptRawBodies, createBodyMemoryBudget } from "../../platform/http/raw-body.ts";
import { createTrafficLimiter } from "../../platform/http/traffic-limiter.ts";
import type { AddCheckpointResponse, Witness } from "./witness.ts";
import { sendWitnessPage, type WitnessPageQuery } from "./witness-page.ts";

export interface WitnessAppOptions extends HttpOptions {
  readonly witness: Witness;
  /** The limit on each client's requests. If it is set, the bytes that a client sends are limited too. */
  readonly rateLimit?: RateLimit;
}

/** Room for 63 hashes and a checkpoint with 16 post-quantum signatures (C2SP signed-note). */
const bodyLimit = 128 * 1024;

/** What one client may send to a witness that others can reach (docs/limits.md). */
export const witnessLimits: {
  readonly maxBodyBytes: number;
  readonly requestRate: RateLimit;
  readonly byteRate: RateLimit;
} = {
  maxBodyBytes: maxKeyChanges * 12 * 1024,
  requestRate: { perSecond: 50, burst: 200 },
  byteRate: { perSecond: 1024 * 1024, burst: 4 * 1024 * 1024 },
};

export async function createWitnessApp(options: WitnessAppOptions): Promise<FastifyInstance> {
  const { witness } = options;
  const { app } = createHttp(options, { readRateLimit: options.rateLimit });
  await app.register(async (scope) => {
    const meter = options.rateLimit && createTrafficLimiter({ byteRate: witnessLimits.byteRate });
    scope.addHook("preParsing", async (request, reply, body) => meter?.(request, reply, body as Readable) ?? body);
    acceptRawBodies(scope, ["text/plain", "*"], createBodyMemoryBudget(64 * bodyLimit)); // the specification requires no content type
    scope.post("/add-checkpoint", { bodyLimit }, async ({ body }, reply) => {
      const bytes = body instanceof Uint8Array ? body : new Uint8Array();
      return sendResponse(reply, await witness.addCheckpoint(bytes));
    });
    // This route is Attestry's own extension (docs/format/key-changes.md).
    scope.post("/key-changes", { bodyLimit: witnessLimits.maxBodyBytes }, async ({ body }, reply) => {
      const lines = body instanceof Uint8Array ? decodeUtf8(body).split("\n").filter(Boolean) : [];
      if (await witness.addKeyChanges(lines.map((line) => decodeBase64(line)))) return sendText(reply, "ok\n");
      return sendText(reply.code(403), "No key that the witness knows the log by has signed these changes.\n");
    });
  });

  const hashByOrigin = new Map<string, string>();
  const hashOf = (origin: string): string => {
    if (!hashByOrigin.has(origin)) hashByOrigin.set(origin, encodeHex(sha256(encodeUtf8(origin))));
    return hashByOrigin.get(origin) ?? "";
  };
  app.get<{ Params: { hash: string } }>("/:hash/checkpoint", async ({ params }, reply) => {
    const origin = witness.origins.find((candidate) => hashOf(candidate) === params.hash);
    const latest = origin === undefined ? undefined : witness.getLatestHead(origin);
    if (latest === undefined) throw new AttestryError("NOT_FOUND", "The witness has no checkpoint of this log.");
    return sendText(reply, latest.note);
  });
  const verifierKeysText = `${witness.verifierKeys.map(({ text }) => text).join("\n")}\n`;
  app.get("/verifier-keys", async (_request, reply) => sendText(reply, verifierKeysText));
  app.get("/healthz", async (_request, reply) => sendText(reply, "ok\n"));
  app.get<{ Querystring: WitnessPageQuery }>("/", async ({ query }, reply) =>
    query.log === undefined
      ? sendText(reply, describeWitness(witness, hashOf))
      : sendWitnessPage(reply, witness, query),
  );
  await app.ready();
  return app;
}

function sendResponse(reply: FastifyReply, response: AddCheckpointResponse): FastifyReply {
  reply.code(response.status);
  if (response.status === 200) return sendText(reply, encodeSignatureLines(response.signatures));
  if (response.status === 409) return reply.type("text/x.tlog.size").send(`${response.size}\n`);
  return sendText(reply, `${response.reason}\n`);
}

function sendText(reply: FastifyReply, text: string): FastifyReply {
  return reply.type("text/plain; charset=utf-8").header("cache-control", "no-store").send(text);
}

function describeWitness(witness: Witness, hashOf: (origin: string) => string): string {
  const logs = witness.origins.map(
    (origin) => `${origin}: ${witness.getLatestHead(origin)?.size ?? 0} entries, /${hashOf(origin)}/checkpoint`,
  );
  return `Attestry witness. It cosigns a log's checkpoint only when it continues the last one (c2sp.org/tlog-witness).

Its keys (/verifier-keys):
${witness.verifierKeys.map(({ text }) => text).join("\n")}

Logs:
${logs.join("\n")}
`;
}
