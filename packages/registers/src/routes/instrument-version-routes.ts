import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Counter } from "../counter/counter.ts";
import { clerkRouteOptions, toCounterRequest } from "./counter-request.ts";
import { feeCorrectionSchema, instrumentVersionsSchema, rescanSchema } from "./counter-schemas.ts";
import { recordParams } from "./value-schemas.ts";

const recordPath = "/v1/registers/:register/records/:number";

export function addInstrumentVersionRoutes(app: FastifyInstance, counter: Counter): void {
  app.post(`${recordPath}/rescans`, {
    ...clerkRouteOptions(
      "Replace an instrument's scan",
      "The earlier scan is kept, and earlier copies are superseded. If anything was hidden, the image is withheld until it is released.",
      recordParams,
      rescanSchema,
      Type.Object({}),
    ),
    handler: (request) =>
      counter.rescan(toCounterRequest(request), request.params.number, request.body).then(() => ({})),
  });

  app.post(`${recordPath}/fee-corrections`, {
    ...clerkRouteOptions(
      "Correct an instrument's price or exemptions",
      "Only the fees that depend on them change. The earlier bill is kept.",
      recordParams,
      feeCorrectionSchema,
      Type.Object({}),
    ),
    handler: (request) =>
      counter.correctFee(toCounterRequest(request), request.params.number, request.body).then(() => ({})),
  });

  app.get(`${recordPath}/scans-and-bills`, {
    config: { permission: "register:decide" },
    schema: {
      summary: "The scans and bills that an instrument has had",
      params: recordParams,
      response: { 200: instrumentVersionsSchema },
    },
    handler: async (request) => ({
      versions: await counter.listVersions(toCounterRequest(request), request.params.number),
    }),
  });
}
