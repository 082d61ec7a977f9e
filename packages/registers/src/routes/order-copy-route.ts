/** The certified copy of a court's order. */
import { encodeBase64 } from "@attestry/core";
import { labelOf } from "@attestry/notary/internal/access";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Court } from "../kinds/court/court.ts";
import { languageSchema } from "./record-schemas.ts";
import { accountViewerOf } from "./request-viewer.ts";
import { hashSchema, recordParams, strict } from "./value-schemas.ts";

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
      response: { 200: Type.Object({ pdf: Type.String() }, { description: "A sealed PDF, base64" }) },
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
