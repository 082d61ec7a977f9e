/** The notary's status: for people and programs, for load balancers, for Prometheus. */

import { AttestryError, encodeBase64, encodeHex, isAttestryError } from "@attestry/core";
import type { LogGap, NotaryStatus, StatusAnswer } from "@attestry/core/client";
import { commonLimits, optionalTokenSecurity } from "@attestry/platform/internal/http";
import { toIsoTime, version } from "@attestry/platform/internal/system";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Gap } from "../../log/freshness.ts";
import type { Notary } from "../notary.ts";
import { earliestBackupTime } from "../restricted-mode/pending-restores.ts";
import { toLedgerJson } from "./anchor-routes.ts";
import { notaryLimits } from "./notary-limits.ts";
import type { NotaryRouteContext } from "./notary-route-context.ts";
import { statusSchema } from "./status-schemas.ts";

export interface StatusRouteContext extends NotaryRouteContext {
  /** The alarms that the sender of this request may see. */
  alarmsFor(
    request: FastifyRequest,
  ): Pick<NotaryStatus, "repairNeeded" | "alarms" | `${"guard" | "backup" | "check" | "notice"}Alarm`>;
}

export async function statusRoutes(app: FastifyInstance, context: StatusRouteContext): Promise<void> {
  const { notary, isStopping, alarmsFor } = context;
  app.get("/v1/status", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "The log's name, keys, size and health",
      security: optionalTokenSecurity,
      response: { 200: statusSchema },
    },
    async handler(request, reply) {
      reply.header("cache-control", "no-store");
      return { ...describeStatus(notary), ...alarmsFor(request) };
    },
  });

  const config = {
    limit: notaryLimits.health,
    skipsRateLimit: true,
    skipsCatchUp: true,
    whileClosed: "served",
  } as const;
  app.get(
    "/healthz",
    {
      config: { ...config, isServedWhileStarting: true },
      schema: { produces: ["text/plain"], summary: "Liveness: whether the process responds" },
    },
    async (_request, reply) => {
      reply.type("text/plain; charset=utf-8").header("cache-control", "no-store");
      return "ok\n";
    },
  );

  app.get(
    "/readyz",
    {
      config,
      schema: {
        produces: ["text/plain"],
        summary: "Readiness: whether the notary accepts registrations",
      },
    },
    async (_request, reply) => {
      if (isStopping()) throw new AttestryError("UNAVAILABLE_STOPPING");
      await notary.awaitAsked();
      await notary.checkReady().catch((error) => {
        throw isAttestryError(error) && error.code !== "FATAL_CLOCK" ? withStatus503(error) : error;
      });
      reply.type("text/plain; charset=utf-8").header("cache-control", "no-store");
      return "ready\n";
    },
  );

  app.get(
    "/metrics",
    { config, schema: { produces: ["text/plain"], summary: "Prometheus metrics" } },
    async (_request, reply) => {
      reply.type(notary.metrics.registry.contentType).header("cache-control", "no-store");
      return notary.metrics.registry.metrics();
    },
  );
}

/** The part of the status that everybody may see. */
export function describeStatus(notary: Notary): StatusAnswer {
  const { head, queued, witnesses, formerWitnessKeys, anchoring } = notary.status;
  const { running, leader } = notary.peers?.status() ?? {};
  const closed = notary.restrictedMode.current()?.reason;
  const takeover = notary.isolation.getCode();
  const lostEntries = findLostEntries(notary);
  const backupTime = earliestBackupTime(notary.restrictedMode.restores);
  return {
    origin: notary.origin,
    version,
    verifierKeys: [...notary.verifierKeys],
    receiptKey: notary.receiptKeyUri,
    ...(notary.keyChanges.length > 0 && { keyChanges: notary.keyChanges.map(({ bytes }) => encodeBase64(bytes)) }),
    operator: encodeBase64(notary.operator),
    ...(notary.timeZone !== undefined && { timeZone: notary.timeZone }),
    ...(notary.behind !== undefined && { behind: notary.behind }),
    ...(closed !== undefined && { closed }),
    ...(takeover !== undefined && { takeover }),
    ...(backupTime !== undefined && { backupTime }),
    ...(lostEntries !== undefined && { lostEntries }),
    ...(notary.gaps.length > 0 && { gaps: notary.gaps.map(toGapJson) }),
    treeSize: head.size,
    rootHash: encodeHex(head.rootHash),
    checkpointTime: toIsoTime(head.time),
    witnesses: witnesses.map(
      ({ name, organization, url, verifierKeys, lastSize, lastTime, healthy, code, isOptional }) => ({
        name,
        ...(organization !== undefined && { organization }),
        url,
        verifierKeys,
        lastSize,
        healthy,
        ...(isOptional && { isOptional }),
        ...(code === undefined ? {} : { code }),
        ...(lastTime === undefined ? {} : { lastTime: toIsoTime(lastTime) }),
      }),
    ),
    ...(formerWitnessKeys.length > 0 && { formerWitnessKeys: [...formerWitnessKeys] }),
    queue: { entries: queued.entries, bytes: queued.bytes },
    anchoring: {
      ...(anchoring.problem === undefined ? {} : { problem: anchoring.problem }),
      places: anchoring.places.map(toLedgerJson),
    },
    ...(running !== undefined && { notaries: running }),
    ...(leader !== undefined && { leader }),
  };
}

/** What an open office still has to do about entries that a restore lost. */
export function findLostEntries(
  notary: Pick<Notary, "restrictedMode" | "missingHead" | "gaps">,
): NotaryStatus["lostEntries"] {
  if (notary.restrictedMode.current() !== undefined) return undefined;
  if (notary.missingHead !== undefined) return "seen";
  return notary.gaps.some(({ isRepeated }) => !isRepeated) ? "unrepeated" : undefined;
}

export function toGapJson({ index, time, predecessor, lastKnownSize, isRepeated }: Gap): LogGap {
  return {
    index,
    time: toIsoTime(time),
    ...(predecessor !== undefined && { predecessor }),
    ...(lastKnownSize > index && { missingEntries: lastKnownSize - index }),
    isRepeated,
  };
}

/** Gives the error the status 503, which tells a load balancer that this server cannot serve now. */
function withStatus503({ code, message, data, cause }: AttestryError): AttestryError {
  return new AttestryError(code, message, { cause, data: { ...data, answer: 503 } });
}
