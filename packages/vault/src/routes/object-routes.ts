/**
 * The vault's objects: searching, reading by range, and the actions of custody. Each action is in the log before it is
 * carried out.
 */

import { Readable } from "node:stream";
import { decodeHex, encodeHex } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { bulkPurposes } from "@attestry/core/internal/orders";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import { labelOf, principalOf } from "@attestry/notary/internal/access";
import type { Notary } from "@attestry/notary/internal/notary";
import { forbidCaching, parseRange } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyReply, FastifyRequest, FastifySchema } from "fastify";
import { Type } from "typebox";
import { checkWereShown } from "../check-were-shown.ts";
import type { Actor, ContentStream, Vault, VaultObject } from "../vault.ts";
import {
  actingCaseIdOf,
  authorizeRefs,
  checkOrderVisible,
  describeCustody,
  describeObject,
  describeWithCopies,
  permittedCasesOf,
  requesterOf,
} from "./case-scope.ts";
import type { VaultRouteContext } from "./vault-route-context.ts";
import {
  classListSchema,
  custodyListSchema,
  hashSchema,
  objectSchema,
  purposeQuery,
  refParams,
  strict,
  textSchema,
  toClassList,
  toObjectJson,
} from "./vault-schemas.ts";

const daySchema = (description: string) =>
  Type.Optional(Type.String({ pattern: "^[1-9]\\d{3}-\\d\\d-\\d\\d$", description }));

const objectQuery = Type.Object(
  {
    hash: Type.Optional(hashSchema),
    subject: Type.Optional(textSchema),
    recordClass: Type.Optional(textSchema),
    state: Type.Optional(Type.Union([Type.Literal("whole"), Type.Literal("erased")])),
    device: Type.Optional(
      Type.String({ pattern: "^[A-Za-z0-9._-]{1,64}$", description: "The recorder's name in the record number" }),
    ),
    day: daySchema("By the time in a recording's name or its file's date; without either, when it was stored"),
    from: daySchema("The first of a range of such days"),
    to: daySchema("The last of them"),
    text: Type.Optional({
      ...textSchema,
      description: "Words of the record number, file name, title, officer or notes, or a vehicle in a fleet's feed",
    }),
    officer: Type.Optional(textSchema),
    disposal: Type.Optional(
      Type.Enum(["due", "approved"], {
        type: "string",
        description: "due: its retention is over, and nothing keeps it",
      }),
    ),
    withoutParts: Type.Optional(Type.Boolean({ description: "Leaves out the proofs and sidecars of recordings" })),
    timeZone: Type.Optional(
      Type.String({ maxLength: 64, description: "Of the days, like America/Denver. Default: UTC" }),
    ),
    case: Type.Optional(textSchema),
    withoutProofs: Type.Optional(
      Type.Boolean({ description: "Leaves out the proofs that are stored beside recordings" }),
    ),
    cursor: Type.Optional(Type.String({ pattern: "^[0-9]{1,16}$", description: "`next` of the previous page" })),
    limit: Type.Integer({ minimum: 1, maximum: 200, default: 50 }),
  },
  strict,
);

const custodyQuery = Type.Object({
  forOutsider: Type.Optional(
    Type.Boolean({ description: "Withholds events as a package does, for a copy that leaves the agency" }),
  ),
});

const copiesQuery = Type.Object({ withCopies: Type.Optional(Type.Boolean({ description: "Adds `remaining`" })) });

const objectPage = Type.Object({ objects: Type.Array(objectSchema), next: Type.Optional(Type.String()) });
const exportBody = Type.Object({ purpose: textSchema }, strict);
const orderBody = Type.Object(
  { order: { ...textSchema, description: "The order's file number" }, purpose: textSchema },
  strict,
);
const classBody = Type.Object({ recordClass: textSchema, purpose: textSchema }, strict);

/** The headers of a download, for the OpenAPI document. */
export const contentManual: NonNullable<FastifySchema["manual"]> = {
  statuses: [200, 206],
  headers: { type: "object", properties: { Range: { type: "string" } } },
  responseHeaders: {
    "Attestry-Entry-Status": Type.String({
      description: "Of the file's entry: in_force, superseded, revoked, issuer_revoked or unknown",
    }),
  },
};

/** The acting user and their purpose, for a custody event. */
export function actorOf(request: FastifyRequest, purpose: string): Actor {
  return { who: labelOf(principalOf(request)), purpose, caseId: actingCaseIdOf(request) };
}

export async function objectRoutes(app: FastifyInstance, { vault, notary }: VaultRouteContext): Promise<void> {
  if (vault === undefined) return;
  forbidCaching(app);
  authorizeRefs(app, vault);

  app.get("/v1/record-classes", {
    config: { permission: "class:read", allowsCaseScope: true },
    schema: {
      summary: "The record classes and their retention periods",
      response: { 200: classListSchema },
    },
    handler: async () => toClassList(vault.recordClasses()),
  });

  app.get("/v1/objects", {
    config: { permission: "object:read", allowsCaseScope: true },
    schema: {
      summary: "Find objects, newest first",
      querystring: objectQuery,
      response: { 200: objectPage },
    },
    async handler(request) {
      const { hash: hashHex, cursor, ...terms } = request.query;
      const { objects, next } = await vault.find({
        ...terms,
        requester: requesterOf(request),
        permittedCases: permittedCasesOf(request),
        contentHash: hashHex === undefined ? undefined : decodeHex(hashHex),
        beforeStoredIndex: cursor === undefined ? undefined : Number(cursor),
      });
      // A mismatch of another part was reported. It keeps the exhibit from being changed, not from being listed.
      const toJson = (object: VaultObject) =>
        describeObject(vault, request, object).catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), toObjectJson(object)));
      return { objects: await Array.fromAsync(objects, toJson), ...(next === undefined ? {} : { next: String(next) }) };
    },
  });

  app.get("/v1/objects/:ref", {
    config: { permission: "object:read", allowsCaseScope: true, isKeeping: () => true },
    schema: { summary: "One object", params: refParams, querystring: copiesQuery, response: { 200: objectSchema } },
    async handler(request) {
      const describe = request.query.withCopies ? describeWithCopies : describeObject;
      const object = await vault.readObject(request.params.ref);
      const hasRedactedCopy = await vault.hasRedactedCopy(object);
      return { ...(await describe(vault, request, object)), ...(hasRedactedCopy && { hasRedactedCopy }) };
    },
  });

  app.get("/v1/objects/:ref/content", {
    config: { permission: "object:read", allowsCaseScope: true, skipsRateLimit: true },
    schema: {
      operationId: "getContent",
      produces: ["application/octet-stream"],
      manual: contentManual,
      summary: "An object's content, or a range of it",
      description:
        "With a Range header only the segments in that range are decrypted. The access is added to the custody record.",
      params: refParams,
      querystring: purposeQuery,
    },
    async handler(request, reply) {
      const object = await vault.readObject(request.params.ref);
      await setEntryStatus(reply, notary, object.entryIndex);
      return sendObject(reply, vault, object, actorOf(request, request.query.purpose ?? "viewing"));
    },
  });

  app.post("/v1/objects/:ref/export", {
    config: { permission: "object:export", allowsCaseScope: true },
    schema: {
      produces: ["application/octet-stream"],
      summary: "Export an object's content from the agency",
      params: refParams,
      body: exportBody,
    },
    async handler(request, reply) {
      const object = await vault.readObject(request.params.ref);
      // The export of all data stays with the agency, and has each original too.
      if (request.body.purpose !== bulkPurposes.export)
        await checkWereShown({ vault, notary }, [object], principalOf(request));
      await setEntryStatus(reply, notary, object.entryIndex);
      return sendContent(reply, await vault.export(object.id, actorOf(request, request.body.purpose)));
    },
  });

  app.get("/v1/objects/:ref/custody", {
    config: { permission: "custody:read", allowsCaseScope: true },
    schema: {
      summary: "Who did what to an object, when, and for what purpose",
      description: "Each event's SHA-256 is in the log, so changed or missing events are detected.",
      params: refParams,
      querystring: custodyQuery,
      response: { 200: custodyListSchema },
    },
    handler: async (request) => ({
      issuer: vault.custodyIssuer,
      ...(vault.earlierIssuers?.length ? { earlier: vault.earlierIssuers } : {}),
      ...(await describeCustody(vault, request, request.params.ref, request.query.forOutsider === true)),
    }),
  });

  addOrderRoute(app, vault, "hold", "Place a legal hold");
  addOrderRoute(app, vault, "release", "Lift a legal hold");
  addOrderRoute(app, vault, "erase", "Erase content permanently, on a lawful order");

  app.post("/v1/objects/:ref/reclassify", {
    config: { permission: "object:classify", allowsCaseScope: true },
    schema: {
      summary: "Move an object to another record class",
      params: refParams,
      body: classBody,
      response: { 200: objectSchema },
    },
    async handler(request) {
      const { recordClass, purpose } = request.body;
      const reclassifiedObject = await vault.reclassify(request.params.ref, recordClass, actorOf(request, purpose));
      return describeObject(vault, request, reclassifiedObject);
    },
  });
}

function addOrderRoute(
  app: FastifyInstance,
  vault: Vault,
  action: "hold" | "release" | "erase",
  summary: string,
): void {
  app.post(`/v1/objects/:ref/${action}`, {
    config: action === "erase" ? { permission: "object:erase" } : { permission: "object:hold", allowsCaseScope: true },
    schema: {
      summary,
      params: refParams,
      body: orderBody,
      response: { 200: objectSchema },
    },
    async handler(request) {
      const { order, purpose } = request.body;
      if (action === "release") await checkOrderVisible(vault, request, request.params.ref, order);
      const { ref } = request.params;
      const actor = actorOf(request, purpose);
      if (action !== "erase") return describeObject(vault, request, await vault[action](ref, order, actor));

      const paper = await vault.papers.read(await vault.readObject(ref));
      if (paper === undefined) return describeWithCopies(vault, request, await vault.erase(ref, order, actor));
      const logForRecord = await vault.papers.requireOwner().authorizeErasure(paper, principalOf(request));
      return describeWithCopies(vault, request, await vault.erasePaper(ref, order, actor, logForRecord));
    },
  });
}

/** Tells whoever downloads a file whether its entry is still in force. Damage to the log must not withhold the file. */
export async function setEntryStatus(reply: FastifyReply, notary: Notary, entryIndex: number): Promise<void> {
  const readStatus = async (): Promise<string | undefined> => {
    await notary.state.refresh();
    const entry = await notary.entry(entryIndex);
    return entry.statement.issuer === storedFileIssuer ? undefined : (await notary.statusesOf([entry]))[0];
  };
  const status = await readStatus().catch(fallbackIf(hasCode("FATAL_CORRUPT", "UNAVAILABLE_MISMATCH"), undefined));
  reply.header("attestry-entry-status", status ?? "unknown");
}

/** Answers GET and HEAD for an object's content, or the range of it that the request names. */
export async function sendObject(
  reply: FastifyReply,
  vault: Vault,
  object: VaultObject,
  actor: Actor,
): Promise<FastifyReply> {
  const { id, size } = object;
  const { method, headers } = reply.request;
  const range = parseRange(headers.range, size);
  reply.header("accept-ranges", "bytes");
  if (range === "unsatisfiable") return reply.code(416).header("content-range", `bytes */${size}`).send();
  if (method === "HEAD") return sendContent(reply, { object, start: 0, end: size, content: Readable.from([]) });
  return sendContent(reply, await vault.read(id, actor, range), range !== undefined);
}

/** Sends content with headers that forbid caching it, or running it as a page of the notary's own origin. */
export function sendContent(
  reply: FastifyReply,
  {
    object,
    start,
    end,
    content,
  }: Omit<ContentStream, "object"> & { readonly object: Pick<VaultObject, "size" | "contentHash" | "contentType"> },
  isPartial = false,
): FastifyReply {
  if (isPartial) reply.code(206).header("content-range", `bytes ${start}-${end - 1}/${object.size}`);
  reply
    .header("content-length", end - start)
    .header("content-security-policy", "default-src 'none'; sandbox")
    .header("x-content-type-options", "nosniff")
    .header("cache-control", "private, no-store")
    .header("etag", `"${encodeHex(object.contentHash)}"`)
    .type(object.contentType ?? "application/octet-stream");
  return reply.send(Readable.from(content, { objectMode: false, highWaterMark: 1024 * 1024 }));
}
