/** Seals certificates as they are issued, so that each verifies like any other document of this notary. */
import { randomBytes } from "node:crypto";
import { isAttestryError, type StatementClaims, sealPdf, sha256 } from "@attestry/core";
import type { EndReason } from "@attestry/core/client/judge";
import { certificateSubject, encodeOpening, standingSubjects, withOpening } from "@attestry/core/internal/proofs";
import { closedSubject } from "@attestry/core/register";
import { createRateLimiter, type RateLimit } from "@attestry/platform/internal/http";
import type { EntryStatus } from "../log/entry-status.ts";
import type { Notary } from "./notary.ts";

/** Signs with the notary's own key, and registers. */
export interface CertificateIssuer {
  register(
    file: Uint8Array,
    claims: { contentType: string; subject: string; hidden: Uint8Array },
  ): Promise<{ readonly index: number }>;
}

/** The ending that the certificate of an entry with each status prints. */
export const endingByStatus: Readonly<Partial<Record<EntryStatus, EndReason>>> = {
  revoked: "revoked",
  issuer_revoked: "revoked",
  superseded: "replaced",
};

/** Signs the ending that a certificate prints, so that the certificate does not pass an offline check. */
export function endingClaims(pdf: Uint8Array, ending: EndReason | undefined): Pick<StatementClaims, "also"> {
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
      // Only the certificate's own proof names the entry. The log would otherwise show which file staff are working on.
      const hiddenClaims = { subject: certificateSubject(entryIndex), ...endingClaims(signed, ending) };
      const opening = encodeOpening(new Uint8Array(randomBytes(16)), hiddenClaims);

      const claims = { contentType: "application/pdf", subject: closedSubject, hidden: sha256(opening) };
      const { index } = await issuer.register(signed, claims);
      return sealPdf(signed, withOpening(await notary.proofFile(index), opening));
    } catch (error) {
      if (isAttestryError(error) && /^(POLICY|PUSHBACK|UNAVAILABLE|FATAL_CLOCK)/.test(error.code)) return pdf;
      throw error;
    }
  };
}
