/** States a route's size and rate limits for its OpenAPI description, from the values that the server enforces. */

import { notaryLimits } from "@attestry/notary/internal/routes";
import {
  commonLimits,
  formatByteRate,
  formatRate,
  formatSize,
  type RateLimit,
  type RouteLimit,
} from "@attestry/platform/internal/http";
import { defaultBodyLimit } from "@attestry/platform/internal/http-server";
import type { RouteOptions } from "fastify";
import { isMetered } from "./enforce-route-limits.ts";

/** Undefined on a notary that only its own machine can reach. */
export type RateLimits = { readonly register: RateLimit; readonly read: RateLimit } | undefined;

export interface LimitDescriptionDeps {
  readonly rateLimits: RateLimits;
  /** Whether several routes declare this limit. */
  readonly isShared: (limit: RouteLimit) => boolean;
}

/**
 * One paragraph for each limit. A notary that only its own machine can reach also states the rates that it leaves off,
 * since programs are developed against such a notary.
 */
export function describeLimits(route: RouteOptions, deps: LimitDescriptionDeps): string[] {
  const { schema = {}, bodyLimit = defaultBodyLimit } = route;
  const hasBody = schema.body !== undefined || schema.consumes !== undefined;
  const size = bodyLimit === Number.MAX_SAFE_INTEGER ? "none" : formatSize(bodyLimit);
  const rates = describeRates(route, hasBody, deps);
  return [
    ...(hasBody ? [`Size limit: ${size}.`] : []),
    ...(rates.length > 0 ? rates : ["Rate limit: none."]),
    ...(schema.manual?.limits ?? []),
  ];
}

const notEnforcedNote = " Not enforced here, since only its own machine can reach this notary.";

function describeRates({ url, config = {} }: RouteOptions, hasBody: boolean, deps: LimitDescriptionDeps): string[] {
  const { rateLimits, isShared } = deps;
  const isNetworked = rateLimits !== undefined;
  const { register = notaryLimits.batch.requestRate, read = commonLimits.general.requestRate } = rateLimits ?? {};
  const routeLimit = config.limit;
  const rates: string[] = [];
  if (routeLimit !== undefined && routeLimit !== commonLimits.general)
    rates.push(
      describeRouteRate(routeLimit, { url, hasBody, isShared: isShared(routeLimit) }) +
        (isMetered(routeLimit, isNetworked) ? "" : notEnforcedNote),
    );
  if (config.countsStatements === true)
    rates.push(
      `Rate limit for all statements: ${formatRate(register, "statement")}.${isNetworked ? "" : notEnforcedNote}`,
    );
  if (config.skipsRateLimit !== true)
    rates.push(`General rate limit: ${formatRate(read, "request")}.${isNetworked ? "" : notEnforcedNote}`);
  return rates;
}

function describeRouteRate(
  { description, requestRate, byteRate, appliesTo }: RouteLimit,
  { url, hasBody, isShared }: { readonly url: string; readonly hasBody: boolean; readonly isShared: boolean },
): string {
  const sentences = [`Rate limit: ${formatRate(requestRate, "request")}.`];
  if (byteRate !== undefined && hasBody) sentences.push(`Bodies: ${formatByteRate(byteRate)}.`);
  if (isShared) sentences.push(`These count together: ${description}.`);
  if (appliesTo === "strangers") sentences.push("Signed-in staff and programs with a token are exempt from this rate.");
  // A pass is valid for one register, so it counts only where the address names one.
  if (appliesTo === "strangers" && url.includes("/:register/"))
    sentences.push("An official or a holder who shows a pass is counted by key instead of by address.");
  return sentences.join(" ");
}
