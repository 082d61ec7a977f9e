/** The TLS settings of the notary and the witness: checked before use, and replaceable while the server runs. */
import { createPrivateKey, X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { createSecureContext, Server, type TlsOptions } from "node:tls";
import { AttestryError, parsePemCertificates } from "@attestry/core";
import type { FastifyInstance } from "fastify";

/** A certificate chain and its key in PEM; or a PKCS #12 file, with its own certificate in PEM as `cert`. */
export type Tls = TlsCertificates & ({ readonly key: string } | { readonly pfx: Buffer; readonly passphrase: string });

interface TlsCertificates {
  readonly cert: string;
  /**
   * The authorities that issue client certificates. Clients are asked for a certificate, but are also served without
   * one.
   */
  readonly clientCa?: string;
}

/** @throws USAGE when the certificate and key cannot be used, MALFORMED_CERTIFICATE for the clients' authorities */
export function toTlsOptions(tls: Tls): TlsOptions {
  if ("pfx" in tls) return { pfx: tls.pfx, passphrase: tls.passphrase, minVersion: "TLSv1.2" };
  const { cert, key, clientCa } = tls;
  try {
    createSecureContext({ cert, key });
    // OpenSSL accepts an empty file, and a key of another algorithm than the certificate's.
    if (!new X509Certificate(cert).checkPrivateKey(createPrivateKey(key))) throw new Error("another key");
  } catch (cause) {
    const message = "The TLS certificate and key cannot be used: both must be PEM, and belong together.";
    throw new AttestryError("USAGE", message, { cause });
  }
  if (clientCa === undefined) return { cert, key, minVersion: "TLSv1.2" };
  // Throws if this is not a certificate. OpenSSL would ignore it silently, and then accept no client certificate.
  parsePemCertificates(clientCa);
  return { cert, key, minVersion: "TLSv1.2", ca: clientCa, requestCert: true, rejectUnauthorized: false };
}

/**
 * Uses these settings for new connections; open ones continue.
 * @throws as `toTlsOptions`; USAGE when the certificate is not valid now, or the server has no TLS. Nothing changes then.
 */
export function replaceTls(app: FastifyInstance, tls: Tls): void {
  if (!(app.server instanceof Server)) throw new AttestryError("USAGE", "The server was started without TLS.");
  const options = toTlsOptions(tls);
  checkTlsDates(tls);
  for (const server of [app.server, ...findAdditionalServers(app)]) server.setSecureContext(options);
}

/** @throws USAGE when the certificate is not valid now */
export function checkTlsDates(tls: Tls): void {
  const { validFromDate: from, validToDate: to } = new X509Certificate(tls.cert);
  if (Date.now() < from.getTime() || Date.now() > to.getTime())
    throw new AttestryError(
      "USAGE",
      `The TLS certificate is valid only from ${from.toISOString()} to ${to.toISOString()}.`,
    );
}

/** Why browsers would refuse this certificate at that address; undefined if it names the address's host (RFC 9525). */
export function findNameProblem(certificate: X509Certificate, url: string): string | undefined {
  const host = new URL(url).hostname.replace(/^\[|\]$/g, "");
  if ((isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host)) !== undefined) return undefined;
  return `The TLS certificate is for ${certificate.subjectAltName ?? certificate.subject}, not for ${host}.`;
}

/** For "localhost" Fastify runs a server on each address, and has no public API for reaching the additional ones. */
function findAdditionalServers(app: FastifyInstance): Server[] {
  const bindingsSymbol = Object.getOwnPropertySymbols(app).find(
    ({ description }) => description === "fastify.serverBindings",
  );
  return bindingsSymbol === undefined ? [] : Reflect.get(app, bindingsSymbol);
}
