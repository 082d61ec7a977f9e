/** Requests to another office. Its address keeps the guard of untrusted ones, but may be reached through the proxy. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { readBodyUpTo } from "@attestry/core/internal/body";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import type { WitnessFetch } from "@attestry/notary/internal/witness";
import { createUntrustedFetch, type PrivateNetworks } from "@attestry/platform/internal/http";
import { getProxyRouter } from "@attestry/platform/internal/process-proxy";

/** A checkpoint with 16 post-quantum signatures is the largest answer. */
const maxResponseBytes = 128 * 1024;

/**
 * The result throws as `createUntrustedFetch`'s.
 * @param partner a former one may be gone, so the check of the proxy does not learn of its failures
 */
export function createPartnerFetch(allowedNetworks: PrivateNetworks, partner: "current" | "former"): WitnessFetch {
  const fetchDirectly = createUntrustedFetch(allowedNetworks, maxResponseBytes);
  return async (address, init) => {
    const url = new URL(address);
    // Plain HTTP and private addresses get no proxy, so the guard decides about them.
    const router = url.protocol === "https:" ? getProxyRouter() : undefined;
    const proxy = await router?.findProxy(url);
    const observe = (request: Promise<Response>): Promise<Response> =>
      router !== undefined && partner === "current" ? router.observe(url, proxy, request) : request;
    if (router === undefined || proxy === undefined) return observe(fetchDirectly(address, init));
    const createError = (problem: string, cause?: unknown): AttestryError =>
      new AttestryError("UNAVAILABLE_SERVER", `${url.host} ${problem}`, { cause });
    try {
      const response = await observe(router.fetchThrough(proxy, url, { ...init, redirect: "manual" }));
      if (response.body === null) return response;
      const bytes = await readBodyUpTo(response, maxResponseBytes, () => createError("sends too long an answer."));
      return new Response(bytes as BodyInit, response);
    } catch (cause) {
      throw isAttestryError(cause) ? cause : createError(describeConnectionFailure(cause, "does not answer."), cause);
    }
  };
}
