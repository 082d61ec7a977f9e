/** What a feed has not taken, and its dismissal. */

import { principalOf } from "@attestry/notary/internal/access";
import { strict } from "@attestry/registers/internal/routes";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Feeds } from "../feeds.ts";
import { feedParams, feedSchema, refusalPageSchema } from "./feed-schemas.ts";

const optionalText = (description: string) => Type.Optional(Type.String({ maxLength: 64, description }));

export async function refusalRoutes(app: FastifyInstance, feeds: Feeds): Promise<void> {
  app.get("/v1/feeds/:feed/refusals", {
    config: { permission: "feed:read" },
    schema: {
      summary: "List what a feed has not taken and nobody has dismissed, 100 at a time",
      params: feedParams,
      querystring: Type.Object({ before: optionalText("The id of the last one of the page before") }, strict),
      response: { 200: refusalPageSchema },
    },
    handler: (request) => feeds.listRefusals(principalOf(request), request.params.feed, request.query.before),
  });

  app.post("/v1/feeds/:feed/refusals/dismissal", {
    config: { permission: "feed:decide" },
    schema: {
      summary: "Dismiss one open refusal or all, with a reason that is logged",
      description: "A row that is refused again stays dismissed until it changes.",
      params: feedParams,
      body: Type.Object(
        {
          reason: Type.String({ maxLength: 512 }),
          id: optionalText("Dismisses that one"),
          version: optionalText("Dismisses all, unless their list has another `version` by now"),
        },
        strict,
      ),
      response: { 200: feedSchema },
    },
    handler: (request) => feeds.dismiss(principalOf(request), request.params.feed, request.body),
  });
}
