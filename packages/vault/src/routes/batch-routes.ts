/** Stores many small files in one request. Each file has its own result, so a refused one does not affect the others. */
import { AttestryError, encodeHex, isAttestryError, sha256 } from "@attestry/core";
import { maxBatchFiles } from "@attestry/core/internal/store";
import { labelOf, principalOf } from "@attestry/notary/internal/access";
import { logRefusals, toRefusal, uintSchema } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { type Static, type TSchema, Type } from "typebox";
import type { Vault } from "../vault.ts";
import { earlierUploadsSchema, findEarlierUploads } from "./earlier-upload-routes.ts";
import { fileLabelSchema } from "./label-routes.ts";
import { actorOf } from "./object-routes.ts";
import { toStoredJson } from "./upload-routes.ts";
import type { VaultRouteContext } from "./vault-route-context.ts";
import { hashSchema, objectSchema, strict, textSchema } from "./vault-schemas.ts";

const config = { permission: "object:store", skipsRateLimit: true } as const;

const batchOf = <Item extends TSchema>(item: Item) => Type.Array(item, { maxItems: maxBatchFiles });

function resultsOf<Value extends TSchema>(value: Value) {
  const error = Type.Object({ code: Type.String(), detail: Type.String() });
  const result = Type.Object({ value: Type.Optional(value), error: Type.Optional(error) });
  return Type.Object({ results: Type.Array(result, { description: "For each item, either `value` or `error`" }) });
}

const fileSchema = Type.Object(
  {
    content: Type.String({ description: "base64" }),
    entryIndex: { ...uintSchema, description: "The entry of the statement about the content" },
    file: fileLabelSchema,
    contentType: Type.Optional(textSchema),
  },
  strict,
);

const storeBody = Type.Object(
  {
    files: batchOf(fileSchema),
    recordClass: Type.Optional(textSchema),
    purpose: Type.Optional(textSchema),
    revive: Type.Optional(Type.Boolean({ description: "Also stores content that was erased" })),
  },
  strict,
);

export async function batchRoutes(app: FastifyInstance, { vault }: VaultRouteContext): Promise<void> {
  if (vault === undefined) return;

  app.post("/v1/uploads/earlier/batch", {
    config,
    schema: {
      operationId: "findEarlierUploadsBatch",
      summary: "Whether each of several contents was stored or erased before",
      body: Type.Object({ sha256: batchOf(hashSchema) }, strict),
      response: { 200: resultsOf(earlierUploadsSchema) },
    },
    handler: (request) =>
      answerEach(request, request.body.sha256, (hash) =>
        findEarlierUploads(vault, hash, labelOf(principalOf(request))),
      ),
  });

  app.post("/v1/uploads/batch", {
    config: { ...config, allowsSlowBody: true },
    bodyLimit: 8 * 1024 * 1024,
    schema: {
      operationId: "storeBatch",
      summary: "Store small files whose statements are in the log",
      description: "Each file is durable when it is acknowledged. Repeating the request returns the same objects.",
      body: storeBody,
      response: { 200: resultsOf(objectSchema) },
    },
    async handler(request) {
      const { files, purpose = "storing", revive } = request.body;
      const actor = actorOf(request, purpose);
      const recordClass = await vault.chooseRecordClass(principalOf(request), request.body.recordClass);

      return answerEach(request, files, async (file: Static<typeof fileSchema>) => {
        const content = Buffer.from(file.content, "base64"); // damaged base64 does not have the entry's hash
        if (!revive) await checkNeverErased(vault, content, actor.who);
        return toStoredJson(request, await vault.storeFile({ ...file, content, recordClass, actor }));
      });
    },
  });
}

async function checkNeverErased(vault: Vault, content: Uint8Array, caller: string): Promise<void> {
  if ((await findEarlierUploads(vault, encodeHex(sha256(content)), caller)).isErased)
    throw new AttestryError("POLICY_ERASED", "A stored file with the same content was erased.");
}

async function answerEach<Item, Value>(
  request: FastifyRequest,
  items: readonly Item[],
  answer: (item: Item) => Promise<Value>,
) {
  const outcomes = await Promise.allSettled(items.map(answer)); // harmless: reported; each error is in the answer
  const errors = outcomes.flatMap((outcome) => (outcome.status === "rejected" ? [outcome.reason] : []));
  logRefusals(request, errors);
  for (const err of new Set(errors))
    if (!isAttestryError(err) || err.facts.status >= 500) request.log.error({ err }, "a file of a batch failed");

  return {
    results: outcomes.map((outcome) =>
      outcome.status === "fulfilled" ? { value: outcome.value } : { error: toRefusal(outcome.reason) },
    ),
  };
}
