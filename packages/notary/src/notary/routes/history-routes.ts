/** The notary's figures over time, for plots. */
import type { StatusHistory } from "@attestry/core/client";
import { commonLimits } from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { FastifyInstance } from "fastify";
import type { NotaryRouteContext } from "./notary-route-context.ts";
import { historyQuerySchema, historySchema } from "./status-schemas.ts";

export async function historyRoutes(app: FastifyInstance, { notary }: NotaryRouteContext): Promise<void> {
  app.get("/v1/history", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "The log's growth, the latency of registrations, and the delay of anchors, over time",
      description: "In equal intervals; the last one is still open. A value is null if there was nothing to measure.",
      querystring: historyQuerySchema,
      response: { 200: historySchema },
    },
    async handler({ query }, reply): Promise<StatusHistory> {
      reply.header("cache-control", "public, max-age=5");
      const history = await notary.history(query.span);
      return { ...history, from: toIsoTime(history.from) };
    },
  });
}
