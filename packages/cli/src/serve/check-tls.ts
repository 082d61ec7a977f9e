/** For `attestry up --check`: whether clients could use a certificate. A notary starts even if they could not. */
import { X509Certificate } from "node:crypto";
import { AttestryError } from "@attestry/core";
import { checkTlsDates, findNameProblem, toTlsOptions } from "@attestry/server/internal/set-up";
import type { TlsCredentials } from "./read-tls.ts";

/** @throws USAGE, MALFORMED_CERTIFICATE */
export function checkTls(tls: TlsCredentials, publicUrl: string | undefined): void {
  toTlsOptions(tls);
  checkTlsDates(tls);
  const problem = publicUrl === undefined ? undefined : findNameProblem(new X509Certificate(tls.cert), publicUrl);
  if (problem !== undefined) throw new AttestryError("USAGE", problem);
}
