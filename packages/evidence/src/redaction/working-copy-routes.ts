/** Tells what a recording or photo holds, and makes and serves its working copies. */

import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { AttestryError, checkCustodyText, decodeHex } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { hasCode } from "@attestry/core/internal/fallback";
import { defineResource, forbidCaching, parseRange } from "@attestry/platform/internal/http";
import {
  actorOf,
  authorizeRefs,
  type RefParams,
  refParams,
  sendContent,
  strict,
  type VaultRouteContext,
} from "@attestry/vault/internal/routes";
import type { Vault, VaultObject } from "@attestry/vault/internal/vault";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Static } from "typebox";
import { Type } from "typebox";
import { failureSchema, progressSchema, purposeSchema } from "./redaction-schemas.ts";
import { createWorkQueue, toFailure } from "./work-queue.ts";
import { createWorkingCopies, type StoredCopy } from "./working-copies.ts";
import { createWorkingFiles } from "./working-files.ts";

export interface RedactionRouteContext extends VaultRouteContext {
  /** Holds the working copies and scratch files. */
  readonly dataFolder?: string | undefined;
}

type PartRequest = FastifyRequest<{ Params: RefParams; Querystring: Static<typeof partQuery> }>;

const config = { permission: "object:read", allowsCaseScope: true } as const;
const channelSchema = Type.Integer({ minimum: 0, maximum: 1000, description: "A track's `channel`, or 0 for none" });
const requestFields = {
  purpose: purposeSchema,
  picture: channelSchema,
  sound: channelSchema,
  dropsEarlySound: Type.Boolean({ default: false, description: "Leaves out sound before the first picture" }),
};
const partQuery = Type.Object({ ...requestFields, digest: Type.String({ maxLength: 64 }) }, strict);

const descriptionSchema = defineResource("MediaDescription", "What a recording or photo holds, as ffmpeg reads it", {
  kind: Type.Enum(["video", "audio", "image"]),
  tracks: Type.Array(
    Type.Object({
      channel: Type.Integer(),
      kind: Type.Enum(["picture", "sound", "data"]),
      codec: Type.String(),
      isDecodable: Type.Boolean(),
      isDefault: Type.Boolean({ description: "Whether players choose it" }),
    }),
  ),
  playsInBrowsers: Type.Boolean({ description: "Whether browsers play all of the original, at the right times" }),
});

const copySchema = defineResource("WorkingCopy", "Chosen tracks as the renderer decodes them. It is no evidence", {
  digest: Type.String({ description: "Its SHA-256, in hexadecimal" }),
  contentType: Type.String(),
  recipe: Type.Object(
    {
      channels: Type.Optional(Type.Array(Type.Integer())),
      isConverted: Type.Optional(Type.Boolean()),
      from: Type.Optional(Type.Number()),
    },
    { description: "What a recipe must have, if its times and boxes were set by this copy" },
  ),
  earlySeconds: Type.Number({ description: "Sound before the first picture, which `dropsEarlySound` leaves out" }),
});

const indexSchema = defineResource("WorkingCopyIndex", "What an editor needs to step through a working copy", {
  frameTimes: Type.Array(Type.Integer(), { description: "Milliseconds" }),
  peaks: Type.Array(Type.Integer(), { description: "From 0 to 255, twenty a second" }),
});

export async function workingCopyRoutes(app: FastifyInstance, context: RedactionRouteContext): Promise<void> {
  const { vault, dataFolder: scratchFolder = tmpdir(), isStopping } = context;
  if (vault === undefined) return;
  forbidCaching(app);
  authorizeRefs(app, vault);
  const files = createWorkingFiles(join(scratchFolder, "working.cache"), vault);
  const queue = createWorkQueue(isStopping, app.log);
  const copies = createWorkingCopies({ vault, files, queue, scratchFolder });
  vault.onErased((id) =>
    files.remove(id).catch((err: unknown) => app.log.warn({ err, id }, "a working copy was not deleted")),
  );
  // Each notary sweeps its own folder, since another may have erased the object.
  const sweeper = runEvery("deleting working copies", 600_000, files.sweep, { logger: app.log });
  sweeper.wake(1000);
  app.addHook("onClose", () => Promise.all([queue.close(), sweeper.stop()]));

  app.get("/v1/objects/:ref/media", {
    config,
    schema: {
      operationId: "describeMedia",
      summary: "The tracks of a recording or photo",
      params: refParams,
      response: { 200: Type.Object({ media: Type.Optional(descriptionSchema), error: failureSchema }) },
    },
    async handler(request) {
      try {
        return { media: await copies.describe(await readUnerased(vault, request.params.ref)) };
      } catch (error) {
        if (!hasCode("USAGE", "USAGE_FILE")(error)) throw error;
        return { error: toFailure(error, request.log) };
      }
    },
  });

  app.post("/v1/objects/:ref/working-copy", {
    config,
    schema: {
      operationId: "makeWorkingCopy",
      summary: "Make a copy for viewing and redacting, unless it exists",
      description: "Repeat the request until the answer has `copy` or `error`.",
      params: refParams,
      body: Type.Object(requestFields, strict),
      response: {
        200: Type.Object({ progress: progressSchema, copy: Type.Optional(copySchema), error: failureSchema }),
      },
    },
    async handler({ params, body }) {
      checkCustodyText(body.purpose, "purpose");
      const object = await readUnerased(vault, params.ref);
      const state = (await copies.find(object, body)) ? undefined : await copies.make(object, body, 1000);
      const copy = await copies.find(object, body);
      return copy === undefined ? state : { copy: copy.media.facts };
    },
  });

  /** Call it just before bytes leave, and only then: it counts as having been shown the object. */
  const logAccess = (request: PartRequest, { id }: VaultObject): Promise<unknown> =>
    vault.read(id, actorOf(request, request.query.purpose), { start: 0, end: 0 });

  /** Another notary of the database may have answered so far, so a missing copy is made first. */
  async function openCopy({ params, query }: PartRequest): Promise<StoredCopy & { readonly original: VaultObject }> {
    checkCustodyText(query.purpose, "purpose");
    const object = await readUnerased(vault as Vault, params.ref);
    if ((await copies.find(object, query)) === undefined) await copies.make(object, query);
    const copy = await copies.find(object, query);
    // A player must not mix the bytes of two copies, which different versions of ffmpeg have made.
    if (copy?.media.facts.digest === query.digest) return { ...copy, original: object };
    throw new AttestryError("NOT_FOUND", "There is no such working copy. Ask for it again.");
  }

  app.get("/v1/objects/:ref/working-copy/content", {
    config: { ...config, skipsRateLimit: true },
    schema: {
      operationId: "getWorkingCopy",
      produces: ["video/mp4", "audio/mp4", "image/jpeg", "image/png"],
      manual: { statuses: [200, 206], headers: { type: "object", properties: { Range: { type: "string" } } } },
      summary: "A working copy, or a range of it",
      description: "It is not the original, and has no proof. The access is added to the original's custody record.",
      params: refParams,
      querystring: partQuery,
    },
    async handler(request, reply) {
      const { media, original } = await openCopy(request);
      const { size, facts, read } = media;
      const range = parseRange(request.headers.range, size);
      const extension = facts.contentType.split("/")[1];
      reply
        .header("accept-ranges", "bytes")
        .header("content-disposition", `inline; filename="working-copy.${extension}"`);
      if (range === "unsatisfiable") return reply.code(416).header("content-range", `bytes */${size}`).send();
      const { start = 0, end = size } = range ?? {};
      const object = { size, contentType: facts.contentType, contentHash: decodeHex(facts.digest) };
      if (request.method === "HEAD")
        return sendContent(reply, { object, start: 0, end: size, content: Readable.from([]) });
      await logAccess(request, original);
      return sendContent(reply, { object, start, end, content: read(start, end) }, range !== undefined);
    },
  });

  app.get("/v1/objects/:ref/working-copy/index", {
    config,
    schema: {
      operationId: "getWorkingCopyIndex",
      summary: "When a working copy's pictures begin, and how loud it is",
      params: refParams,
      querystring: partQuery,
      response: { 200: indexSchema },
    },
    // The index is stored as JSON, and is sent as it is.
    async handler(request, reply: FastifyReply) {
      const { index, original } = await openCopy(request);
      await logAccess(request, original);
      return reply.type("application/json").send(Readable.from(index.read(0, index.size), { objectMode: false }));
    },
  });
}

/** @throws POLICY_ERASED */
export async function readUnerased(vault: Vault, ref: string): Promise<VaultObject> {
  const object = await vault.readObject(ref);
  if (object.state === "erased") throw new AttestryError("POLICY_ERASED");
  return object;
}
