/** For `attestry up --check`: whether clients could use a certificate. A notary starts even if they could not. */
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { AttestryError } from "@attestry/core";
import { checkTlsDates, toTlsOptions } from "@attestry/server/internal/set-up";
import type { TlsCredentials } from "./read-tls.ts";

/** @throws USAGE, MALFORMED_CERTIFICATE */
export function checkTls(tls: TlsCredentials, publicUrl: string | undefined): void {
  toTlsOptions(tls);
  checkTlsDates(tls);
  if (publicUrl === undefined) return;
  const host = new URL(publicUrl).hostname.replace(/^\[|\]$/g, "");
  const certificate = new X509Certificate(tls.cert);
  if ((isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host)) !== undefined) return;
  const names = certificate.subjectAltName ?? certificate.subject;
  throw new AttestryError("USAGE", `The TLS certificate is for ${names}, not for ${host}.`);
}
