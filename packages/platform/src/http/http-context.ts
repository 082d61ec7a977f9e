/** The context of every group of routes. Each feature adds its own members. */

import type { RateLimiter } from "./rate-limit.ts";
import type { BodyMemoryBudget } from "./raw-body.ts";

export interface BatchLimits {
  /** The maximum size of a batch of statements, in bytes. */
  readonly maxBatchBytes: number;
  /** The maximum number of statements in a batch. */
  readonly maxBatchStatements: number;
}

export interface HttpContext {
  readonly memoryBudget: BodyMemoryBudget;
  readonly limits: BatchLimits;
  /** The rate limit on statements; undefined if there is none. */
  readonly statementLimiter: RateLimiter | undefined;
  readonly isStopping: () => boolean;
  /**
   * The notary's public address: an origin such as `https://notary.example.gov`. If undefined, the address that the
   * client used applies.
   */
  readonly publicUrl?: string | undefined;
}

declare module "fastify" {
  interface FastifyContextConfig {
    /** Requests to this route do not count towards the general rate limit. */
    skipsRateLimit?: boolean;
    /** The temporary server of a long start serves the route. It has only the log, and none of the features. */
    isServedWhileStarting?: boolean;
    /** The handler charges its statements to `statementLimiter`. The route's description then states that limit. */
    countsStatements?: boolean;
    /** The body may take any time, as long as data keeps arriving. */
    allowsSlowBody?: boolean;
    /** The handler calls `yieldToRequests`, so long work does not wait for a request to this route. */
    isLongWork?: boolean;
    /** The agency must not learn of a request to this route: no log has a line about it, and no metric counts it. */
    isUnlogged?: boolean;
  }
}
