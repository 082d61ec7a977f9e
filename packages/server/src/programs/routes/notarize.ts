/** Notarizing, superseding, revoking and sealing with JSON and a token. */
import {
  AttestryError,
  checkSealable,
  isAttestryError,
  openSealedPdf,
  parseProofFile,
  sealPdf,
  sha256,
} from "@attestry/core";
import type { FastifyInstance, FastifyRequest, FastifySchema } from "fastify";
import { principalOf } from "../../access/hook.ts";
import { formatByteRate, formatCount } from "../../http/limit-words.ts";
import { createMeter } from "../../http/meter.ts";
import { toRefusal } from "../../http/problem.ts";
import type { Asking, Described, Notarized } from "../signing.ts";
import type { ProgramRouteContext } from "./context.ts";
import {
  batchBody,
  batchResults,
  idempotencyHeader,
  type NotarizeBody,
  notarizeBody,
  notarized,
  parsePdf,
  pdfLimit,
  programLimits,
  type RevokeBody,
  revokeBody,
  sealBody,
  sealed,
  supersedeBody,
  takeJson,
} from "./schemas.ts";

const config = { permission: "entry:notarize", unlimited: true, countsStatements: true } as const;

function schemaOf(
  operationId: string,
  summary: string,
  body: object,
  answer: object = notarized,
  limits: readonly string[] = [],
): FastifySchema {
  const manual = { headers: idempotencyHeader, limits };
  return { operationId, summary, body, manual, response: { 200: answer } };
}

export async function notarizeRoutes(app: FastifyInstance, context: ProgramRouteContext): Promise<void> {
  const { programs, registering } = context;
  if (programs === undefined) return;
  const { keys, signing, webhooks } = programs;
  takeJson(app);

  async function asking(request: FastifyRequest, count = 1): Promise<Asking> {
    registering?.take(request.ip, count);
    const idempotencyKey = request.headers["idempotency-key"];
    if (idempotencyKey !== undefined && (typeof idempotencyKey !== "string" || !/^.{1,255}$/.test(idempotencyKey)))
      throw new AttestryError("MALFORMED_REQUEST", "Idempotency-Key takes 1 to 255 characters, such as a UUID.");
    return { program: await keys.of(principalOf(request)), idempotencyKey };
  }

  app.post<{ Body: NotarizeBody }>("/v1/notarize", {
    config,
    schema: schemaOf("notarize", "Notarize a file by its hash", notarizeBody),
    handler: async (request) => toJson(await signing.notarize(await asking(request), describe(request.body))),
  });

  app.post<{ Body: { readonly files: readonly NotarizeBody[] } }>("/v1/notarize/batch", {
    config,
    bodyLimit: 2048 * programLimits.batchFiles,
    schema: {
      ...schemaOf("notarizeBatch", "Notarize many files by their hashes", batchBody, batchResults, [
        `A batch has at most ${formatCount(programLimits.batchFiles)} files. Each counts as a statement.`,
      ]),
      description: "The results are in the order of the files. A file that is refused does not affect the others.",
    },
    async handler(request) {
      const { files } = request.body;
      const asked = await asking(request, files.length);
      const results = files.map((file) => signing.notarize(asked, describe(file)).then(toJson, toRefused));
      return { results: await Promise.all(results) };
    },
  });

  async function end(request: FastifyRequest<{ Body: RevokeBody }>, by?: Described): Promise<object> {
    const ended = await signing.end(await asking(request), request.body.entry, request.body.reason, by);
    webhooks.wake();
    return toJson(ended);
  }

  app.post<{ Body: RevokeBody }>("/v1/revoke", {
    config,
    schema: schemaOf("revoke", "Revoke one of the program's entries", revokeBody),
    handler: (request) => end(request),
  });

  app.post<{ Body: RevokeBody & NotarizeBody }>("/v1/supersede", {
    config,
    schema: schemaOf("supersede", "Replace one of the program's entries with a new file", supersedeBody),
    handler: (request) => end(request, describe(request.body)),
  });

  const room = 4 * programLimits.pdfBody;
  const bytes = { perSecond: room, burst: room };
  const meter = createMeter({ bytes, underWay: room });
  app.post<{ Body: { readonly pdf: string; readonly subject?: string } }>("/v1/seal", {
    config,
    bodyLimit: programLimits.pdfBody,
    preParsing: async (request, reply, body) => meter(request, reply, body),
    schema: schemaOf("seal", "Notarize a PDF, and put its proof inside", sealBody, sealed, [
      `Bodies: ${formatByteRate(bytes)}.`,
      pdfLimit,
    ]),
    async handler(request) {
      const [asked, pdf] = [await asking(request), parsePdf(request.body.pdf)];
      await checkPdf(pdf);
      const file = { digest: sha256(pdf), subject: request.body.subject, contentType: "application/pdf" };
      const made = await signing.notarize(asked, file);
      return { ...toJson(made), pdf: toBase64(sealPdf(pdf, made.proof)) };
    },
  });
}

function describe({ sha256: hash, subject, contentType }: NotarizeBody): Described {
  return { digest: Buffer.from(hash, "hex"), subject, contentType };
}

const toBase64 = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("base64");

function toJson({ index, proof }: Notarized): { entry: number; proof: string } {
  return { entry: index, proof: toBase64(proof) };
}

/** A fault of the notary fails the whole request, so that the program repeats it. */
function toRefused(error: unknown): object {
  if (isAttestryError(error) && /^(MALFORMED|POLICY)_/.test(error.code)) return { error: toRefusal(error) };
  throw error;
}

/** @throws CONFLICT_EXISTS, MALFORMED_REQUEST */
async function checkPdf(pdf: Uint8Array): Promise<void> {
  const own = openSealedPdf(pdf);
  if (own !== undefined) {
    const index = parseProofFile(own.proof).receipts[0]?.index;
    throw new AttestryError("CONFLICT_EXISTS", `This PDF is sealed already, as entry ${index}. Send its original.`);
  }
  try {
    checkSealable(pdf);
    (await import("@attestry/core/internal/pdf")).checkOpens(pdf);
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    const message = `The file was not sealed. ${cause.message} Notarize its hash, and keep the proof beside it.`;
    throw new AttestryError("MALFORMED_REQUEST", message, { cause });
  }
}
