/** Court orders about records. The court's signature authenticates them, so no account is needed. */
import { decodeBase64Url } from "@attestry/core";
import { commonLimits } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import type { Registers } from "../registers.ts";
import { orderBody, orderParams, orderSchema, signedResponseBody } from "./application-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import { viewerOf } from "./request-viewer.ts";
import { registerParams } from "./value-schemas.ts";

export function addCourtOrderRoutes(app: FastifyInstance, registers: Registers): void {
  app.post("/v1/registers/:register/orders", {
    config: { limit: registerLimits.apply },
    schema: {
      summary: "Submit a court order",
      description:
        "The order lists changes to records, and is signed by a key in the office `court`. The notary applies for " +
        "the steps that take effect immediately. Resubmitting an order is safe.",
      params: registerParams,
      body: orderBody,
      response: { 200: orderSchema },
    },
    async handler({ params, body }) {
      const { order, approvals, applications = [] } = body;
      const steps = applications.map(({ step, values = [] }) => ({ step: decodeBase64Url(step), values }));
      return registers.acceptOrder(params.register, { order: decodeBase64Url(order), approvals, applications: steps });
    },
  });

  app.get("/v1/registers/:register/orders/:number", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "A court order and whether it is in force",
      params: orderParams,
      response: { 200: orderSchema },
    },
    handler: async (request) =>
      registers.readOrder(request.params.register, request.params.number, await viewerOf(registers, request)),
  });

  app.post("/v1/registers/:register/orders/:number/withdrawal", {
    config: { limit: registerLimits.sign },
    schema: {
      summary: "End a court order",
      description:
        "Signed by the court. Changes made under the order remain; the response lists the records that depend on it.",
      params: orderParams,
      body: signedResponseBody,
      response: { 200: orderSchema },
    },
    async handler({ params, body }) {
      const { reason, ...signed } = body;
      return registers.endOrder(params.register, params.number, { reason, signed });
    },
  });
}
