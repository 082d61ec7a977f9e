/** The log for monitors: C2SP tlog-tiles v0.1.0 (https://c2sp.org/tlog-tiles@v0.1.0) under `/log/`. */
import { AttestryError, fullWidth, parseTilePath, type TileAddress } from "@attestry/core";
import type { FastifyInstance } from "fastify";
import { takeBytes } from "./body.ts";
import type { RouteContext } from "./context.ts";

/** Room for 16 post-quantum signatures, which C2SP signed-note has verifiers accept. */
const noteLimit = 128 * 1024;

export async function logRoutes(app: FastifyInstance, { notary, intake }: RouteContext): Promise<void> {
  await app.register(async (scope) => {
    takeBytes(scope, ["text/plain", "application/octet-stream"], intake);
    scope.post("/log/checkpoint", {
      bodyLimit: noteLimit,
      schema: {
        tags: ["log"],
        summary: "Compare an earlier checkpoint with the log",
        description:
          "Body: a checkpoint that this log has signed. Answer: 204 when the log is consistent with it; otherwise 503, and the notary stops registering, since its copy of the log is old, or a fork.",
        consumes: ["text/plain"],
      },
      async handler({ body }, reply) {
        if (!(body instanceof Uint8Array)) throw new AttestryError("MALFORMED_REQUEST", "The body has no checkpoint.");
        if (!(await notary.compareCheckpoint(body)))
          throw notary.status.trouble ?? new AttestryError("UNAVAILABLE_LOG");
        return reply.code(204).send();
      },
    });
  });

  app.get("/log/checkpoint", {
    schema: { tags: ["log"], summary: "The newest checkpoint: a C2SP signed note" },
    async handler(_request, reply) {
      reply.type("text/plain; charset=utf-8").header("cache-control", "no-cache");
      return notary.checkpoint;
    },
  });

  app.get<{ Params: { "*": string } }>("/log/tile/*", {
    schema: { tags: ["log"], summary: "A tile (`<L>/<N>[.p/<W>]`) or an entry bundle (`entries/<N>[.p/<W>]`)" },
    async handler({ params }, reply) {
      const address = parseAddress(`tile/${params["*"]}`);
      const bytes = await notary.readTile(address);
      if (bytes === undefined) throw new AttestryError("NOT_FOUND", "The log has no such tile.");
      // A full tile never changes; a partial one is replaced by the full one, and may be deleted.
      const caching = address.width === fullWidth ? "public, max-age=31536000, immutable" : "public, max-age=60";
      reply.type("application/octet-stream").header("cache-control", caching);
      return bytes;
    },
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
