/** Records and extracts. Everybody can read the public data; names require a role. */
import { encodeBase64 } from "@attestry/core";
import type { FastifyInstance } from "fastify";
import { failures } from "../../http/schemas.ts";
import { addressOf } from "../../notary/routes/certificates.ts";
import type { Registers } from "../registers.ts";
import { maySeeNames, security, tags } from "./access.ts";
import type { RegisterRouteContext } from "./context.ts";
import {
  type ExtractBody,
  type ExtractParams,
  extractAnswer,
  extractBody,
  extractParams,
  extractStatus,
  type FindQuery,
  findQuery,
  foundRecords,
  recordSchema,
  registerList,
  rulesSchema,
  type SearchQuery,
  searchAnswer,
  searchQuery,
} from "./schemas.ts";
import { type RecordParams, type RegisterParams, recordParams, registerParams } from "./values.ts";

export function addRegisterRecords(
  app: FastifyInstance,
  registers: Registers,
  { publicUrl }: RegisterRouteContext,
): void {
  app.get("/v1/registers", {
    schema: { tags, summary: "The registers, with the rules in force", response: { 200: registerList, ...failures } },
    handler: async () => ({ registers: await registers.list() }),
  });

  app.get<{ Params: RegisterParams }>("/v1/registers/:register/rules", {
    schema: {
      tags,
      summary: "The rule file in force",
      description: "Defines the steps, what each may change, and who must approve it. Forms are generated from it.",
      params: registerParams,
      response: { 200: rulesSchema, ...failures },
    },
    handler: async ({ params }) => registers.rules(params.register),
  });

  app.get<{ Params: RegisterParams; Querystring: SearchQuery }>("/v1/registers/:register/search", {
    schema: {
      tags,
      summary: "Search records",
      description: "At most 50, without names. Registrars and auditors can also search by a holder's name.",
      params: registerParams,
      querystring: searchQuery,
      response: { 200: searchAnswer, ...failures },
    },
    handler: async ({ params, query, principal }) => ({
      records: await registers.search(params.register, query.q, maySeeNames(principal)),
    }),
  });

  app.get<{ Params: RegisterParams; Querystring: FindQuery }>("/v1/registers/:register/records", {
    config: { permission: "register:read" },
    schema: {
      tags,
      summary: "Find records by holder or parcel",
      description: "Returns at most 1,000 record numbers.",
      security,
      params: registerParams,
      querystring: findQuery,
      response: { 200: foundRecords, ...failures },
    },
    async handler({ params, query }) {
      const by = query.parcel === undefined ? { holder: query.holder ?? "" } : { parcel: query.parcel };
      return { records: await registers.find(params.register, by) };
    },
  });

  app.get<{ Params: RecordParams }>("/v1/registers/:register/records/:number", {
    schema: {
      tags,
      summary: "A record's current state and history",
      description: "Names and values are included only if the caller's roles allow it.",
      params: recordParams,
      response: { 200: recordSchema, ...failures },
    },
    handler: async ({ params, principal }) => registers.record(params.register, params.number, maySeeNames(principal)),
  });

  app.get<{ Params: ExtractParams }>("/v1/extracts/:sha256", {
    schema: {
      tags,
      summary: "An extract's current status",
      description:
        "Takes the file's SHA-256. Returns whether the extract is current and what has been registered since, without personal data.",
      params: extractParams,
      response: { 200: extractStatus, ...failures },
    },
    handler: async ({ params }) => registers.extractStatus(params.sha256),
  });

  app.post<{ Params: RecordParams; Body: ExtractBody }>("/v1/registers/:register/records/:number/extracts", {
    config: { permission: "register:read" },
    schema: {
      tags,
      summary: "Issue a certified extract",
      description: "A PDF that is registered in the log, and its proof file, which includes the record's full history.",
      security,
      params: recordParams,
      body: extractBody,
      response: { 200: extractAnswer, ...failures },
    },
    async handler(request) {
      const { register, number } = request.params;
      const context = { language: request.body.language ?? "en", base: publicUrl ?? addressOf(request) };
      const { pdf, proof } = await registers.extract(register, number, context);
      return { pdf: encodeBase64(pdf), proof: encodeBase64(proof) };
    },
  });
}
