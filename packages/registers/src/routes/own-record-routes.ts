/** Routes for a person's own records and documents. The person is recognized by a pass, and needs no account. */
import { encodeBase64 } from "@attestry/core";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Registers } from "../registers.ts";
import { searchResponse } from "./history-schemas.ts";
import { extractBody, languageSchema, pdfResponse } from "./record-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import type { RegisterRouteContext } from "./register-route-context.ts";
import { viewerOf } from "./request-viewer.ts";
import { nameSchema, recordParams, registerParams, strict } from "./value-schemas.ts";

const certificateBody = Type.Object(
  {
    language: languageSchema,
    kind: Type.Optional({ ...nameSchema, description: "Default: the first that the caller may get" }),
  },
  strict,
);

export function addOwnRecordRoutes(
  app: FastifyInstance,
  registers: Registers,
  { publicUrl }: RegisterRouteContext,
): void {
  app.get("/v1/registers/:register/own-records", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "List the caller's own records",
      description: "Those in which the key in the header `x-attestry-pass` has a share or an entry; at most 1,000.",
      params: registerParams,
      response: { 200: searchResponse },
    },
    handler: async (request) => registers.listOwnRecords(request.params.register, await viewerOf(registers, request)),
  });

  app.post("/v1/registers/:register/records/:number/own-extract", {
    config: { limit: registerLimits.document },
    schema: {
      summary: "Issue an extract to somebody with a right in the record",
      description:
        "In a public register, to the key in the header `x-attestry-pass`. It has their own name, and what the rule file shows them.",
      params: recordParams,
      body: extractBody,
      response: { 200: pdfResponse },
    },
    async handler(request) {
      const { register, number } = request.params;
      const { language = "en" } = request.body;
      const options = { language, baseUrl: publicUrl ?? requestOriginOf(request) };
      const pdf = await registers.issueOwnExtract(register, number, options, await viewerOf(registers, request));
      return { pdf: encodeBase64(pdf) };
    },
  });

  app.post("/v1/registers/:register/records/:number/certificate", {
    config: { limit: registerLimits.document },
    schema: {
      summary: "Issue a certificate",
      description: "When and to whom the rule file says (header `x-attestry-pass`), and to registrars and auditors.",
      params: recordParams,
      body: certificateBody,
      response: { 200: pdfResponse },
    },
    async handler(request) {
      const { register, number } = request.params;
      const { language = "en", kind } = request.body;
      const options = { language, kind, baseUrl: publicUrl ?? requestOriginOf(request) };
      const pdf = await registers.issueCertificate(register, number, options, await viewerOf(registers, request));
      return { pdf: encodeBase64(pdf) };
    },
  });
}
