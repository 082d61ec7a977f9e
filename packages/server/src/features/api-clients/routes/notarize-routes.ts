/** Notarizing, superseding, revoking and sealing with JSON and a token. */

import {
  AttestryError,
  checkSealable,
  isAttestryError,
  openSealedPdf,
  parseProofFile,
  sealPdf,
  sha256,
  tidyText,
} from "@attestry/core";
import { parseScope } from "@attestry/core/internal/versions";
import { principalOf } from "@attestry/notary/internal/access";
import {
  createTrafficLimiter,
  formatByteRate,
  formatCount,
  type ReplyOf,
  toRefusal,
} from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyRequest, FastifySchema } from "fastify";
import type { Static, TSchema } from "typebox";
import type { ApiClientRequest, FileDescription, NotarizeResult } from "../api-client-signing.ts";
import type { ApiClientRouteContext } from "./api-client-route-context.ts";
import {
  acceptOnlyJson,
  apiClientLimits,
  batchBody,
  type batchResultSchema,
  batchResultsSchema,
  idempotencyHeader,
  notarizeBody,
  notarizedSchema,
  parsePdf,
  pdfLimitNote,
  readIdempotencyKey,
  revokeBody,
  sealBody,
  sealedPdfSchema,
  supersedeBody,
} from "./api-client-schemas.ts";

const config = { permission: "entry:notarize", skipsRateLimit: true, countsStatements: true } as const;

type NotarizedJson = ReplyOf<typeof notarizedSchema>;
type BatchResult = ReplyOf<typeof batchResultSchema>;

function createRouteSchema<Body extends TSchema, Reply extends TSchema>(
  operationId: string,
  summary: string,
  body: Body,
  responseSchema: Reply,
  limits: readonly string[] = [],
): Omit<FastifySchema, "body" | "response"> & { body: Body; response: { 200: Reply } } {
  const manual = { headers: idempotencyHeader, limits };
  return { operationId, summary, body, manual, response: { 200: responseSchema } };
}

export async function notarizeRoutes(app: FastifyInstance, context: ApiClientRouteContext): Promise<void> {
  const { apiClients, statementLimiter } = context;
  if (apiClients === undefined) return;
  const { keys, signing, webhooks, guardRequestKey } = apiClients;
  acceptOnlyJson(app);

  async function asApiClient<T>(
    request: FastifyRequest,
    act: (apiClientRequest: ApiClientRequest) => Promise<T>,
    count = 1,
  ): Promise<T> {
    statementLimiter?.consume(request.ip, count);
    const idempotencyKey = readIdempotencyKey(request);
    const program = await keys.getApiClient(principalOf(request));
    const keyedRequest = {
      owner: program.keyId,
      key: idempotencyKey,
      route: request.routeOptions.url,
      body: request.body,
    };
    return guardRequestKey(keyedRequest, () => act({ program, idempotencyKey }));
  }

  app.post("/v1/notarize", {
    config,
    schema: createRouteSchema("notarize", "Notarize a file by its hash", notarizeBody, notarizedSchema),
    handler: async (request) =>
      toNotarizedJson(
        await asApiClient(request, (apiClientRequest) =>
          signing.notarize(apiClientRequest, toFileDescription(request.body)),
        ),
      ),
  });

  app.post("/v1/notarize/batch", {
    config,
    bodyLimit: 2048 * apiClientLimits.maxBatchFiles,
    schema: {
      ...createRouteSchema("notarizeBatch", "Notarize many files by their hashes", batchBody, batchResultsSchema, [
        `A batch has at most ${formatCount(apiClientLimits.maxBatchFiles)} files. Each counts as a statement.`,
      ]),
      description:
        "The results are in the order of the files. A file that is refused does not affect the others. Files with the same subject count as the pages of one document.",
    },
    async handler(request) {
      const { files } = request.body;
      const notarizeAll = async (apiClientRequest: ApiClientRequest): Promise<BatchResult[]> => {
        const results = await signing.notarizeAll(apiClientRequest, files.map(toFileDescription));
        return results.map((result) =>
          result.status === "fulfilled" ? toNotarizedJson(result.value) : toRefusalResult(result.reason),
        );
      };
      return { results: await asApiClient(request, notarizeAll, files.length) };
    },
  });

  async function endEntry(
    request: FastifyRequest,
    { entry, reason, ...flags }: Static<typeof revokeBody>,
    replacement?: FileDescription,
  ): Promise<NotarizedJson> {
    if (flags.all && flags.only) throw new AttestryError("MALFORMED_REQUEST", '"all" and "only" exclude each other.');
    const scope = parseScope(flags);
    const { alsoEnded, stillInForce, ...result } = await asApiClient(request, (apiClientRequest) =>
      signing.endEntry(apiClientRequest, entry, reason, replacement, scope),
    );
    webhooks.wake();
    return {
      ...toNotarizedJson(result),
      ...(alsoEnded.length > 0 && { alsoEnded }),
      ...(stillInForce.length > 0 && { stillInForce }),
    };
  }

  app.post("/v1/revoke", {
    config,
    schema: createRouteSchema("revoke", "Revoke one of the program's entries", revokeBody, notarizedSchema),
    handler: (request) => endEntry(request, request.body),
  });

  app.post("/v1/supersede", {
    config,
    schema: createRouteSchema(
      "supersede",
      "Replace one of the program's entries with a new file",
      supersedeBody,
      notarizedSchema,
    ),
    handler(request) {
      const { entry, reason, all = false, only = false, ...file } = request.body;
      return endEntry(request, { entry, reason, all, only }, toFileDescription(file));
    },
  });

  const maxBytesInFlight = 4 * apiClientLimits.maxPdfBodyBytes;
  const byteRate = { perSecond: maxBytesInFlight, burst: maxBytesInFlight };
  const meter = createTrafficLimiter({ byteRate, maxInFlightBytes: maxBytesInFlight });
  app.post("/v1/seal", {
    config,
    bodyLimit: apiClientLimits.maxPdfBodyBytes,
    preParsing: async (request, reply, body) => meter(request, reply, body),
    schema: createRouteSchema("seal", "Notarize a PDF, and put its proof inside", sealBody, sealedPdfSchema, [
      `Bodies: ${formatByteRate(byteRate)}.`,
      pdfLimitNote,
    ]),
    handler: (request) =>
      asApiClient(request, async (apiClientRequest) => {
        const pdf = parsePdf(request.body.pdf);
        await checkPdf(pdf);
        const { revive, addPage } = request.body;
        const subject = request.body.subject && tidyText(request.body.subject);
        const file = { digest: sha256(pdf), subject, contentType: "application/pdf", revive, addPage };
        const result = await signing.notarize(apiClientRequest, file);
        return { ...toNotarizedJson(result), pdf: toBase64(sealPdf(pdf, result.proof)) };
      }),
  });
}

function toFileDescription(file: Static<typeof notarizeBody>): FileDescription {
  const { contentType, revive = file.force, addPage } = file;
  const subject = file.subject && tidyText(file.subject);
  const original = file.original === undefined ? undefined : Buffer.from(file.original, "hex");
  return { digest: Buffer.from(file.sha256, "hex"), subject, contentType, original, revive, addPage };
}

const toBase64 = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("base64");

function toNotarizedJson({ index, proof }: NotarizeResult): Pick<NotarizedJson, "entry" | "proof"> {
  return { entry: index, proof: toBase64(proof) };
}

/** A fault of the notary fails the whole request, so that the program repeats it. */
function toRefusalResult(error: unknown): BatchResult {
  if (isAttestryError(error) && /^(MALFORMED|POLICY)_/.test(error.code)) return { error: toRefusal(error) };
  throw error;
}

/** @throws CONFLICT_EXISTS, MALFORMED_REQUEST */
async function checkPdf(pdf: Uint8Array): Promise<void> {
  const sealedPdf = openSealedPdf(pdf);
  if (sealedPdf !== undefined) {
    const index = parseProofFile(sealedPdf.proof).receipts[0]?.index;
    throw new AttestryError("CONFLICT_EXISTS", `This PDF is sealed already, as entry ${index}. Send its original.`);
  }
  try {
    checkSealable(pdf);
    (await import("@attestry/core/internal/pdf")).checkPdfOpens(pdf);
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    const message = `The file was not sealed. ${cause.message} Notarize its hash, and keep the proof beside it.`;
    throw new AttestryError("MALFORMED_REQUEST", message, { cause });
  }
}
