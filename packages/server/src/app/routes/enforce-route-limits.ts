/** Enforces the limit that each route declares. */
import type { Readable } from "node:stream";
import {
  commonLimits,
  createTrafficLimiter,
  type RouteLimit,
  type TrafficLimiter,
} from "@attestry/platform/internal/http";
import type { Registers } from "@attestry/registers/internal/registers";
import { findKnownSender } from "@attestry/registers/internal/routes";
import type { FastifyInstance } from "fastify";

/** @param isNetworked as for `addRouteLimits` */
export const isMetered = (limit: RouteLimit, isNetworked: boolean): boolean =>
  isNetworked || limit.appliesTo === "always";

/**
 * Call it after the access hook and before the routes are added. Adding a route then throws if anybody could call the
 * route without any limit. `createHttp` enforces the general rate.
 * @param isNetworked Whether anybody but this machine's user can reach the notary
 */
export function addRouteLimits(app: FastifyInstance, isNetworked: boolean, registers?: Registers): void {
  const meters = new Map<RouteLimit | undefined, TrafficLimiter>();
  function addMeter(limit: RouteLimit): void {
    if (limit === commonLimits.general || meters.has(limit) || !isMetered(limit, isNetworked)) return;
    meters.set(limit, createTrafficLimiter(limit));
  }
  addMeter(commonLimits.small);
  app.addHook("onRoute", (route) => {
    const { permission, limit, skipsRateLimit } = route.config ?? {};
    const isUnlimited = limit === undefined || (limit === commonLimits.general && skipsRateLimit === true);
    if (permission === undefined && isUnlimited)
      throw new Error(`${route.method} ${route.url} needs a permission or a limit in its config.`);
    if (limit === undefined) return;
    if (limit.maxBodyBytes > 0) route.bodyLimit ??= limit.maxBodyBytes; // the route's own `bodyLimit` takes precedence
    addMeter(limit);
  });
  app.addHook("preParsing", (request, reply, body, done) => {
    const { url, config } = request.routeOptions;
    const limit = url === undefined ? commonLimits.small : config.limit;
    const meter = limit?.appliesTo === "strangers" && request.principal !== undefined ? undefined : meters.get(limit);
    const hasPass = limit?.appliesTo === "strangers" && request.headers["x-attestry-pass"] !== undefined;
    if (meter === undefined || !hasPass || registers === undefined)
      return done(null, meter?.(request, reply, body as Readable) ?? body);
    // An official or holder is metered by key, so a stranger at the same IP address cannot use up their rate limit.
    findKnownSender(registers, request)
      .then((party) => meter(request, reply, body as Readable, party))
      .then((meteredBody) => done(null, meteredBody), done);
  });
}
