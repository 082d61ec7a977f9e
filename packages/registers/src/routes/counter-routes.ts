/** Routes of a register's counter. Recording needs a registrar, and anybody gets a certified copy. */

import { AttestryError } from "@attestry/core";
import { maxScanBytes } from "@attestry/core/internal/counter-client";
import { labelOf } from "@attestry/notary/internal/access";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import { isLoopback } from "@attestry/platform/internal/system";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { type Static, type TSchema, Type } from "typebox";
import type { Counter, CounterRequest } from "../counter/counter.ts";
import {
  counterResponse,
  feeCorrectionSchema,
  imageReleaseSchema,
  indexCorrectionSchema,
  instrumentVersionsSchema,
  newInstrumentSchema,
  newRejectionSchema,
  rescanSchema,
  scanResponse,
  shieldingSchema,
  turnsSchema,
  unshieldedResponse,
  unshieldedSearchSchema,
} from "./counter-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import { accountViewerOf } from "./request-viewer.ts";
import { addStoredScanRoutes } from "./stored-scan-routes.ts";
import {
  hashSchema,
  nameSchema,
  optionalLanguage,
  positiveIntSchema,
  type RegisterParams,
  recordNumberSchema,
  recordParams,
  registerParams,
  strict,
} from "./value-schemas.ts";

const registerPath = "/v1/registers/:register";
const config = { permission: "register:decide" } as const;

const paperRoutes = [
  ["stamped", "stamped-copy", "Issue the whole instrument, stamped and sealed"],
  ["receipt", "receipt", "Issue the receipt for an instrument's fee, or the notice of a rejection"],
  ["certified", "certified-copy", "Issue a certified copy of what is public of an instrument"],
] as const;

function toCounterRequest(request: FastifyRequest<{ Params: RegisterParams }>): CounterRequest {
  return {
    register: request.params.register,
    viewer: accountViewerOf(request),
    accountName: request.principal && labelOf(request.principal),
  };
}

function clerkRouteOptions<Params extends TSchema, Body extends TSchema, Reply extends TSchema>(
  summary: string,
  description: string,
  params: Params,
  body: Body,
  responseSchema: Reply,
) {
  const schema = { summary, description, params, body, response: { 200: responseSchema } };
  return { config, bodyLimit: 1024 * 1024, schema };
}

/** The client chooses the Host header, and the agency must not seal a stranger's link to another site. */
function trustedOriginOf(request: FastifyRequest<{ Params: RegisterParams }>): string | undefined {
  const origin = requestOriginOf(request);
  const isLocal = isLoopback(new URL(origin).hostname.replace(/^\[|\]$/g, ""));
  return isLocal || accountViewerOf(request).roles.includes("officers") ? origin : undefined;
}

export async function addCounterRoutes(
  app: FastifyInstance,
  counter: Counter,
  publicUrl: string | undefined,
): Promise<void> {
  /** Adds a route by which a clerk changes a recorded instrument. */
  function addChangeRoute<Body extends TSchema>(
    path: string,
    body: Body,
    change: (request: CounterRequest, number: string, body: Static<Body>) => Promise<unknown>,
    { summary, description }: { readonly summary: string; readonly description: string },
  ): void {
    app.post(`${registerPath}/records/:number/${path}`, {
      ...clerkRouteOptions(summary, description, recordParams, body as TSchema, Type.Object({})),
      handler: (request) =>
        change(toCounterRequest(request), request.params.number, request.body as Static<Body>).then(() => ({})),
    });
  }

  app.addHook("onClose", () => counter.close());
  app.post(`${registerPath}/instruments`, {
    ...clerkRouteOptions(
      "Record a scan",
      "It gets the next number. A scan is recorded only once: with other details, the answer is 409. A name like a protected one is refused, unless it is protected here too, or in `publicNames`.",
      registerParams,
      newInstrumentSchema,
      counterResponse,
    ),
    handler: (request) => counter.recordInstrument(toCounterRequest(request), request.body),
  });

  app.post(`${registerPath}/rejections`, {
    ...clerkRouteOptions(
      "Reject a paper",
      "It uses up the next number. The same `request` with another reason gets 409.",
      registerParams,
      newRejectionSchema,
      counterResponse,
    ),
    handler: (request) => counter.reject(toCounterRequest(request), request.body),
  });

  addChangeRoute("corrections", indexCorrectionSchema, counter.correctIndex, {
    summary: "Correct an instrument's index",
    description: "The wrong lines stay visible, and the fee is worked out again.",
  });

  app.post(`${registerPath}/unshielded`, {
    ...clerkRouteOptions(
      "Find the instruments that still show a person's name",
      "It changes nothing. The names are in the body, so that no log of addresses has them.",
      registerParams,
      unshieldedSearchSchema,
      unshieldedResponse,
    ),
    handler: (request) => counter.findUnshielded(toCounterRequest(request), request.body.names),
  });

  addChangeRoute("shielding", shieldingSchema, counter.shieldNames, {
    summary: "Shield names, or black out parts of an instrument",
    description:
      "A newly protected name withholds the image until it is released. If only a part was saved, the error has the fault `half_shielded`: send the request again.",
  });

  addChangeRoute("release", imageReleaseSchema, counter.releaseImage, {
    summary: "Release a withheld image",
    description: "The public then gets a copy with the black areas.",
  });

  for (const [kind, path, summary] of paperRoutes)
    app.post(`${registerPath}/records/:number/${path}`, {
      config: kind === "certified" ? { limit: registerLimits.document } : config,
      schema: {
        summary,
        produces: ["application/pdf"],
        params: recordParams,
        body: Type.Object({ language: optionalLanguage }, strict),
      },
      async handler(request, reply) {
        const pdf = await counter.renderPaper(
          { ...toCounterRequest(request), baseUrl: publicUrl ?? trustedOriginOf(request) },
          request.params.number,
          kind,
          request.body.language ?? "en",
        );
        return reply.type("application/pdf").header("content-disposition", "attachment").send(Buffer.from(pdf));
      },
    });

  app.get(`${registerPath}/scans/:scan/pages/:page`, {
    config,
    schema: {
      summary: "A picture of a scan's page",
      produces: ["image/png"],
      params: Type.Object({ register: nameSchema, scan: hashSchema, page: positiveIntSchema }, strict),
      querystring: Type.Object({ turns: Type.Optional(turnsSchema) }, strict),
    },
    async handler(request, reply) {
      const { scan, page } = request.params;
      const png = await counter.renderPage(toCounterRequest(request), scan, page, request.query.turns);
      return reply.type("image/png").send(Buffer.from(png));
    },
  });

  app.get(`${registerPath}/records/:number/pages/:page`, {
    config: { limit: registerLimits.page },
    schema: {
      summary: "A picture of what is public of an instrument's page",
      produces: ["image/png"],
      params: Type.Object({ register: nameSchema, number: recordNumberSchema, page: positiveIntSchema }, strict),
    },
    async handler(request, reply) {
      const { number, page } = request.params;
      const png = await counter.renderPublicPage(toCounterRequest(request), number, page);
      return reply.type("image/png").send(Buffer.from(png));
    },
  });

  addChangeRoute("rescans", rescanSchema, counter.rescan, {
    summary: "Replace an instrument's scan",
    description:
      "The earlier scan is kept, earlier copies are superseded, and the fee is worked out again. If anything was hidden, the image is withheld until it is released.",
  });

  addChangeRoute("fee-corrections", feeCorrectionSchema, counter.correctFee, {
    summary: "Correct an instrument's price or exemptions",
    description: "The fee is worked out again. The earlier bill is kept.",
  });

  app.get(`${registerPath}/records/:number/scans-and-bills`, {
    config,
    schema: {
      summary: "The scans and bills that an instrument has had",
      params: recordParams,
      response: { 200: instrumentVersionsSchema },
    },
    handler: (request) => counter.listVersions(toCounterRequest(request), request.params.number),
  });

  addStoredScanRoutes(app, counter.storedScans);
  await app.register(async (scope) => addScanUploadRoute(scope, counter));
}

function addScanUploadRoute(app: FastifyInstance, counter: Counter): void {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("application/octet-stream", { parseAs: "buffer" }, (_, body, done) => done(null, body));
  app.post(`${registerPath}/scans`, {
    config,
    bodyLimit: maxScanBytes,
    schema: {
      consumes: ["application/octet-stream"],
      summary: "Store a scan, to record it",
      description: "Body: a PDF or TIFF of at most 48 MiB and 500 pages.",
      params: registerParams,
      querystring: Type.Object({
        lost: Type.Optional(Type.Boolean({ description: "Refuses all but the stamped copy of a lost instrument" })),
      }),
      response: { 200: scanResponse },
    },
    async handler(request) {
      const { body, query } = request;
      if (!(body instanceof Uint8Array) || body.length === 0)
        throw new AttestryError("MALFORMED_REQUEST", "The scan is empty.");
      return counter.uploadScan(toCounterRequest(request), body, query.lost);
    },
  });
}
