/**
 * Slows repeated failures to sign in (NIST SP 800-53 AC-7). Only the refusal waits. A correct sign-in never does, so
 * nobody can lock out a colleague, not even one who shares their address.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { isAttestryError } from "@attestry/core";
import { logSecurityEvent, networkOf } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { LRUCache } from "lru-cache";

declare module "fastify" {
  interface FastifyContextConfig {
    /** The route takes a passkey, a link or a provider's answer to sign somebody in. Its repeated refusals are slowed. */
    isSignIn?: boolean;
  }
}

const firstSlowedFailure = 5;
/** An address starts anew after this time without a failure. */
const quietSeconds = 15 * 60;
/** The longest wait is shorter than the time that a stopping server gives its requests. */
const maxDelayFactor = 8;
const maxAddresses = 10_000;

export interface SlowingDeps {
  /** The first wait, which doubles with each further failure. */
  readonly firstDelayMs: number;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

/** Returns a function that notes a failure, and says how many that address has had in a row. */
function createFailureCounter(now: () => number): (address: string) => number {
  const failures = new LRUCache<string, { readonly count: number; readonly lastAt: number }>({ max: maxAddresses });
  return (address) => {
    const previous = failures.get(address);
    const count = previous !== undefined && now() - previous.lastAt < quietSeconds ? previous.count + 1 : 1;
    failures.set(address, { count, lastAt: now() });
    return count;
  };
}

export function delayMsAfter(failureCount: number, firstDelayMs: number): number {
  if (failureCount < firstSlowedFailure) return 0;
  return firstDelayMs * Math.min(2 ** (failureCount - firstSlowedFailure), maxDelayFactor);
}

/** Register it after the security hook, so that a refusal is logged before it waits. */
export function slowFailedSignIns(app: FastifyInstance, { firstDelayMs, now }: SlowingDeps): void {
  const countFailure = createFailureCounter(now);
  app.addHook("onError", async (request, _reply, error) => {
    if (request.routeOptions.config.isSignIn !== true || !isAttestryError(error)) return;
    if (error.code !== "POLICY_SIGN_IN" && error.code !== "POLICY_FORBIDDEN") return;
    const count = countFailure(networkOf(request.ip));
    if (count === firstSlowedFailure) logSecurityEvent(request, { event: "sign-in-slowed", count });
    const delayMs = delayMsAfter(count, firstDelayMs);
    if (delayMs > 0) await sleep(delayMs);
  });
}
