/**
 * The routes of C2SP tlog-witness v1.0.0 (https://c2sp.org/tlog-witness@v1.0.0), with Attestry's additions. A witness
 * server has them at its root, and a notary below `/witness`.
 */

import { AttestryError, decodeBase64, decodeUtf8, encodeSignatureLines, maxKeyChanges } from "@attestry/core";
import { acceptRawBodies, createBodyMemoryBudget, type RouteLimit } from "@attestry/platform/internal/http";
import type { FastifyContextConfig, FastifyInstance, FastifyReply } from "fastify";
import { Type } from "typebox";
import { hashText } from "./pairing/pairing-protocol.ts";
import type { AddCheckpointResponse, Witness } from "./witness.ts";

/** What a witness shows to anybody. */
export type WitnessView = Pick<Witness, "verifierKeys" | "origins" | "getLatestHead">;

export interface WitnessService extends Pick<Witness, "addCheckpoint" | "addKeyChanges"> {
  /** @param originHash if given, the view need not have any other log */
  readView(originHash?: string): Promise<WitnessView>;
}

export interface WitnessRoutesOptions {
  readonly witness: WitnessService;
  /** The policies of the routes that write, and of those that read. Only a notary needs them. */
  readonly configs?: Readonly<Record<"write" | "read", FastifyContextConfig>>;
}

/** Room for 63 hashes and a checkpoint with 16 post-quantum signatures (C2SP signed-note). */
const bodyLimit = 128 * 1024;

/** What one client may send to a witness that others can reach (docs/reference/limits.md). */
export const witnessLimits: Required<Pick<RouteLimit, "description" | "maxBodyBytes" | "requestRate" | "byteRate">> = {
  description: "requests to a witness",
  maxBodyBytes: maxKeyChanges * 12 * 1024,
  requestRate: { perSecond: 50, burst: 200 },
  byteRate: { perSecond: 1024 * 1024, burst: 4 * 1024 * 1024 },
};

export async function witnessRoutes(app: FastifyInstance, { witness, configs }: WitnessRoutesOptions): Promise<void> {
  const { write = {}, read = {} } = configs ?? {};
  const hashByOrigin = new Map<string, string>();
  const hashOf = (origin: string): string => {
    if (!hashByOrigin.has(origin)) hashByOrigin.set(origin, hashText(origin));
    return hashByOrigin.get(origin) ?? "";
  };
  const produces = ["text/plain"];
  acceptRawBodies(app, ["text/plain", "*"], createBodyMemoryBudget(64 * bodyLimit)); // the specification requires no content type
  app.post("/add-checkpoint", {
    bodyLimit,
    config: write,
    schema: { consumes: produces, produces, summary: "Cosign a partner's checkpoint (C2SP tlog-witness)" },
    async handler({ body }, reply) {
      return sendResponse(reply, await witness.addCheckpoint(body instanceof Uint8Array ? body : new Uint8Array()));
    },
  });
  // This route is Attestry's own extension (docs/format/key-changes.md).
  app.post("/key-changes", {
    bodyLimit: witnessLimits.maxBodyBytes,
    config: write,
    schema: { consumes: produces, produces, summary: "Follow the changes of a partner's log keys" },
    async handler({ body }, reply) {
      const lines = body instanceof Uint8Array ? decodeUtf8(body).split("\n").filter(Boolean) : [];
      if (await witness.addKeyChanges(lines.map((line) => decodeBase64(line)))) return sendText(reply, "ok\n");
      return sendText(reply.code(403), "No key that the witness knows the log by has signed these changes.\n");
    },
  });
  app.get("/:hash/checkpoint", {
    config: read,
    schema: {
      produces,
      summary: "The last cosigned checkpoint of the log whose origin has this SHA-256",
      params: Type.Object({ hash: Type.String() }),
    },
    async handler({ params }, reply) {
      const view = await witness.readView(params.hash);
      const origin = view.origins.find((candidate) => hashOf(candidate) === params.hash);
      const latest = origin === undefined ? undefined : view.getLatestHead(origin);
      if (latest === undefined) throw new AttestryError("NOT_FOUND", "The witness has no checkpoint of this log.");
      return sendText(reply, latest.note);
    },
  });
  app.get("/verifier-keys", {
    config: read,
    schema: { produces, summary: "The witness's verifier keys" },
    async handler(_request, reply) {
      const { verifierKeys } = await witness.readView("");
      return sendText(reply, `${verifierKeys.map(({ text }) => text).join("\n")}\n`);
    },
  });
}

function sendResponse(reply: FastifyReply, response: AddCheckpointResponse): FastifyReply {
  reply.code(response.status);
  if (response.status === 200) return sendText(reply, encodeSignatureLines(response.signatures));
  if (response.status === 409) return reply.type("text/x.tlog.size").send(`${response.size}\n`);
  return sendText(reply, `${response.reason}\n`);
}

export function sendText(reply: FastifyReply, text: string): FastifyReply {
  return reply.type("text/plain; charset=utf-8").header("cache-control", "no-store").send(text);
}
