/** The limits of size and rate that a route declares. `/docs` states them; see also docs/reference/limits.md. */
import type { RateLimit } from "./rate-limit.ts";
import type { TrafficLimits } from "./traffic-limiter.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /**
     * The route's limits of size and rate. Routes that name the same value count together. A route without a permission
     * must have a limit, or the notary does not start.
     */
    limit?: RouteLimit;
  }
}

export interface RouteLimit extends TrafficLimits {
  /** Names the group of routes that count together, in their descriptions and in the manual. */
  readonly description: string;
  /** The largest request body, in bytes; 0 for routes that read none. */
  readonly maxBodyBytes: number;
  readonly requestRate: RateLimit;
  /**
   * `always`: the limit also applies on a notary that only its own machine can reach. `strangers`: it applies only to
   * clients who are not signed in.
   */
  readonly appliesTo?: "always" | "strangers";
}

export type LimitTable<Group extends string> = Readonly<Record<Group, RouteLimit>>;

export const KiB: number = 1024;
export const MiB: number = 1024 * KiB;
export const rate = (perSecond: number, burst: number): RateLimit => ({ perSecond, burst });

/** The limits that belong to no one feature. */
export const commonLimits: LimitTable<"general" | "small"> = {
  // Every route counts toward this rate, unless it sets `skipsRateLimit`. A route that names it has no further limit.
  general: {
    description: "the general rate",
    maxBodyBytes: 0,
    requestRate: rate(100, 1000),
  },
  small: {
    description: "enrolling a device, signing out, and addresses that do not exist",
    maxBodyBytes: 64 * KiB,
    requestRate: rate(100, 1000),
    byteRate: rate(256 * KiB, 4 * MiB),
    maxInFlightBytes: 16 * MiB,
  },
};
