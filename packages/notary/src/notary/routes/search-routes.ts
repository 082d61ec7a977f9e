/** The inexact search behind the portal's page. Programs use the exact one, `GET /v1/entries`. */
import { decodeHex, thumbprintUri } from "@attestry/core";
import { checkOperatorStatement } from "@attestry/core/internal/proofs";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { findLoosely } from "../../log/loose-search.ts";
import { summarizeEntries } from "../entry-summaries.ts";
import { parseTime } from "./entry-routes.ts";
import { entryPageSchema, entryQuerySchema } from "./entry-schemas.ts";
import { notaryLimits } from "./notary-limits.ts";
import type { NotaryRouteContext } from "./notary-route-context.ts";

const { relatesTo: _, ...searchTerms } = entryQuerySchema.properties;
const custodySchema = Type.Optional(Type.Boolean({ description: "Also list the vault's custody events" }));
const housekeepingSchema = Type.Optional(
  Type.Boolean({
    description:
      "False lists only documents, without Attestry's own events. Default: true. If it is given, `issuer` also finds the notary's own entries by the agency's name",
  }),
);

export async function searchRoutes(app: FastifyInstance, { notary }: NotaryRouteContext): Promise<void> {
  app.get("/v1/search", {
    config: { limit: notaryLimits.search, whileClosed: "served", whileBehind: "asks-ledgers-first" },
    schema: {
      operationId: "searchEntries",
      summary: "Search with inexact matching, newest first",
      description:
        "`subject` may differ in leading zeros and case; `issuer` may be a part of the name. A page may be empty and still have a `next`.",
      querystring: Type.Object(
        { ...searchTerms, custody: custodySchema, housekeeping: housekeepingSchema },
        { additionalProperties: false },
      ),
      response: { 200: entryPageSchema },
    },
    async handler({ query }) {
      const { entries, next } = await findLoosely(notary, {
        subject: query.subject,
        issuer: query.issuer,
        includeCustody: query.custody === true,
        includeHousekeeping: query.housekeeping,
        issuerAliases:
          query.issuer && query.housekeeping !== undefined ? await readAgencyNames(notary.operator) : undefined,
        digest: query.hash === undefined ? undefined : decodeHex(query.hash),
        from: parseTime(query.from),
        to: parseTime(query.to),
        limit: query.limit,
        beforeIndex: query.cursor === undefined ? undefined : Number(query.cursor),
      });
      return { entries: await summarizeEntries(notary, entries), next: next?.toString() };
    },
  });
}

/** Maps the issuer name of each of the notary's own keys to the agency's name. */
async function readAgencyNames(operator: Uint8Array): Promise<Map<string, string>> {
  const { name = "", keys } = await checkOperatorStatement(operator);
  return new Map(keys.map((key) => [thumbprintUri(key), name]));
}
