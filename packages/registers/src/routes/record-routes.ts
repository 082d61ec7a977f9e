/** Records and extracts. The register's rule file says who sees what. */

import { encodeBase64 } from "@attestry/core";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import { commonLimits } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import type { Counter } from "../counter/counter.ts";
import type { Registers } from "../registers.ts";
import { recordStandingSchema } from "./history-schemas.ts";
import {
  extractBody,
  extractResponse,
  extractStatusSchema,
  findQuerySchema,
  foundRecordsSchema,
  mapResponse,
  recordSchema,
  registerListSchema,
  rulesQuery,
  rulesSchema,
  standingQuery,
  versionParams,
  versionQuery,
  versionStatusSchema,
} from "./record-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import type { RegisterRouteContext } from "./register-route-context.ts";
import { accountViewerOf, viewerOf } from "./request-viewer.ts";
import { fileParams, recordParams, registerParams } from "./value-schemas.ts";

export function addRecordRoutes(app: FastifyInstance, registers: Registers, { publicUrl }: RegisterRouteContext): void {
  app.get("/v1/registers", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: { summary: "The registers, with the rules in force", response: { 200: registerListSchema } },
    async handler(request) {
      const mailFlag = registers.mailAlerts.isEnabled() && { mailsAlerts: true };
      return {
        registers: (await registers.list(accountViewerOf(request))).map((summary) => ({ ...summary, ...mailFlag })),
      };
    },
  });

  app.get("/v1/registers/:register/rules", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "The rule file in force",
      description: "Defines the steps, what each may change, and who must approve it. Forms are generated from it.",
      params: registerParams,
      querystring: rulesQuery,
      response: { 200: rulesSchema },
    },
    handler: async ({ params, query }) => registers.getRules(params.register, query.before),
  });

  app.get("/v1/registers/:register/records", {
    config: { permission: "register:read" },
    schema: {
      summary: "Find records by holder or parcel",
      description: "Returns at most 1,000 record numbers.",
      params: registerParams,
      querystring: findQuerySchema,
      response: { 200: foundRecordsSchema },
    },
    async handler(request) {
      const { params, query } = request;
      const criterion = query.parcel === undefined ? { holder: query.holder ?? "" } : { parcel: query.parcel };
      return { records: await registers.findRecordNumbers(params.register, criterion, accountViewerOf(request)) };
    },
  });

  app.get("/v1/registers/:register/records/:number", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "A record's current state and history",
      description:
        "Includes what the rule file grants to the caller's role, or to the key in the header `x-attestry-pass`.",
      params: recordParams,
      response: { 200: recordSchema },
    },
    handler: async (request) =>
      registers.getRecord(request.params.register, request.params.number, await viewerOf(registers, request)),
  });

  app.get("/v1/registers/:register/records/:number/map", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "The land around a record",
      description: "At most 200 records whose outlines the caller may see, nearest first. It may leave some out.",
      params: recordParams,
      response: { 200: mapResponse },
    },
    handler: async (request) => ({
      records: await registers.findNeighbours(
        request.params.register,
        request.params.number,
        await viewerOf(registers, request),
      ),
    }),
  });

  app.get("/v1/extracts/:sha256", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "An extract's current status",
      description:
        "Takes the file's SHA-256. Returns whether the extract is current and what has been registered since, without personal data. Of a register that is not public, only staff get the record and its changes.",
      params: fileParams,
      response: { 200: extractStatusSchema },
    },
    handler: async (request) => registers.extractStatus(request.params.sha256, accountViewerOf(request)),
  });

  app.get("/v1/registers/:register/records/:number/extracts/:version", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "Whether extracts of one version are still current",
      description: "For the QR code of an extract. A record that is not public is known only through `paper`.",
      params: versionParams,
      querystring: versionQuery,
      response: { 200: versionStatusSchema },
    },
    async handler(request) {
      const { register, number, version } = request.params;
      return registers.versionStatus(
        register,
        number,
        version,
        await viewerOf(registers, request),
        request.query.paper,
      );
    },
  });

  app.post("/v1/registers/:register/records/:number/extracts", {
    config: { permission: "register:read" },
    schema: {
      summary: "Issue a certified extract",
      description: "A sealed PDF, and a proof file of the whole PDF, which includes the record's full history.",
      params: recordParams,
      body: extractBody,
      response: { 200: extractResponse },
    },
    async handler(request) {
      const { register, number } = request.params;
      const options = { language: request.body.language ?? "en", baseUrl: publicUrl ?? requestOriginOf(request) };
      const { pdf, proof } = await registers.issueExtract(register, number, options, accountViewerOf(request));
      return { pdf: encodeBase64(pdf), proof: encodeBase64(proof) };
    },
  });
}

/**
 * What has become of a record. Verifiers ask this for each paper of a register.
 * @param counter undefined without a vault, and so without scans
 */
export function addStandingRoute(app: FastifyInstance, registers: Registers, counter: Counter | undefined): void {
  app.get("/v1/registers/:register/records/:number/standing", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "Whether a record has ended, or is disputed",
      description:
        "For the standing of one paper, use /v1/verify. A record that is not public is known only through `entry`.",
      params: recordParams,
      querystring: standingQuery,
      response: { 200: recordStandingSchema },
    },
    handler: async (request) =>
      registers.showStanding(
        { ...request.params, entry: request.query.entry },
        await viewerOf(registers, request),
        async (record) => counter?.readScanHash(record),
      ),
  });
}
