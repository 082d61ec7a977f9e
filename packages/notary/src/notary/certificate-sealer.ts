/** Seals certificates as they are issued, so that each verifies like any other document of this notary. */
import { isAttestryError, type StatementClaims, sealPdf, sha256 } from "@attestry/core";
import type { EndReason } from "@attestry/core/client/judge";
import { certificateSubject, standingSubjects } from "@attestry/core/internal/proofs";
import { createRateLimiter, type RateLimit } from "@attestry/platform/internal/http";
import type { EntryStatus } from "../log/entry-status.ts";
import type { Notary } from "./notary.ts";

type EndingClaims = Pick<StatementClaims, "also">;

/** Signs with the notary's own key, and registers. */
export interface CertificateIssuer {
  register(
    file: Uint8Array,
    claims: { contentType: string; subject: string } & EndingClaims,
  ): Promise<{ readonly index: number }>;
}

/** The ending that the certificate of an entry with each status prints. */
export const endingByStatus: Readonly<Partial<Record<EntryStatus, EndReason>>> = {
  revoked: "revoked",
  issuer_revoked: "revoked",
  superseded: "replaced",
};

/** Signs the ending that a certificate prints, so that the certificate does not pass an offline check. */
export function endingClaims(pdf: Uint8Array, ending: EndReason | undefined): EndingClaims {
  return ending === undefined ? {} : { also: standingSubjects({ force: ending }, sha256(pdf)) };
}

/** Each seal adds a permanent entry to the log, so seals are limited to 600 an hour, for all accounts together. */
const sealRateLimit: RateLimit = { perSecond: 1 / 6, burst: 600 };

/**
 * Returns a function that signs, registers and seals a certificate. If the notary cannot sign or register now, or has
 * reached its rate limit, the function returns the certificate without a seal.
 */
export function createCertificateSealer(
  notary: Pick<Notary, "proofFile" | "signPdf">,
  issuer: CertificateIssuer,
  limit: RateLimit = sealRateLimit,
): (pdf: Uint8Array, entry: number, ending?: EndReason) => Promise<Uint8Array> {
  const limiter = createRateLimiter(limit);
  return async (pdf, entryIndex, ending) => {
    try {
      limiter.consume("everybody", 1);
      const signed = await notary.signPdf(pdf);
      const subject = certificateSubject(entryIndex);
      const claims = { contentType: "application/pdf", subject, ...endingClaims(signed, ending) };
      return sealPdf(signed, await notary.proofFile((await issuer.register(signed, claims)).index));
    } catch (error) {
      if (isAttestryError(error) && /^(POLICY|PUSHBACK|UNAVAILABLE|FATAL_CLOCK)/.test(error.code)) return pdf;
      throw error;
    }
  };
}
