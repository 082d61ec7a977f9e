/** A program's webhook. */

import { type Principal, principalOf } from "@attestry/notary/internal/access";
import { createRateLimiter, forbidCaching, formatRate } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Type } from "typebox";
import { eventTypes } from "../event-feeds.ts";
import type { ApiClientRouteContext } from "./api-client-route-context.ts";
import { acceptOnlyJson, webhookBody, webhookSchema } from "./api-client-schemas.ts";

const config = { permission: "entry:notarize" } as const;
const response = { 200: webhookSchema };
/** Each subscription calls an address that the program chose, and is an action that stays in the log. */
const subscriptionRateLimit = { perSecond: 1 / 60, burst: 20 };

export async function webhookRoutes(app: FastifyInstance, { apiClients }: ApiClientRouteContext): Promise<void> {
  if (apiClients === undefined) return;
  const { keys, webhooks } = apiClients;
  const subscriptionLimiter = createRateLimiter(subscriptionRateLimit);
  forbidCaching(app);
  acceptOnlyJson(app);

  async function requireApiClient(request: FastifyRequest): Promise<Principal> {
    await keys.getApiClient(principalOf(request));
    return principalOf(request);
  }

  app.post("/v1/webhook", {
    config,
    schema: {
      operationId: "subscribe",
      summary: "Subscribe to the events of the program's entries",
      description: "A program has one webhook: this replaces the address of an earlier one.",
      body: webhookBody,
      manual: { limits: [`Each program: ${formatRate(subscriptionRateLimit, "request")}.`] },
      response,
    },
    async handler(request) {
      const principal = await requireApiClient(request);
      subscriptionLimiter.consume(principal.name, 1);
      return webhooks.subscribe(principal, request.body.url, request.body.events ?? eventTypes);
    },
  });

  app.get("/v1/webhook", {
    config,
    schema: { operationId: "getWebhook", summary: "The program's webhook, and whether it fails", response },
    handler: async (request) => webhooks.describe((await requireApiClient(request)).name),
  });

  app.post("/v1/webhook/end", {
    config,
    schema: {
      operationId: "unsubscribe",
      summary: "End the webhook",
      response: { 204: Type.Null() },
    },
    async handler(request, reply) {
      await webhooks.unsubscribe(await requireApiClient(request));
      return reply.code(204).send();
    },
  });
}
