/**
 * The key with which the portal encrypts what a signed-in person has typed and not yet sent. It is derived from a
 * secret of the notary, from who the person is, and from a cookie of the browser. So every notary of the log gives the
 * same key, also in the person's next session, and nobody else gets it. Signing out deletes the cookie, and so the key.
 */
import { encodeHex } from "@attestry/core";
import type { FastifyReply, FastifyRequest } from "fastify";
import { createCookieJar, type PublicAddress } from "./browser-requests.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";
import { ownerKeyOf, type PrincipalRef } from "./principal.ts";
import { deriveSecret } from "./secrets.ts";

export interface DraftKeys {
  /** 32 bytes in base64url. Sets the cookie, if the browser has none. */
  provide(request: FastifyRequest, reply: FastifyReply, principal: PrincipalRef, sessionId: string): string;
  destroy(request: FastifyRequest, reply: FastifyReply): void;
}

export function createDraftKeys(issuer: Pick<NotaryIssuer, "deriveSecret">, address: PublicAddress): DraftKeys {
  const cookie = createCookieJar("attestry-drafts", address);
  return {
    provide(request, reply, principal, sessionId) {
      const earlierSecret = cookie.read(request);
      // The browser's secret is derived and not random, so that two tabs which ask at the same moment get the same key.
      const browserSecret = earlierSecret ?? deriveSecret(sessionId, "drafts");
      if (earlierSecret === undefined) cookie.set(request, reply, browserSecret);
      return deriveSecret(encodeHex(issuer.deriveSecret("drafts")), `${browserSecret} ${ownerKeyOf(principal)}`);
    },
    destroy: cookie.clear,
  };
}
