/**
 * Registration: batches in our own API, single statements as in SCRAPI (draft-ietf-scitt-scrapi-11, §2.1). Both answer
 * once the entries are durable.
 */
import { AttestryError, CborWriter, decodeCbor, encodeCbor } from "@attestry/core";
import {
  acceptRawBodies,
  formatCount,
  logRefusals,
  statementMediaTypes,
  toRefusal,
} from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { createGroupedRegistration } from "../group-statements.ts";
import type { RegistrationResult } from "../register-statements.ts";
import { requestOriginOf } from "./certificate-routes.ts";
import { notaryLimits } from "./notary-limits.ts";
import type { NotaryRouteContext } from "./notary-route-context.ts";

const optionsSchema = Type.Object({
  revive: Type.Optional(Type.Boolean({ description: "Put content back in force that you have revoked or replaced" })),
  addPage: Type.Optional(Type.Boolean({ description: "Add a file to a record number that has another file of yours" })),
});

/**
 * `POST /v1/entries`: a CBOR array of signed statements, answered in their order. A refused statement does not affect
 * the others.
 */
export async function batchRoutes(app: FastifyInstance, context: NotaryRouteContext): Promise<void> {
  acceptRawBodies(app, ["application/cbor"], context.memoryBudget);
  app.post("/v1/entries", {
    bodyLimit: context.limits.maxBatchBytes,
    config: {
      limit: notaryLimits.batch,
      whileClosed: "served-unless-restored",
      skipsRateLimit: true,
      countsStatements: true,
    },
    schema: {
      operationId: "registerBatch",
      produces: ["application/cbor"],
      summary: "Register a batch of signed statements",
      description:
        "Body: CBOR array of byte strings. Response: `{checkpoints: [bstr], entries: [{index, leafHash, receipt, checkpoint, isNew} or {error: {code, detail}}]}` in the order of the statements.",
      consumes: ["application/cbor"],
      querystring: optionsSchema,
      manual: { limits: [`A batch has at most ${formatCount(context.limits.maxBatchStatements)} statements.`] },
    },
    async handler(request, reply): Promise<Uint8Array> {
      const statements = readBatch(request.body, context.limits.maxBatchStatements);
      context.statementLimiter?.consume(request.ip, statements.length);
      const { revive, addPage } = request.query;
      const registered = await context.notary.register(statements, { revive, addPage });
      const errors = registered.outcomes.filter((outcome) => "error" in outcome).map(({ error }) => error);
      logRefusals(request, errors);
      reply.type("application/cbor").header("cache-control", "no-store");
      return encodeBatchResponse(registered, context);
    },
  });
}

/** `POST /entries`: one signed statement, answered with its receipt (draft-ietf-scitt-scrapi-11 §2.1.2). */
export async function statementRoutes(app: FastifyInstance, context: NotaryRouteContext): Promise<void> {
  acceptRawBodies(app, statementMediaTypes, context.memoryBudget);
  const register = createGroupedRegistration(context.notary);
  app.post("/entries", {
    config: {
      limit: notaryLimits.statement,
      whileClosed: "served-unless-restored",
      skipsRateLimit: true,
      countsStatements: true,
    },
    schema: {
      operationId: "registerStatement",
      produces: ["application/cose"],
      manual: { statuses: [201], responseHeaders: { Location: { type: "string" } } },
      summary: "Register a signed statement",
      description: "Body: COSE_Sign1. Response: 201 with the COSE receipt; Location is the receipt's address.",
      consumes: ["application/cose"],
      querystring: optionsSchema,
    },
    async handler(request, reply): Promise<Uint8Array> {
      context.statementLimiter?.consume(request.ip, 1);
      if (!(request.body instanceof Uint8Array))
        throw new AttestryError("MALFORMED_REQUEST", "The body has no statement.");
      const base = context.publicUrl ?? requestOriginOf(request);
      const { revive, addPage } = request.query;
      const { index, receipt } = await register(request.body, { revive, addPage });
      reply.code(201).type("application/cose").header("location", `${base}/entries/${index}`);
      return receipt;
    },
  });
}

function readBatch(body: unknown, maxStatements: number): Uint8Array[] {
  if (!(body instanceof Uint8Array))
    throw new AttestryError("MALFORMED_REQUEST", "The body has no batch of statements.");
  const items = decodeCbor(body);
  if (!Array.isArray(items) || !items.every((item): item is Uint8Array => item instanceof Uint8Array)) {
    throw new AttestryError("MALFORMED_REQUEST", "A batch is an array of byte strings, each a signed statement.");
  }
  if (items.length > maxStatements)
    throw new AttestryError("POLICY_TOO_LARGE", `A batch has at most ${maxStatements} statements.`);
  return items;
}

/**
 * Approximate bytes of an answer for each statement: a receipt in a tree of some million entries, and its other fields.
 */
const responseBytesPerStatement = 1024;

const encodedKeys = {
  index: encodeCbor("index"),
  isNew: encodeCbor("isNew"),
  receipt: encodeCbor("receipt"),
  leafHash: encodeCbor("leafHash"),
  checkpoint: encodeCbor("checkpoint"),
};

/**
 * Writes the answer's CBOR directly, since building a value first would take several times as long. Keys are in their
 * deterministic order.
 */
async function encodeBatchResponse(
  { outcomes, head }: RegistrationResult,
  { notary }: NotaryRouteContext,
): Promise<Uint8Array> {
  const indexes = outcomes.flatMap((outcome) => ("error" in outcome ? [] : [outcome.index]));
  const writeReceipt = await notary.receipts(indexes, head);
  const writer = new CborWriter(head.note.length + (outcomes.length + 1) * responseBytesPerStatement);
  let receiptPosition = 0;
  writer.head(5, 2);
  writer.text("entries");
  writer.head(4, outcomes.length);
  for (const outcome of outcomes) {
    if ("error" in outcome) {
      writer.item(new Map([["error", new Map(Object.entries(toRefusal(outcome.error)))]]));
      continue;
    }
    writer.head(5, 5);
    writer.encoded(encodedKeys.index);
    writer.item(outcome.index);
    writer.encoded(encodedKeys.isNew);
    writer.item(outcome.isNew);
    writer.encoded(encodedKeys.receipt);
    writeReceipt(writer, receiptPosition++);
    writer.encoded(encodedKeys.leafHash);
    writer.string(outcome.leafHash);
    writer.encoded(encodedKeys.checkpoint);
    writer.item(0);
  }
  writer.text("checkpoints");
  writer.item(indexes.length > 0 ? [head.note] : []);
  return writer.written();
}
