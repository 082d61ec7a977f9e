/** Routes by which the vault's readers learn what a counter's scan is, and see it. */

import { actorOf, purposeQuery, refParams, refSchema } from "@attestry/vault/internal/routes";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { StoredScans } from "../counter/stored-scans.ts";
import { accountViewerOf } from "./request-viewer.ts";
import { optionalLanguage, positiveIntSchema, strict } from "./value-schemas.ts";

const config = { permission: "object:read" } as const;

const instrumentSchema = Type.Object({
  register: Type.String(),
  number: Type.String(),
  title: Type.String({ description: "Its kind and number" }),
  pages: Type.Optional(Type.Integer()),
});

export function addStoredScanRoutes(app: FastifyInstance, scans: StoredScans): void {
  app.get("/v1/objects/:ref/instrument", {
    config,
    schema: {
      summary: "The instrument that a counter's scan was recorded as",
      description: "Absent if the scan was not recorded, or you may not see its record.",
      params: refParams,
      querystring: Type.Object({ language: optionalLanguage }, strict),
      response: { 200: Type.Object({ instrument: Type.Optional(instrumentSchema) }) },
    },
    async handler(request) {
      const { language = "en" } = request.query;
      return { instrument: await scans.findInstrument(request.params.ref, accountViewerOf(request), language) };
    },
  });

  app.get("/v1/objects/:ref/pages/:page", {
    config,
    schema: {
      summary: "A picture of a page of a counter's scan",
      description: "The access is added to the custody record.",
      produces: ["image/png"],
      params: Type.Object({ ref: refSchema, page: positiveIntSchema }, strict),
      querystring: purposeQuery,
    },
    async handler(request, reply) {
      const { ref, page } = request.params;
      const png = await scans.renderPage(ref, page, actorOf(request, request.query.purpose ?? "viewing"));
      return reply.type("image/png").send(Buffer.from(png));
    },
  });
}
