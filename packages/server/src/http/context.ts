/** The context of every group of routes. Each feature adds its own parts. */
import type { Intake } from "./body.ts";
import type { RateLimiter } from "./rate-limit.ts";

export interface Limits {
  /** Bytes of one batch of statements. */
  readonly batchBytes: number;
  /** Statements in one batch. */
  readonly batchStatements: number;
}

export interface HttpContext {
  readonly intake: Intake;
  readonly limits: Limits;
  /** The rate limit on statements; undefined if there is none. */
  readonly registering: RateLimiter | undefined;
  readonly isStopping: () => boolean;
  /**
   * The notary's public address: an origin such as `https://notary.example.gov`. Undefined: the one that the client
   * used.
   */
  readonly publicUrl: string | undefined;
}

declare module "fastify" {
  interface FastifyContextConfig {
    /** Requests to this route do not count towards the read limit. */
    unlimited?: boolean;
    /** The body may take any time, as long as data keeps arriving. */
    longBody?: boolean;
  }
}
