/** Shows the pages of a stored PDF or scan, as the notary draws them for a redacted copy. */
import { AttestryError } from "@attestry/core";
import { actorOf, refParams, refSchema, strict } from "@attestry/vault/internal/routes";
import type { Vault } from "@attestry/vault/internal/vault";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { pageNumberSchema, purposeSchema, turnsSchema } from "./redaction-schemas.ts";
import type { StoredPapers } from "./stored-papers.ts";
import { readUnerased } from "./working-copy-routes.ts";

const config = { permission: "object:read", allowsCaseScope: true } as const;
const description = "The access is added to the custody record.";

export function addPaperRoutes(app: FastifyInstance, vault: Vault, papers: StoredPapers): void {
  app.get("/v1/objects/:ref/paper", {
    config,
    schema: {
      operationId: "describePaper",
      summary: "How many pages a stored PDF or scan has",
      description,
      params: refParams,
      querystring: Type.Object({ purpose: purposeSchema }, strict),
      response: { 200: Type.Object({ pages: Type.Integer() }) },
    },
    async handler(request) {
      const object = await readUnerased(vault, request.params.ref);
      return { pages: (await papers.open(object, actorOf(request, request.query.purpose))).pages };
    },
  });

  app.get("/v1/objects/:ref/paper/:page", {
    config,
    schema: {
      operationId: "getPaperPage",
      summary: "A picture of a page of a stored PDF or scan",
      description,
      produces: ["image/png"],
      params: Type.Object({ ref: refSchema, page: pageNumberSchema }, strict),
      querystring: Type.Object({ purpose: purposeSchema, turns: Type.Optional(turnsSchema) }, strict),
    },
    async handler(request, reply) {
      const { ref, page } = request.params;
      const { pdf } = await papers.open(await readUnerased(vault, ref), actorOf(request, request.query.purpose));
      const png = await papers.pdfWorker.run("picture", pdf, page, request.query.turns);
      if (png === undefined) throw new AttestryError("NOT_FOUND", `The file has no page ${page}.`);
      return reply.type("image/png").send(Buffer.from(png));
    },
  });
}
