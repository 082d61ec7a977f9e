/** The state of many entries in one request, for clients that verify whole folders. */
import { maxEntryStates } from "@attestry/core/client";
import { commonLimits } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import type { NotaryRouteContext } from "./notary-route-context.ts";

const querystring = {
  type: "object",
  required: ["indexes"],
  additionalProperties: false,
  properties: {
    indexes: {
      type: "string",
      pattern: `^\\d{1,15}(,\\d{1,15}){0,${maxEntryStates - 1}}$`,
      description: `1 to ${maxEntryStates} indexes of entries, separated by commas`,
    },
  },
} as const;

const entryStateSchema = {
  type: "object",
  required: ["index", "leafHash", "hasLater"],
  properties: {
    index: { type: "integer" },
    leafHash: { type: "string" },
    hasLater: { type: "boolean" },
    hasEarlier: { type: "boolean" },
  },
} as const;

const entryStatesSchema = {
  type: "object",
  required: ["entries"],
  properties: { entries: { type: "array", items: entryStateSchema } },
} as const;

export async function entryStateRoutes(app: FastifyInstance, { notary }: NotaryRouteContext): Promise<void> {
  app.get("/v1/entry-states", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      operationId: "getEntryStates",
      summary: "Whether entries have later statements",
      description:
        "Where `hasLater` is true, a statement may supersede or revoke the entry: fetch its proof file. Where `hasEarlier` is true, its issuer may have registered the same content before. Unknown entries are omitted.",
      querystring,
      response: { 200: entryStatesSchema },
    },
    async handler({ query }, reply) {
      reply.header("cache-control", "no-cache");
      return { entries: await notary.entryStates(query.indexes.split(",").map(Number)) };
    },
  });
}
