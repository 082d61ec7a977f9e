/** Notarizing and storing a file with a token, in one request or after a resumable upload, and downloading it. */
import { AttestryError, decodeHex, encodeHex, tidyText } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { parseScope } from "@attestry/core/internal/versions";
import { can, ownerKeyOf, principalOf } from "@attestry/notary/internal/access";
import { forbidCaching, type ReplyOf, streamBody } from "@attestry/platform/internal/http";
import {
  actorOf,
  contentManual,
  purposeQuery,
  readOwnUpload,
  requesterOf,
  sendObject,
  setEntryStatus,
  toStoredJson,
  uploadParams,
} from "@attestry/vault/internal/routes";
import type { CompleteUpload } from "@attestry/vault/internal/vault";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { checkFileRequest, type FileRequest, listOwnCopies, notarizeUpload } from "../notarize-upload.ts";
import { idempotencyHeader, readIdempotencyKey } from "./api-client-schemas.ts";
import { entryParams, type FileQuery, fileQuery, storedFileSchema, uploadQuery } from "./file-schemas.ts";
import type { StoreRouteContext } from "./store-routes.ts";

const config = { permission: "entry:notarize", skipsRateLimit: true, countsStatements: true } as const;
const commonSchema = { manual: { headers: idempotencyHeader }, response: { 200: storedFileSchema } };

type RequestWithQuery = FastifyRequest<{ Querystring: FileQuery }>;

export async function fileRoutes(app: FastifyInstance, context: StoreRouteContext): Promise<void> {
  const { notary, vault, apiClients, statementLimiter } = context;
  if (vault === undefined || apiClients === undefined) return;
  const { keys, signing, webhooks, guardRequestKey } = apiClients;
  const deps = { notary, vault, signing };

  // Bodies are streamed instead of read into memory.
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", (_request, payload, done) => done(null, payload));
  forbidCaching(app);

  async function parseFileRequest(request: RequestWithQuery): Promise<FileRequest> {
    statementLimiter?.consume(request.ip, 1);
    const { subject, recordClass, purpose = "storing", revive, addPage } = request.query;
    return {
      program: await keys.getApiClient(principalOf(request)),
      idempotencyKey: readIdempotencyKey(request),
      actor: actorOf(request, purpose),
      supersedes: parseSupersedes(request.query),
      subject: subject && tidyText(subject),
      recordClass,
      revive,
      addPage,
    };
  }

  async function finish(
    request: RequestWithQuery,
    fileRequest: FileRequest,
    upload: CompleteUpload | undefined,
  ): Promise<ReplyOf<typeof storedFileSchema>> {
    const sha256 = confirmHash(request.query.sha256, upload);
    const { program, idempotencyKey: key, supersedes } = fileRequest;
    const keyedRequest = { owner: program.keyId, key, route: "/v1/files", body: { ...request.query, sha256 } };

    const { index, proof, object, alsoEnded, stillInForce } = await guardRequestKey(keyedRequest, () =>
      notarizeUpload(deps, fileRequest, { upload, digest: decodeHex(sha256) }),
    );
    if (supersedes !== undefined) webhooks.wake();

    return {
      entry: index,
      proof: proof.toBase64(),
      object: toStoredJson(request, object),
      ...(alsoEnded?.length && { alsoEnded }),
      ...(stillInForce?.length && { stillInForce }),
    };
  }

  app.post("/v1/files", {
    config: { ...config, allowsSlowBody: true },
    bodyLimit: Number.MAX_SAFE_INTEGER,
    schema: {
      ...commonSchema,
      operationId: "notarizeFile",
      summary: "Notarize and store a file",
      description:
        "Body: the file, with its media type as `Content-Type`. Repeating the request returns the same entry and object.",
      consumes: ["application/octet-stream"],
      querystring: fileQuery,
    },
    async handler(request) {
      const contentType = parseContentType(request);
      const fileRequest = await parseFileRequest(request);
      await checkFileRequest(deps, fileRequest);

      const length = request.headers["content-length"];
      const size = length === undefined ? undefined : Number(length);
      const who = ownerKeyOf(principalOf(request));
      const { recordClass } = fileRequest;
      await using upload = await vault.beginTemporaryUpload({ who, recordClass, contentType, size });
      await vault.appendToUpload(upload.id, 0, streamBody(request.body), { isLast: true });
      return await finish(request, fileRequest, await vault.completeUpload(upload.id));
    },
  });

  app.post("/v1/uploads/:id/notarize", {
    config,
    schema: {
      ...commonSchema,
      operationId: "notarizeUpload",
      summary: "Notarize and store a complete upload",
      description: "As `POST /v1/files`, without a body. After a refusal, the upload remains for another request.",
      params: uploadParams,
      querystring: uploadQuery,
    },
    async handler(request) {
      const fileRequest = await parseFileRequest(request);
      const upload = await readOwnUpload(vault, request)
        .then(({ id }) => vault.completeUpload(id))
        .catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
      return finish(request, { ...fileRequest, recordClass: fileRequest.recordClass ?? upload?.recordClass }, upload);
    },
  });

  app.get("/v1/files/:entry", {
    config: { permission: "object:download", skipsRateLimit: true },
    schema: {
      operationId: "downloadFile",
      summary: "The stored file of an entry, or a range of it",
      description: "The role issuer gets only the files that it has stored. The access is added to the custody record.",
      produces: ["application/octet-stream"],
      manual: contentManual,
      params: entryParams,
      querystring: purposeQuery,
    },
    async handler(request, reply) {
      const { entry } = request.params;
      const actor = actorOf(request, request.query.purpose ?? "viewing");
      await notary.state.refresh();
      const { statement } = await notary.entry(entry);

      const mayReadAll = can(principalOf(request), "object:read");
      const objects = await (mayReadAll ? vault.listStoredFor(statement) : listOwnCopies(vault, statement, actor));
      const object = objects.find(({ state }) => state === "whole") ?? objects[0];
      if (object === undefined) throw new AttestryError("NOT_FOUND", "The vault has no such object.");
      await vault.skipHiddenPapers(requesterOf(request), "object:read", object.id);

      await setEntryStatus(reply, notary, entry);
      return sendObject(reply, vault, object, actor);
    },
  });
}

/** @throws MALFORMED_REQUEST */
function parseSupersedes({ supersedes: entry, reason, all, only, addPage }: FileQuery): FileRequest["supersedes"] {
  if (entry === undefined && reason === undefined && !all && !only) return undefined;
  if (entry === undefined || reason === undefined)
    throw new AttestryError("MALFORMED_REQUEST", 'To replace a file, give its entry as "supersedes", and a "reason".');
  if ((all && only) || addPage)
    throw new AttestryError("MALFORMED_REQUEST", 'A replacement takes either "all" or "only", and no "addPage".');
  return { entry, reason, scope: parseScope({ all, only }) };
}

/** A form or a compressed body is not the file itself, and `curl -d` drops a file's line breaks. @throws MALFORMED_REQUEST */
function parseContentType({ headers }: FastifyRequest): string | undefined {
  const type = headers["content-type"]?.split(";")[0]?.trim().toLowerCase();
  const isForm = type === "application/x-www-form-urlencoded" || type === "multipart/form-data";
  if (!isForm && (headers["content-encoding"] ?? "identity") === "identity")
    return type === "application/octet-stream" ? undefined : type;
  const message = "Send the file itself as the body, with its own Content-Type. For example: curl -X POST -T FILE";
  throw new AttestryError("MALFORMED_REQUEST", message);
}

/** The content's SHA-256. An empty body is usually a mistake. @throws VERIFY_DIGEST, MALFORMED_REQUEST */
function confirmHash(expected: string | undefined, upload: CompleteUpload | undefined): string {
  const received = upload && encodeHex(upload.content.hash);
  const hash = expected?.toLowerCase() ?? (upload?.content.size === 0 ? undefined : received);
  if (hash === undefined)
    throw new AttestryError("MALFORMED_REQUEST", 'The body is empty. To store an empty file, give its "sha256".');
  if (hash === (received ?? hash)) return hash;
  throw new AttestryError("VERIFY_DIGEST", `The SHA-256 of the content that arrived is ${received}. Send it again.`);
}
