/** Seals certificates as they are issued, so that each verifies like any other document of this notary. */
import { isAttestryError, sealPdf } from "@attestry/core";
import { certificateSubject } from "@attestry/core/internal/proofs";
import { createRateLimiter, type RateLimit } from "@attestry/platform/internal/http";
import type { Notary } from "./notary.ts";

/** Signs with the notary's own key, and registers. */
export interface CertificateIssuer {
  register(file: Uint8Array, claims: { contentType: string; subject: string }): Promise<{ readonly index: number }>;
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
): (pdf: Uint8Array, entry: number) => Promise<Uint8Array> {
  const limiter = createRateLimiter(limit);
  return async (pdf, entryIndex) => {
    try {
      limiter.consume("everybody", 1);
      const claims = { contentType: "application/pdf", subject: certificateSubject(entryIndex) };
      const signed = await notary.signPdf(pdf);
      return sealPdf(signed, await notary.proofFile((await issuer.register(signed, claims)).index));
    } catch (error) {
      if (isAttestryError(error) && /^(POLICY|PUSHBACK|UNAVAILABLE|FATAL_CLOCK)/.test(error.code)) return pdf;
      throw error;
    }
  };
}
