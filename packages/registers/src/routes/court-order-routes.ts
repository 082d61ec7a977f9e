/**
 * Court orders about records, and their certified copies. The court's signature authenticates an order, so only a copy
 * needs an account.
 */
import { decodeBase64Url, encodeBase64 } from "@attestry/core";
import { labelOf } from "@attestry/notary/internal/access";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import { commonLimits } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Court } from "../kinds/court/court.ts";
import type { Registers } from "../registers.ts";
import { orderBody, orderSchema, signedResponseBody } from "./application-schemas.ts";
import { languageSchema, pdfResponse } from "./record-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import { accountViewerOf, viewerOf } from "./request-viewer.ts";
import { hashSchema, recordParams, registerParams, strict } from "./value-schemas.ts";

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
      params: recordParams,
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
      params: recordParams,
      body: signedResponseBody,
      response: { 200: orderSchema },
    },
    async handler({ params, body }) {
      const { reason, ...signed } = body;
      return registers.endOrder(params.register, params.number, { reason, signed });
    },
  });
}

const documentSchema = { ...hashSchema, description: "SHA-256 of one of the order's documents. Default: the newest" };

export function addOrderCopyRoute(app: FastifyInstance, court: Court, publicUrl: string | undefined): void {
  app.addHook("onClose", () => court.close());
  app.post("/v1/registers/:register/records/:number/order-copy", {
    config: { permission: "register:decide" },
    schema: {
      summary: "Issue a certified copy of a court's order",
      description: "The judge's stored document, behind a certificate whose QR code says whether the order holds.",
      params: recordParams,
      body: Type.Object({ language: languageSchema, document: Type.Optional(documentSchema) }, strict),
      response: { 200: pdfResponse },
    },
    async handler(request) {
      const { language = "en", document } = request.body;
      const baseUrl = publicUrl ?? requestOriginOf(request);
      const clerk = request.principal === undefined ? "" : labelOf(request.principal);
      const copy = { ...request.params, document, language, baseUrl, clerk };
      return { pdf: encodeBase64(await court.issueCopy(copy, accountViewerOf(request))) };
    },
  });
}
