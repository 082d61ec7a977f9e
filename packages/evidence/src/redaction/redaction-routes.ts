/** Renders a redaction of one of the vault's objects, while its client waits or without it, and keeps its draft. */

import { tmpdir } from "node:os";
import { PassThrough } from "node:stream";
import { AttestryError, checkCustodyText } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { hashSecret, ownerKeyOf, principalOf } from "@attestry/notary/internal/access";
import { defineResource, forbidCaching } from "@attestry/platform/internal/http";
import { actorOf, authorizeRefs, type RefParams, refParams, strict } from "@attestry/vault/internal/routes";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Static } from "typebox";
import { Type } from "typebox";
import { createExportCheck } from "../check-may-export.ts";
import { normalizeRecipe } from "../media/render.ts";
import { createEditedCopy, createRedactedCopy, type FiledCopy } from "./create-redacted-copy.ts";
import { planCopyFromFile, planPaperCopy } from "./edited-copies.ts";
import { addPaperRoutes } from "./paper-routes.ts";
import { createRedactionJobs } from "./redaction-jobs.ts";
import { failureSchema, progressSchema, redactionBody } from "./redaction-schemas.ts";
import { createStoredPapers } from "./stored-papers.ts";
import { createWorkQueue, type Work } from "./work-queue.ts";
import { type RedactionRouteContext, readUnerased } from "./working-copy-routes.ts";

type RedactionRequest = FastifyRequest<{ Params: RefParams; Body: Static<typeof redactionBody> }>;

const config = { permission: "object:export", allowsCaseScope: true } as const;
const bodyLimit = 512 * 1024;

const jobSchema = defineResource("RedactionJob", "The caller's last rendering of an object", {
  state: Type.Enum(["none", "running", "done", "failed", "interrupted"]),
  progress: progressSchema,
  release: Type.Optional(Type.String({ description: "The id of the redacted copy" })),
  droppedSeconds: Type.Optional(Type.Number({ description: "Sound before the first picture, which the copy lacks" })),
  skippedChannels: Type.Optional(Type.Array(Type.Integer(), { description: "Left out, since they cannot be decoded" })),
  error: failureSchema,
});
const draftFields = {
  revision: Type.Integer({
    minimum: 0,
    maximum: 999_999_998,
    description: "0 before the first. When writing, the one to replace",
  }),
  text: Type.Optional(
    Type.String({ maxLength: 400_000, description: "In the editor's own form. Missing: there is none" }),
  ),
};
const draftSchema = defineResource(
  "StoredRedactionDraft",
  "The caller's unfinished redaction of an object",
  draftFields,
);

/** An exhibit may be in several cases, so each person sees only their own work on it. */
const workNameOf = (request: FastifyRequest, kind: "draft" | "job"): string =>
  `${kind}-${hashSecret(ownerKeyOf(principalOf(request))).slice(0, 16)}`;

export async function redactionRoutes(app: FastifyInstance, context: RedactionRouteContext): Promise<void> {
  const { vault, notary, access, dataFolder: scratchFolder = tmpdir(), isStopping } = context;
  if (vault === undefined || access === undefined) return;
  forbidCaching(app);
  authorizeRefs(app, vault);
  const deps = { vault, notary, issuer: access.notaryIssuer, scratchFolder };
  const exportCheckDeps = { access, vault };
  const queue = createWorkQueue(isStopping, app.log);
  const jobs = createRedactionJobs(vault, app.log);
  // Papers take seconds, and must not wait for a video that takes hours.
  const editQueue = createWorkQueue(isStopping, app.log);
  const papers = createStoredPapers(vault);
  app.addHook("onClose", () => Promise.all([queue.close(), editQueue.close()]).then(jobs.idle).finally(papers.close));
  addPaperRoutes(app, vault, papers);
  const idOf = async ({ params }: { readonly params: RefParams }) => (await readUnerased(vault, params.ref)).id;

  /** Checks the request, and returns a function that queues its rendering. */
  async function prepare(request: RedactionRequest): Promise<() => Work<FiledCopy>> {
    const actor = actorOf(request, request.body.purpose);
    checkCustodyText(actor.purpose, "purpose");
    const source = await readUnerased(deps.vault, request.params.ref);
    const { recipe, pages, elsewhere } = request.body;
    const maker = principalOf(request);
    const editedFile =
      elsewhere &&
      (await readUnerased(deps.vault, (await deps.vault.authorize(maker, config.permission, elsewhere.file)).id));
    const editedPaper = editedFile && (await deps.vault.papers.read(editedFile));
    if (editedPaper !== undefined && editedPaper.originalId !== source.id)
      throw new AttestryError(
        "POLICY_FORBIDDEN",
        "That file belongs to a register, so it cannot be another file's copy.",
      );
    const order = { source, actor, checkMayRedact: createExportCheck(exportCheckDeps, maker, [source.id]) };
    const hasOneKind = [recipe, pages, elsewhere].filter((kind) => kind !== undefined).length === 1;
    if (hasOneKind && recipe !== undefined) {
      const rendering = { ...order, recipe: normalizeRecipe(recipe, "MALFORMED_REQUEST") };
      return () => queue.add((signal, onProgress) => createRedactedCopy(deps, { ...rendering, signal, onProgress }));
    }
    const plan = pages
      ? planPaperCopy(papers, pages)
      : editedFile && planCopyFromFile(deps.vault, source, editedFile, elsewhere.reason);
    if (!hasOneKind || plan === undefined)
      throw new AttestryError("MALFORMED_REQUEST", 'Give one of "recipe", "pages" and "elsewhere".');
    const editing = {
      ...order,
      recipe: normalizeRecipe({ boxes: [], mutes: [], edits: plan.edits }, "MALFORMED_REQUEST"),
    };
    return () =>
      editQueue.add((signal, onProgress) => createEditedCopy(deps, { ...editing, signal, onProgress }, plan));
  }

  app.post("/v1/objects/:ref/redactions", {
    config,
    bodyLimit,
    schema: {
      operationId: "redactObject",
      produces: ["application/x-ndjson"],
      summary: "Render a redacted copy of an object, and file it beside the object",
      description:
        "Each second the answer has a line of JSON: `{progress}` from 0 to 1, or `{waiting}`. The last is `{release}` with " +
        "the new object's id, or `{error: {code, message, problem}}`. Closing the connection cancels the rendering. " +
        "Beside `release`, `droppedSeconds` and `skippedChannels` say what the copy lacks, as in a `RedactionJob`.",
      params: refParams,
      body: redactionBody,
    },
    async handler(request, reply) {
      const work = (await prepare(request))();
      const lines = new PassThrough();
      const writeLine = (line: object): void => void lines.write(`${JSON.stringify(line)}\n`);
      reply.raw.once("close", work.cancel);
      const progressTask = runEvery("telling the progress of a redaction", 1000, () =>
        writeLine(work.progress() === undefined ? { waiting: true } : { progress: work.progress() }),
      );
      progressTask.wake(0);
      void work.outcome.then(async (outcome) => {
        await progressTask.stop();
        writeLine("result" in outcome ? outcome.result : outcome);
        lines.end();
      });
      // nginx would otherwise hold the lines back.
      return reply.type("application/x-ndjson").header("x-accel-buffering", "no").send(lines);
    },
  });

  app.post("/v1/objects/:ref/redaction-job", {
    config,
    bodyLimit,
    schema: {
      operationId: "startRedactionJob",
      summary: "Begin to render a redacted copy, without waiting for it",
      params: refParams,
      body: redactionBody,
      response: { 200: jobSchema },
    },
    handler: async (request) => jobs.start(await idOf(request), workNameOf(request, "job"), await prepare(request)),
  });

  app.get("/v1/objects/:ref/redaction-job", {
    config,
    schema: {
      operationId: "getRedactionJob",
      summary: "How far your redacted copy is",
      params: refParams,
      response: { 200: jobSchema },
    },
    handler: async (request) => jobs.read(await idOf(request), workNameOf(request, "job")),
  });

  app.post("/v1/objects/:ref/redaction-job/end", {
    config,
    schema: {
      operationId: "endRedactionJob",
      summary: "Cancel your rendering, or forget one that has ended",
      params: refParams,
      response: { 200: jobSchema },
    },
    async handler(request) {
      await jobs.clear(await idOf(request), workNameOf(request, "job"));
      return { state: "none" } as const;
    },
  });

  app.get("/v1/objects/:ref/redaction-draft", {
    config,
    schema: {
      operationId: "getRedactionDraft",
      summary: "Your draft of a redaction",
      params: refParams,
      response: { 200: draftSchema },
    },
    async handler(request) {
      const { revision, value } = await vault.readWork<string>(await idOf(request), workNameOf(request, "draft"));
      return { revision, text: value };
    },
  });

  app.post("/v1/objects/:ref/redaction-draft", {
    config,
    bodyLimit,
    schema: {
      operationId: "saveRedactionDraft",
      summary: "Replace your draft of a redaction",
      description: "It is encrypted, and erased with the object. If `revision` is not the newest, the answer is 409.",
      params: refParams,
      body: Type.Object(draftFields, strict),
      response: { 200: draftSchema },
    },
    async handler(request) {
      const { revision, text: value } = request.body;
      return {
        revision: await vault.writeWork(await idOf(request), workNameOf(request, "draft"), { revision, value }),
      };
    },
  });
}
