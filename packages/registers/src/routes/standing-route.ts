/** What has become of a record. Verifiers ask this for each paper of a register. */

import { commonLimits } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import type { Counter } from "../counter/counter.ts";
import type { Registers } from "../registers.ts";
import { recordStandingSchema } from "./history-schemas.ts";
import { viewerOf } from "./request-viewer.ts";
import { recordParams } from "./value-schemas.ts";

/** @param counter undefined without a vault, and so without scans */
export function addStandingRoute(app: FastifyInstance, registers: Registers, counter: Counter | undefined): void {
  app.get("/v1/registers/:register/records/:number/standing", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "Whether a record has ended, or is disputed",
      description:
        "For the standing of one paper, use /v1/verify. A record that is not public is known only if it has an extract.",
      params: recordParams,
      response: { 200: recordStandingSchema },
    },
    handler: async (request) =>
      registers.showStanding(
        request.params.register,
        request.params.number,
        await viewerOf(registers, request),
        async (record) => counter?.readScanHash(record),
      ),
  });
}
