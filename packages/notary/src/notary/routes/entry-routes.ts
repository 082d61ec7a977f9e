/**
 * Reads entries: search, single entries, their proof files, and their receipts as in SCRAPI (draft-ietf-scitt-scrapi-11
 * §2.1.3).
 */
import {
  AttestryError,
  decodeHex,
  encodeBase64Url,
  encodeHex,
  encodeKeySet,
  encodeNamedCoseKey,
  keyThumbprint,
} from "@attestry/core";
import { commonLimits } from "@attestry/platform/internal/http";
import { parseIsoTime } from "@attestry/platform/internal/system";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { summarizeEntries } from "../entry-summaries.ts";
import { entryPageSchema, entryQuerySchema, entrySchema, indexParamsSchema } from "./entry-schemas.ts";
import type { NotaryRouteContext } from "./notary-route-context.ts";

export async function entryRoutes(app: FastifyInstance, { notary }: NotaryRouteContext): Promise<void> {
  app.get("/v1/entries", {
    config: { limit: commonLimits.general, whileClosed: "served", whileBehind: "asks-ledgers-first" },
    schema: {
      operationId: "findEntries",
      summary: "Find entries, newest first",
      description:
        "By the file's hash, issuer, subject, related entry, or time of registration. An entry that is found may have been revoked: read `inForce`, or use `verify`. A page may be empty and still have a `next`.",
      querystring: entryQuerySchema,
      response: { 200: entryPageSchema },
    },
    async handler({ query }) {
      const { entries, next } = await notary.find({
        digest: query.hash === undefined ? undefined : decodeHex(query.hash),
        relatesTo: query.relatesTo === undefined ? undefined : decodeHex(query.relatesTo),
        issuer: query.issuer,
        subject: query.subject,
        from: parseTime(query.from),
        to: parseTime(query.to),
        limit: query.limit,
        beforeIndex: query.cursor === undefined ? undefined : Number(query.cursor),
      });
      return {
        entries: await summarizeEntries(notary, entries),
        ...(next === undefined ? {} : { next: String(next) }),
      };
    },
  });

  app.get("/v1/entries/:index", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      operationId: "getEntry",
      summary: "One entry",
      params: indexParamsSchema,
      response: { 200: entrySchema },
    },
    handler: async ({ params }) => (await summarizeEntries(notary, [await notary.entry(params.index)]))[0],
  });

  app.get("/v1/entries/:index/proof", {
    config: { limit: commonLimits.general, whileClosed: "served", isServedWhileStarting: true },
    schema: {
      operationId: "getProof",
      produces: ["application/cose"],
      summary: "An entry's proof file",
      description: "A SCITT transparent statement, with the cosignatures and later statements so far.",
      params: indexParamsSchema,
      querystring: Type.Object({
        leafHash: Type.Optional(
          Type.String({
            description: "The entry's leaf hash, in hexadecimal. With it, a page of any origin may read the answer",
          }),
        ),
      }),
    },
    async handler({ params, query }, reply) {
      // For a package's verify.html. A website that lacks the entry must not read a notary inside an office's network.
      if (query.leafHash !== undefined && query.leafHash === encodeHex((await notary.entry(params.index)).leafHash))
        reply.header("access-control-allow-origin", "*");
      reply.type("application/cose").header("cache-control", "no-cache");
      return notary.withRenewal(await notary.proofFile(params.index), params.index);
    },
  });
}

export async function scrapiRoutes(app: FastifyInstance, { notary }: NotaryRouteContext): Promise<void> {
  app.get("/entries/:index", {
    config: { limit: commonLimits.general, whileClosed: "served", isServedWhileStarting: true },
    schema: {
      operationId: "getReceipt",
      produces: ["application/cose"],
      summary: "An entry's receipt",
      params: indexParamsSchema,
    },
    attachValidation: true,
    async handler({ params, validationError }, reply) {
      // To a client of SCRAPI an entry's id is opaque, so one of another form is just unknown.
      if (validationError !== undefined) throw new AttestryError("NOT_FOUND", "The log has no entry with that id.");
      reply.type("application/cose").header("cache-control", "no-cache");
      return notary.receipt(params.index);
    },
  });

  // Third-party verifiers trust every key of the set, so stolen keys, and all keys before them, are left out.
  const { keyChanges } = notary;
  const safeChanges = keyChanges.slice(keyChanges.findLastIndex(({ stolenSince }) => stolenSince !== undefined) + 1);
  const receiptKeys = [notary.receiptKey, ...safeChanges.map(({ from }) => from.es256)];

  app.get("/.well-known/scitt-keys", {
    config: { limit: commonLimits.general, whileClosed: "served", isServedWhileStarting: true },
    schema: { produces: ["application/cbor"], summary: "The log's receipt keys, as a COSE Key Set" },
    async handler(_request, reply) {
      reply.type("application/cbor").header("cache-control", "no-cache"); // a browser must see a new key at once
      return encodeKeySet(receiptKeys);
    },
  });

  app.get("/.well-known/scitt-keys/:kid", {
    config: { limit: commonLimits.general, whileClosed: "served", isServedWhileStarting: true },
    schema: {
      produces: ["application/cbor"],
      summary: "One of the log's receipt keys, by its kid (base64url)",
      params: Type.Object({ kid: Type.String() }),
    },
    async handler({ params }, reply) {
      const key = receiptKeys.find((receiptKey) => params.kid === encodeBase64Url(keyThumbprint(receiptKey)));
      if (key === undefined) throw new AttestryError("NOT_FOUND", "The log has no such key.");
      reply.type("application/cbor").header("cache-control", "max-age=3600");
      return encodeNamedCoseKey(key);
    },
  });
}

/**
 * Parses a bound of a search into whole seconds of Unix time. Entries' times are whole seconds, so rounding up keeps
 * the comparison exact.
 */
export function parseTime(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const milliseconds = /^\d{4}-\d\d-\d\d(T\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d))?$/.test(text)
    ? parseIsoTime(text)
    : Number.NaN;
  if (Number.isNaN(milliseconds))
    throw new AttestryError("MALFORMED_REQUEST", "A time looks like 2026-11-22T10:00:00Z.");
  return Math.ceil(milliseconds / 1000);
}
