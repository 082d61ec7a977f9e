/** Findings on what expires. All times are seconds of Unix time. */
import { X509Certificate } from "node:crypto";
import { parsePemCertificates } from "@attestry/core";
import { secondsPerDay } from "@attestry/core/internal/units";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { ExpiringThing } from "./codes/expiry-codes.ts";
import type { CheckResult } from "./finding.ts";

/** A month leaves time to buy a certificate, or to ask another department for a secret. */
export const warningSeconds: number = 30 * secondsPerDay;

export function checkExpiry(
  thing: ExpiringThing,
  expiresAt: number,
  now: number,
  leadSeconds: number = warningSeconds,
): CheckResult {
  const deadline = toIsoTime(expiresAt);
  if (expiresAt <= now) return { code: `${thing}-expired`, deadline };
  return { code: expiresAt - now < leadSeconds ? `${thing}-expiring` : `${thing}-valid`, deadline };
}

/** Programs renew a certificate when a third of its life is left, so an earlier warning would be a false one. */
export function checkTlsExpiry(certificate: X509Certificate, now: number): CheckResult {
  const expiresAt = certificate.validToDate.getTime() / 1000;
  const lifeSeconds = expiresAt - certificate.validFromDate.getTime() / 1000;
  return checkExpiry("tls", expiresAt, now, Math.min(warningSeconds, lifeSeconds / 5));
}

export const expiryOf = (der: Uint8Array): number => new X509Certificate(der).validToDate.getTime() / 1000;

/** @throws MALFORMED_CERTIFICATE */
export const earliestExpiryOf = (pem: string): number => Math.min(...parsePemCertificates(pem).map(expiryOf));

/**
 * For what may be left to expire on purpose: it never fails, and leaves the list a week after its end.
 * @param leadSeconds how long before its end it is listed
 */
export function checkLapse(
  thing: "token" | "issuer",
  { about, expiresAt }: { readonly about: string; readonly expiresAt: number },
  now: number,
  leadSeconds: number,
): CheckResult[] {
  if (expiresAt - now >= leadSeconds || now - expiresAt > 7 * secondsPerDay) return [];
  return [{ code: expiresAt > now ? `${thing}-expiring` : `${thing}-lapsed`, about, deadline: toIsoTime(expiresAt) }];
}

/** @param time RFC 3339 */
export const secondsOf = (time: string): number => Date.parse(time) / 1000;
