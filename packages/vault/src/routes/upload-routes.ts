/**
 * Resumable uploads, which survive lost connections and restarts of client and server: tus 1.0.0
 * (https://tus.io/protocols/resumable-upload) with creation, creation-defer-length, expiration and termination, over
 * the vault. The signed statement then turns the upload into an object.
 *
 * We implement tus ourselves, since it has only five methods. The usual library brings its own streams, locks and
 * errors, and has no notion of who is calling.
 */

import { AttestryError, encodeHex } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { can, isOwner, ownerKeyOf, principalOf } from "@attestry/notary/internal/access";
import { acceptRawBodies, commonLimits, statementMediaTypes, streamBody } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Upload, Vault, VaultObject } from "../vault.ts";
import { earlierUploadRoutes } from "./earlier-upload-routes.ts";
import { actorOf } from "./object-routes.ts";
import { tusHeaders } from "./tus-headers.ts";
import type { VaultRouteContext } from "./vault-route-context.ts";
import {
  objectSchema,
  purposeQuery,
  toObjectJson,
  toUploadJson,
  type UploadParams,
  uploadParams,
  uploadSchema,
} from "./vault-schemas.ts";

const tusVersion = "1.0.0";
const maxMetadataLength = 4096;
const config = { permission: "object:upload", skipsRateLimit: true } as const;

export async function uploadRoutes(app: FastifyInstance, context: VaultRouteContext): Promise<void> {
  const { vault } = context;
  if (vault === undefined) return;
  await app.register(tusRoutes, { vault });
  await app.register(earlierUploadRoutes, { vault });
  await app.register(commitRoute, { ...context, vault });

  app.get("/v1/uploads/:id", {
    config,
    exposeHeadRoute: false, // tus defines its own HEAD
    schema: {
      operationId: "getUpload",
      summary: "An upload's offset and state",
      params: uploadParams,
      response: { 200: uploadSchema },
    },
    handler: async (request) => toUploadJson(await readOwnUpload(vault, request)),
  });
}

/** A separate Fastify scope, since these request bodies are streamed instead of read into memory. */
async function tusRoutes(app: FastifyInstance, { vault }: { vault: Vault }): Promise<void> {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("application/offset+octet-stream", (_request, payload, done) => done(null, payload));
  app.addHook("onRequest", async (request, reply) => {
    reply.header("tus-resumable", tusVersion).header("cache-control", "no-store");
    // tus 1.0.0: OPTIONS needs no version; an unsupported one is answered with 412.
    if (request.method === "OPTIONS" || request.headers["tus-resumable"] === tusVersion) return;
    reply.header("tus-version", tusVersion);
    throw new AttestryError("MALFORMED_REQUEST", `The header Tus-Resumable must be ${tusVersion}.`, {
      data: { answer: 412 },
    });
  });

  const publicConfig = { limit: commonLimits.general, whileClosed: "served-once-access-confirmed" } as const;
  app.options("/v1/uploads", { config: publicConfig, schema: { hide: true } }, async (_request, reply) => {
    reply
      .header("tus-version", tusVersion)
      .header("tus-extension", "creation,creation-defer-length,expiration,termination");
    return reply.code(204).send();
  });

  app.post("/v1/uploads", {
    config,
    schema: {
      operationId: "createUpload",
      manual: tusHeaders.create,
      summary: "Start an upload (tus)",
      description:
        "`Upload-Metadata` may contain `contentType` (or `filetype`) and `recordClass`; all of it is returned with the upload.",
    },
    async handler(request, reply) {
      const metadata = singleHeaderOf(request, "upload-metadata") ?? "";
      const metadataPairs = parseMetadata(metadata);
      const upload = await vault.beginUpload({
        who: ownerKeyOf(principalOf(request)),
        recordClass: await vault.chooseRecordClass(principalOf(request), metadataPairs.get("recordClass")),
        contentType: metadataPairs.get("contentType") ?? metadataPairs.get("filetype"),
        size: readDeclaredSize(request),
        metadata,
      });
      return setUploadHeaders(reply, upload).code(201).header("location", `/v1/uploads/${upload.id}`).send();
    },
  });

  app.head("/v1/uploads/:id", {
    config: { ...config, swagger: { exposeHeadRoute: true } },
    schema: { manual: tusHeaders.offset, summary: "An upload's offset (tus)", params: uploadParams },
    handler: async (request, reply) =>
      setUploadHeaders(reply, await readOwnUpload(vault, request))
        .code(200)
        .send(),
  });

  app.patch("/v1/uploads/:id", {
    config: { ...config, allowsSlowBody: true },
    bodyLimit: Number.MAX_SAFE_INTEGER,
    schema: {
      operationId: "appendToUpload",
      manual: tusHeaders.append,
      summary: "Add content at an offset (tus)",
      description:
        "After a lost connection, resume at the offset that was stored. The response to the last part has the content's SHA-256 in `Attestry-Content-Hash`. A client that cannot send PATCH may use POST with `X-HTTP-Method-Override`.",
      consumes: ["application/offset+octet-stream"],
      params: uploadParams,
    },
    async handler(request, reply) {
      const { id } = request.params;
      checkUploader(await vault.readUploader(id), request);
      const offset = readIntegerHeader(request, "upload-offset");
      if (offset === undefined) throw new AttestryError("MALFORMED_REQUEST", "The header Upload-Offset is missing.");
      const length = readIntegerHeader(request, "content-length");
      const size = readIntegerHeader(request, "upload-length"); // with the last part of an upload whose length was deferred
      const isLast = size !== undefined && length !== undefined && offset + length === size;
      const upload = await vault.appendToUpload(id, offset, streamBody(request.body), { isLast });
      const needsCompletion = upload.content === undefined && upload.offset === upload.size;
      return setUploadHeaders(reply, needsCompletion ? await vault.completeUpload(id) : upload)
        .code(204)
        .send();
    },
  });

  app.delete("/v1/uploads/:id", {
    config,
    schema: {
      operationId: "cancelUpload",
      manual: tusHeaders.cancel,
      summary: "Cancel an upload (tus)",
      params: uploadParams,
    },
    async handler(request, reply) {
      const { id } = request.params;
      checkUploader(await vault.readUploader(id), request);
      await vault.cancelUpload(id);
      return reply.code(204).send();
    },
  });
}

/** The last step: a complete upload becomes an object with its signed statement. */
async function commitRoute(app: FastifyInstance, context: VaultRouteContext & { vault: Vault }): Promise<void> {
  acceptRawBodies(app, statementMediaTypes, context.memoryBudget);
  app.post("/v1/uploads/:id/commit", {
    bodyLimit: 256 * 1024,
    config: { ...config, permission: "object:store" },
    schema: {
      operationId: "commitUpload",
      summary: "Turn a complete upload into an object, with a signed statement about its content",
      description:
        "Body: COSE_Sign1. The statement is registered unless it already is. Repeating the request returns the same object. Only a caller who may read objects gets its holds.",
      consumes: ["application/cose"],
      params: uploadParams,
      querystring: purposeQuery,
      response: { 200: objectSchema },
    },
    async handler(request) {
      if (!(request.body instanceof Uint8Array))
        throw new AttestryError("MALFORMED_REQUEST", "The body has no statement.");
      const actor = actorOf(request, request.query.purpose ?? "storing");
      const { vault } = context;
      const { id } = request.params;
      // A client that missed the answer to its first commit repeats it: the vault finds the object by its id.
      const upload = await vault.readUpload(id).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
      if (upload !== undefined) {
        checkUploader(upload.who, request);
        // When the length was deferred, the statement's hash decides whether the content is complete.
        if (upload.content === undefined && upload.size === undefined) await vault.completeUpload(id);
      }
      return toStoredJson(request, await vault.commitUpload(id, request.body, actor));
    },
  });
}

/** The answer to whoever stored the object. A stolen camera must not learn which recordings are held, and for what. */
export function toStoredJson(request: FastifyRequest, object: VaultObject): ReturnType<typeof toObjectJson> {
  return toObjectJson(can(principalOf(request), "object:read") ? object : { ...object, holds: [] });
}

/** Other users' uploads count as missing. @throws NOT_FOUND */
export async function readOwnUpload(vault: Vault, request: FastifyRequest): Promise<Upload> {
  const upload = await vault.readUpload((request.params as UploadParams).id);
  checkUploader(upload.who, request);
  return upload;
}

/** @throws NOT_FOUND */
export function checkUploader(uploader: string, request: FastifyRequest): void {
  if (!isOwner(principalOf(request), uploader)) throw new AttestryError("NOT_FOUND", "There is no such upload.");
}

function setUploadHeaders(reply: FastifyReply, { offset, size, metadata, expiresAt, content }: Upload): FastifyReply {
  reply.header("upload-offset", offset);
  reply.header("upload-expires", new Date(expiresAt).toUTCString()); // tus 1.0.0, Expiration: an HTTP date
  const length = size ?? content?.size;
  if (length === undefined) reply.header("upload-defer-length", "1");
  else reply.header("upload-length", length);
  if (metadata !== "") reply.header("upload-metadata", metadata);
  if (content !== undefined) reply.header("attestry-content-hash", encodeHex(content.hash));
  return reply;
}

function readDeclaredSize(request: FastifyRequest): number | undefined {
  const size = readIntegerHeader(request, "upload-length");
  const deferred = singleHeaderOf(request, "upload-defer-length");
  if ((size === undefined) === (deferred === "1")) return size;
  throw new AttestryError("MALFORMED_REQUEST", "Either Upload-Length or Upload-Defer-Length: 1 is required.");
}

function singleHeaderOf(request: FastifyRequest, name: string): string | undefined {
  const value = request.headers[name];
  return typeof value === "string" ? value : undefined;
}

function readIntegerHeader(request: FastifyRequest, name: string): number | undefined {
  const value = singleHeaderOf(request, name);
  if (value === undefined) return undefined;
  if (/^(0|[1-9]\d{0,14})$/.test(value)) return Number(value);
  throw new AttestryError("MALFORMED_REQUEST", `The header ${name} is not a whole number.`);
}

/** tus 1.0.0, Upload-Metadata: pairs of a key and base64, separated by commas. */
function parseMetadata(header: string): ReadonlyMap<string, string> {
  const refuse = (): never => {
    throw new AttestryError("MALFORMED_REQUEST", "The header Upload-Metadata is malformed.");
  };
  if (header.length > maxMetadataLength) refuse();
  const pairs = new Map<string, string>();
  for (const pair of header === "" ? [] : header.split(",")) {
    const match = /^ *([\x21-\x2b\x2d-\x7e]+)(?: ([A-Za-z0-9+/]*={0,2}))? *$/.exec(pair) ?? refuse();
    pairs.set(match[1] ?? "", Buffer.from(match[2] ?? "", "base64").toString("utf8"));
  }
  return pairs;
}
