/** Writes requests' sign-ins and refusals to the security log. */

import { isAttestryError } from "@attestry/core";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { LRUCache } from "lru-cache";
import type { SecurityEvent, SecurityLog } from "./security-log.ts";

declare module "fastify" {
  interface FastifyInstance {
    securityLog?: SecurityLog;
  }
}

/**
 * Tokens and certificates have no sign-in, so their use is logged instead: once per name and IP address in this
 * interval.
 */
const logIntervalMs = 3_600_000;
const maxTrackedUses = 10_000;

/** Register it after the access hook and before the routes. */
export function addSecurityHook(app: FastifyInstance, log: SecurityLog): void {
  const lastLoggedAt = new LRUCache<string, number>({ max: maxTrackedUses });
  app.decorate("securityLog", log);
  app.addHook("onRequest", (request, _reply, done) => {
    const { principal } = request;
    if (principal === undefined || !["token", "certificate", "local"].includes(principal.kind)) return done();
    const useKey = `${request.ip} ${principal.name}`;
    if (performance.now() - (lastLoggedAt.get(useKey) ?? -logIntervalMs) >= logIntervalMs) {
      lastLoggedAt.set(useKey, performance.now());
      logSecurityEvent(request, { event: "authenticated", kind: principal.kind, roles: [...principal.roles] });
    }
    done();
  });
  app.addHook("onError", (request, _reply, error, done) => {
    logRefusals(request, [error]);
    done();
  });
}

export function logSecurityEvent(request: FastifyRequest, { event, ...details }: SecurityEvent): void {
  if (request.routeOptions.config.isUnlogged === true) return;
  request.server.securityLog?.write({ event, who: request.principal?.name, ip: request.ip, ...details });
}

/** Writes the errors that are about identity, permission, rate or a signature: one line for each code. */
export function logRefusals(request: FastifyRequest, errors: readonly unknown[]): void {
  const refusals = errors
    .filter((error) => isAttestryError(error))
    .filter(({ code, facts }) => [401, 403, 429].includes(facts.status) || code.startsWith("VERIFY_"));
  for (const [code, group] of Map.groupBy(refusals, ({ code }) => code)) {
    const { method, routeOptions } = request;
    const reason = group[0]?.data["why"]?.toString().slice(0, 300);
    logSecurityEvent(request, {
      event: "refused",
      method,
      route: routeOptions.url,
      code,
      why: reason,
      count: group.length,
    });
  }
}
