/** The log for monitors: C2SP tlog-tiles v0.1.0 (https://c2sp.org/tlog-tiles@v0.1.0) under `/log/`. */
import { AttestryError, encodeHex, fullWidth, parseTilePath, type TileAddress } from "@attestry/core";
import { acceptRawBodies, commonLimits } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyReply } from "fastify";
import { Type } from "typebox";
import { notaryLimits } from "./notary-limits.ts";
import type { NotaryRouteContext } from "./notary-route-context.ts";

export async function logRoutes(app: FastifyInstance, { notary, memoryBudget }: NotaryRouteContext): Promise<void> {
  await app.register(async (scope) => {
    acceptRawBodies(scope, ["text/plain", "application/octet-stream"], memoryBudget);
    scope.post("/log/checkpoint", {
      config: { limit: notaryLimits.compare, whileClosed: "served" },
      schema: {
        manual: { statuses: [204] },
        summary: "Compare an earlier checkpoint with the log",
        description:
          "Body: a checkpoint that this log has signed. Response: 204 when the log is consistent with it; otherwise 503, since its copy of the log is old, or a fork. The notary then stops registering. If a restore that was confirmed has lost the checkpoint, it raises an alarm instead.",
        consumes: ["application/octet-stream"],
      },
      async handler({ body }, reply) {
        if (!(body instanceof Uint8Array)) throw new AttestryError("MALFORMED_REQUEST", "The body has no checkpoint.");
        if (!(await notary.compareCheckpoint(body)))
          throw (
            notary.status.blockingError ??
            new AttestryError("UNAVAILABLE_LOG", "This log was restored from a backup that lacks that checkpoint.")
          );
        return reply.code(204).send();
      },
    });
  });

  app.get("/log/checkpoint", {
    config: { limit: commonLimits.general, whileClosed: "served", isServedWhileStarting: true },
    schema: { produces: ["text/plain"], summary: "The newest checkpoint: a C2SP signed note" },
    async handler(_request, reply) {
      reply.type("text/plain; charset=utf-8").header("cache-control", "no-cache");
      return notary.checkpoint;
    },
  });

  const sizeSchema = Type.String({ pattern: "^[1-9][0-9]{0,14}$", description: "A number of entries" });
  app.get("/log/consistency/:size1/:size2", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      operationId: "getConsistencyProof",
      summary: "The consistency proof between two sizes of the log (RFC 9162)",
      description:
        "Any site may read it: a witness's page uses it to compare a visitor's record with what it has seen.",
      params: Type.Object({ size1: sizeSchema, size2: sizeSchema }),
      response: { 200: Type.Object({ path: Type.Array(Type.String({ description: "A hash, in hexadecimal" })) }) },
    },
    async handler({ params }, reply) {
      reply.header("access-control-allow-origin", "*").header("cache-control", "no-store");
      const [size1, size2] = [Number(params.size1), Number(params.size2)];
      if (size1 > size2) throw new AttestryError("MALFORMED_REQUEST", "The smaller size must come first.");
      if (size2 > notary.status.head.size) throw new AttestryError("NOT_FOUND", "The log has fewer entries.");
      return { path: (await notary.consistencyPath(size1, size2)).map((hash) => encodeHex(hash)) };
    },
  });

  async function sendTile(path: string, reply: FastifyReply): Promise<Uint8Array> {
    const address = parseAddress(`tile/${path}`);
    const bytes = await notary.readTile(address);
    if (bytes === undefined) throw new AttestryError("NOT_FOUND", "The log has no such tile.");
    // A full tile never changes; a partial one is replaced by the full one, and may be deleted.
    const cacheControl = address.width === fullWidth ? "public, max-age=31536000, immutable" : "public, max-age=60";
    reply.type("application/octet-stream").header("cache-control", cacheControl);
    return bytes;
  }

  const tileSchema = { produces: ["application/octet-stream"] };
  app.get("/log/tile/*", {
    config: { limit: commonLimits.general, whileClosed: "served", isServedWhileStarting: true },
    schema: {
      ...tileSchema,
      summary: "A tile (`<L>/<N>[.p/<W>]`) or an entry bundle (`entries/<N>[.p/<W>]`)",
      params: Type.Object({ "*": Type.String() }),
    },
    handler: ({ params }, reply) => sendTile(params["*"], reply),
  });

  // The same tiles, for generated clients: OpenAPI has no wildcards, and such clients escape a parameter's slashes.
  app.get("/log/tile/:level/:index", {
    config: { limit: commonLimits.general, whileClosed: "served", isServedWhileStarting: true },
    schema: {
      ...tileSchema,
      operationId: "getTile",
      summary: "A tile or an entry bundle, for generated clients",
      description: "`level` is a number or `entries`. `index` is the rest of the path, such as `x001/234.p/7`.",
      params: Type.Object({ level: Type.String(), index: Type.String() }),
    },
    handler: ({ params }, reply) => sendTile(`${params.level}/${params.index}`, reply),
  });
}

/** An invalid address is answered like a missing tile. */
function parseAddress(path: string): TileAddress {
  try {
    return parseTilePath(path);
  } catch (cause) {
    throw new AttestryError("NOT_FOUND", "There is no such tile.", { cause });
  }
}
