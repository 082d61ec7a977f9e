/** Routes that search and count the registers' histories. The rule file says who sees what. */

import { isAttestryError } from "@attestry/core";
import { commonLimits } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Type } from "typebox";
import type { Viewer } from "../model/viewer.ts";
import type { Registers } from "../registers.ts";
import * as schemas from "./history-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import { accountViewerOf, viewerOf } from "./request-viewer.ts";
import { fileParams, recordParams, registerParams } from "./value-schemas.ts";

const audienceNote = "For those who may see every record and step of the register.";

export function addHistoryRoutes(app: FastifyInstance, registers: Registers): void {
  /** A pass is made for one register's passkeys, so in another it may not count. */
  const viewerIn = (request: FastifyRequest) => (register: string) =>
    viewerOf(registers, request, register).catch((error: unknown): Viewer => {
      if (isAttestryError(error) && error.code === "POLICY_UNAUTHORISED") return accountViewerOf(request, register);
      throw error;
    });

  app.get("/v1/registers/:register/search", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "Search records",
      description: "By the names and values that the caller may see, including those that a record no longer has.",
      params: registerParams,
      querystring: schemas.searchQuery,
      response: { 200: schemas.searchResponse },
    },
    async handler(request) {
      const { q = "", ...filter } = request.query;
      const viewer = await viewerOf(registers, request);
      const result = await registers.search(request.params.register, q, viewer, filter);
      const lost = await registers.listLostNumbers(request.params.register, viewer);
      return { ...result, ...(lost.length > 0 && { lost }) };
    },
  });

  app.get("/v1/registers/:register/lost-numbers", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "The numbers that a restore has lost",
      description: "None unless the caller may know of every record.",
      params: registerParams,
      response: { 200: Type.Object({ lost: schemas.lostNumbersSchema }) },
    },
    handler: async (request) => ({
      lost: await registers.listLostNumbers(request.params.register, await viewerOf(registers, request)),
    }),
  });

  app.get("/v1/registers/:register/names", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "Browse names in the alphabet",
      description: "Only names that the caller may see, and none unless they may know of every record.",
      params: registerParams,
      querystring: schemas.nameListQuery,
      response: { 200: schemas.nameListSchema },
    },
    handler: async (request) =>
      registers.browseNames(request.params.register, request.query, await viewerOf(registers, request)),
  });

  app.get("/v1/registers/:register/records/:number/instruments", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "The recorded instruments that name a record's land",
      description: "From each recorder's index of this notary, as far as the public may see them.",
      params: recordParams,
      response: { 200: schemas.parcelInstrumentsResponse },
    },
    handler: async (request) =>
      registers.listParcelInstruments(
        request.params.register,
        request.params.number,
        await viewerOf(registers, request),
      ),
  });

  app.get("/v1/registers/:register/records/:number/links", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "The records that link to a record",
      description: "In any register, as far as the caller may see their links. At most 1,000.",
      params: recordParams,
      response: { 200: schemas.linksResponse },
    },
    async handler(request) {
      const { register, number } = request.params;
      return registers.findLinkingRecords(register, number, await viewerOf(registers, request), viewerIn(request));
    },
  });

  app.get("/v1/registers/:register/day-book", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "The day book",
      description: `At most 200 steps a page. ${audienceNote}`,
      params: registerParams,
      querystring: schemas.dayBookQuery,
      response: { 200: schemas.dayBookSchema },
    },
    handler: async (request) =>
      registers.readDayBook(request.params.register, request.query, await viewerOf(registers, request)),
  });

  app.get("/v1/registers/:register/counts", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "Count steps by kind and period",
      description: audienceNote,
      params: registerParams,
      querystring: schemas.countsQuery,
      response: { 200: schemas.stepCountsSchema },
    },
    handler: async (request) =>
      registers.countSteps(request.params.register, request.query, await viewerOf(registers, request)),
  });

  app.get("/v1/papers/:sha256", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "The registered steps behind which a paper stands",
      description: "Takes the file's SHA-256. At most 8 steps, of those that the caller may see.",
      params: fileParams,
      querystring: schemas.paperQuery,
      response: { 200: schemas.paperResponse },
    },
    handler: (request) => registers.findStepsByDocument(request.params.sha256, viewerIn(request), request.query.key),
  });
}
