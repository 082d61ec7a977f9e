/** The certificate that a running notary serves, and what became of its last renewal. */
import { X509Certificate } from "node:crypto";
import { AttestryError } from "@attestry/core";
import type { SecurityLog } from "@attestry/platform/internal/http";
import { findNameProblem, replaceTls, type Tls, toTlsOptions } from "@attestry/platform/internal/tls";
import type { FastifyInstance } from "fastify";
import type { ServerOptions } from "./server-options.ts";

export interface ServedTls {
  getTls(): Tls | undefined;
  /** Why the last renewal was refused; undefined if it was not. */
  getRenewalProblem(): string | undefined;
  /** @throws as `replaceTls`; USAGE if the certificate in use names the public address, and the new one does not */
  replace(app: FastifyInstance, next: Tls): void;
  noteRefusal(problem: string): void;
}

export function createServedTls(options: ServerOptions, securityLog: SecurityLog): ServedTls {
  // Behind a proxy, clients never meet the notary's own certificate.
  const servedUrl = options.trustProxy ? undefined : options.publicUrl;
  const nameProblemOf = ({ cert }: Tls): string | undefined =>
    servedUrl === undefined ? undefined : findNameProblem(new X509Certificate(cert), servedUrl);
  let { tls } = options;
  let renewalProblem: string | undefined;

  function noteRefusal(problem: string): void {
    if (problem !== renewalProblem) securityLog.write({ event: "tls-refused", why: problem });
    renewalProblem = problem;
  }

  function checkKeepsName(next: Tls): void {
    if (tls === undefined || nameProblemOf(tls) !== undefined) return;
    toTlsOptions(next); // says clearly if this is no certificate at all
    const problem = nameProblemOf(next);
    if (problem !== undefined) throw new AttestryError("USAGE", problem);
  }

  return {
    getTls: () => tls,
    getRenewalProblem: () => renewalProblem,
    noteRefusal,
    replace(app, next) {
      try {
        checkKeepsName(next);
        replaceTls(app, next);
      } catch (error) {
        noteRefusal((error as Error).message);
        throw error;
      }
      tls = next;
      renewalProblem = undefined;
      securityLog.write({ event: "tls-replaced" });
    },
  };
}
