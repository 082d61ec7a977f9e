/** Alerts by mail: asking for them, confirming the address, listing one's own, and stopping them. */

import { defineResource } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Registers } from "../registers.ts";
import { describeQuotas } from "./describe-quotas.ts";
import { registerLimits } from "./register-limits.ts";
import { viewerOf } from "./request-viewer.ts";
import { recordNumberSchema, registerParams, strict } from "./value-schemas.ts";

const requestBody = Type.Object(
  {
    address: Type.String({ maxLength: 320 }),
    language: Type.Optional(Type.Union([Type.Literal("en"), Type.Literal("es")], { default: "en" })),
    record: Type.Optional(recordNumberSchema),
    name: Type.Optional({
      ...recordNumberSchema,
      description: "A name or parcel in the index of a register with a counter",
    }),
  },
  strict,
);
const tokenBody = Type.Object(
  { token: Type.String({ maxLength: 4000, description: "What follows the `=` in the link's fragment" }) },
  strict,
);
const subscriptionSchema = defineResource("MailSubscription", "A confirmed address that gets alerts", {
  hint: Type.String({ description: "The address's first letter and its domain, such as `a***@example.org`" }),
});
const emptyResponse = { 200: Type.Object({}) };

export function addMailAlertRoutes(app: FastifyInstance, registers: Registers): void {
  const { mailAlerts } = registers;
  const quotas = describeQuotas(registers.strangerLimits);
  app.post("/v1/registers/:register/mail-alerts", {
    config: { limit: registerLimits.follow },
    schema: {
      summary: "Ask for alerts by mail",
      description:
        "Mails a link that confirms the address. Follows one public record, one `name` or, without either, whatever concerns the key in the header `x-attestry-pass`, in every register.",
      manual: { limits: quotas.mail },
      params: registerParams,
      body: requestBody,
      response: emptyResponse,
    },
    async handler(request) {
      const { language = "en", ...body } = request.body;
      const viewer = await viewerOf(registers, request);
      await mailAlerts.request(request.params.register, { ...body, language }, viewer, request.ip);
      return {};
    },
  });

  app.get("/v1/registers/:register/mail-alerts", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "List the caller's own alerts by mail",
      description:
        "The confirmed ones that were asked for with the key in the header `x-attestry-pass`, and without `record`.",
      params: registerParams,
      response: { 200: Type.Object({ subscriptions: Type.Array(subscriptionSchema) }) },
    },
    handler: async (request) => ({
      subscriptions: await mailAlerts.list(request.params.register, await viewerOf(registers, request)),
    }),
  });

  app.post("/v1/mail-alerts/confirmation", {
    config: { limit: registerLimits.follow },
    schema: {
      summary: "Confirm an address for alerts by mail",
      body: tokenBody,
      response: emptyResponse,
      manual: { limits: quotas.confirm },
    },
    async handler({ body, ip }) {
      await mailAlerts.confirm(body.token, ip);
      return {};
    },
  });

  app.post("/v1/mail-alerts/end", {
    config: { limit: registerLimits.sign },
    schema: { summary: "Stop alerts by mail", body: tokenBody, response: emptyResponse },
    async handler({ body }) {
      await mailAlerts.unsubscribe(body.token);
      return {};
    },
  });
}
