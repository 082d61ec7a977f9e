/** The log's anchors. */
import { encodeHex } from "@attestry/core";
import type { AnchorSummary as AnchorJson, AnchorTargetSummary } from "@attestry/core/client";
import { commonLimits } from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { FastifyInstance } from "fastify";
import type { AnchorSummary } from "../anchoring/anchoring.ts";
import type { LedgerStatus } from "../anchoring/ledger-worker.ts";
import type { NotaryRouteContext } from "./notary-route-context.ts";
import { anchorListSchema, anchorQuerySchema } from "./status-schemas.ts";

export async function anchorRoutes(app: FastifyInstance, { notary }: NotaryRouteContext): Promise<void> {
  app.get("/v1/anchors", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "Anchors and time stamps of the log, newest first",
      querystring: anchorQuerySchema,
      response: { 200: anchorListSchema },
    },
    async handler({ query }): Promise<{ anchors: AnchorJson[] }> {
      return { anchors: (await notary.anchors(query.limit)).map(toAnchorJson) };
    },
  });
}

export function toLedgerJson(status: LedgerStatus): AnchorTargetSummary {
  const { ledger, kind, about, counts, newestFinal, problem, isOverdue, fundedDays, monthlyCost } = status;
  return {
    name: ledger,
    kind,
    about,
    ...counts,
    finalSize: newestFinal?.size ?? 0,
    ...(newestFinal?.place === undefined ? {} : { finalTime: toIsoTime(newestFinal.place.time) }),
    ...(problem === undefined ? {} : { problem: problem.message }),
    ...(problem?.reason && { problemReason: problem.reason }),
    ...(monthlyCost !== undefined && { monthlyCost }),
    ...(isOverdue && { isOverdue }),
    ...(fundedDays !== undefined && { fundedDays }),
  };
}

function toAnchorJson(anchor: AnchorSummary): AnchorJson {
  const { ledger, kind, about, size, rootHash, state, submittedAt, place, problem } = anchor;
  return {
    place: ledger,
    kind,
    about,
    size,
    rootHash: encodeHex(rootHash),
    state,
    submittedAt: new Date(submittedAt).toISOString(),
    ...(place === undefined ? {} : { block: place.block, blockId: place.id, time: toIsoTime(place.time) }),
    ...(problem === undefined ? {} : { problem }),
  };
}
