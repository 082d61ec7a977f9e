/** Routes for status proofs (docs/format/map.md). */

import { commonLimits } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { minRootAgeSeconds } from "../../log/status/map-roots.ts";
import { indexParamsSchema } from "./entry-schemas.ts";
import type { NotaryRouteContext } from "./notary-route-context.ts";

const maxAgeSchema = Type.Optional(
  Type.Integer({
    minimum: 0,
    description: `The greatest age in seconds; the default and the least is ${minRootAgeSeconds}`,
  }),
);
const nameSchema = Type.String({ minLength: 1, maxLength: 512 });

export async function statusProofRoutes(app: FastifyInstance, { notary }: NotaryRouteContext): Promise<void> {
  const limitDescription = `All requests for status proofs together add at most one entry to the log every ${minRootAgeSeconds} seconds, unless a requested status is new or has changed.`;
  const commonSchema = { produces: ["application/cbor"], manual: { limits: [limitDescription] } };

  app.get("/v1/entries/:index/status", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      ...commonSchema,
      operationId: "getStatusProof",
      summary: "An entry's status proof",
      description:
        "Proves as of when nothing had superseded or revoked the entry, or who had. The notary may register an entry for it. 503 from a notary that is behind.",
      params: indexParamsSchema,
      querystring: Type.Object({ maxAge: maxAgeSchema }, { additionalProperties: false }),
    },
    async handler({ params, query }, reply) {
      const proof = await notary.statusProof(params.index, query.maxAge ?? minRootAgeSeconds);
      reply.type("application/cbor").header("cache-control", "no-store");
      return proof;
    },
  });

  app.get("/v1/record-status", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      ...commonSchema,
      operationId: "getRecordStatusProof",
      summary: "A record's status proof",
      description:
        "Proves which entries are steps of the record with exactly that number; with none, that there is no such record. 409 if a record has that number in another spelling, such as P-0042 for P-42.",
      querystring: Type.Object(
        { register: nameSchema, record: nameSchema, maxAge: maxAgeSchema },
        { additionalProperties: false },
      ),
    },
    async handler({ query }, reply) {
      const { register, record, maxAge: maxAgeSeconds = minRootAgeSeconds } = query;
      const proof = await notary.recordStatusProof({ register, record }, maxAgeSeconds);
      reply.type("application/cbor").header("cache-control", "no-store");
      return proof;
    },
  });
}
