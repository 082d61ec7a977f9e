/**
 * Identifies who makes a request, in this order: bearer token, session cookie, client certificate. Credentials that
 * browsers send by themselves count only for requests from the notary's own pages.
 *
 * That holds for reads too, since a read is recorded in a file's chain of custody. Old browsers may not say which site
 * caused a request. There the CSRF token and SameSite cookies still protect sessions, but nothing protects
 * certificates.
 */

import type { TLSSocket } from "node:tls";
import { AttestryError } from "@attestry/core";
import type { FastifyRequest } from "fastify";
import { type CookieJar, isCrossSite, type PublicAddress } from "./browser-requests.ts";
import { readCertificateNames } from "./client-certificate-names.ts";
import type { CredentialStore } from "./credential-store.ts";
import type { PrincipalCheck } from "./principal-check.ts";
import { localPrincipal, type Principal } from "./roles.ts";
import { createSecretMatcher } from "./secrets.ts";
import type { Sessions } from "./session-store.ts";

export interface IdentifyDeps extends PublicAddress {
  /** Whether a token is the `admin.token` of a data folder. */
  readonly isAdminToken: (token: string) => boolean | Promise<boolean>;
  /** Tokens, certificates and sessions are checked by their stores. */
  readonly principals?: PrincipalCheck | undefined;
  readonly credentials?: CredentialStore | undefined;
  readonly sessions?: { readonly sessions: Sessions; readonly cookie: CookieJar } | undefined;
}

/**
 * Undefined for a request without credentials.
 * @throws POLICY_UNAUTHORISED for invalid ones, with the reason in `data.why`; POLICY_CROSS_SITE; UNAVAILABLE_STORAGE
 */
export type IdentifyRequest = (request: FastifyRequest) => Promise<Principal | undefined>;

export function createIdentify(deps: IdentifyDeps): IdentifyRequest {
  return async (request) => {
    const { authorization } = request.headers;
    if (authorization !== undefined) return identifyByBearer(authorization, deps);
    return (await identifyBySession(request, deps)) ?? identifyByCertificate(request, deps);
  };
}

async function identifyByBearer(header: string, deps: IdentifyDeps): Promise<Principal> {
  const { isAdminToken, principals, credentials } = deps;
  const token = /^Bearer ([A-Za-z0-9._~+/=-]{1,200})$/i.exec(header)?.[1]; // RFC 6750 §2.1
  if (token !== undefined && (await isAdminToken(token))) {
    await principals?.checkMayAct(localPrincipal);
    return localPrincipal;
  }
  if (token !== undefined && credentials !== undefined) return credentials.findToken(token);
  throw new AttestryError("POLICY_UNAUTHORISED", undefined, { data: { why: "unknown token" } });
}

async function identifyBySession(request: FastifyRequest, deps: IdentifyDeps): Promise<Principal | undefined> {
  const { cookie, sessions } = deps.sessions ?? {};
  const id = cookie?.read(request);
  if (id === undefined || sessions === undefined) return undefined;
  const session = await sessions.find(id);
  if (session === undefined) return undefined;
  const principalName = session.principal.name;
  if (isCrossSite(request, deps)) throw crossSiteError(`another site's page used the session of ${principalName}`);
  if (!isSafeMethod(request.method)) {
    if (request.headers.origin === undefined) throw crossSiteError(`no Origin, session of ${principalName}`);
    const csrf = request.headers["x-attestry-csrf"];
    if (typeof csrf !== "string" || !createSecretMatcher(session.csrf)(csrf))
      throw crossSiteError(`wrong CSRF token, session of ${principalName}`);
  }
  if (isUserActivity(request)) await session.noteActivity();
  return session.principal;
}

/**
 * Whether the request shows that somebody is at the browser: it is a change, a page that the user has opened (Fetch
 * Metadata §2.4), or the portal's report of a key or a click. Other reads may come from a page that polls.
 */
function isUserActivity({ method, headers }: FastifyRequest): boolean {
  return !isSafeMethod(method) || headers["sec-fetch-user"] === "?1" || headers["x-attestry-activity"] !== undefined;
}

async function identifyByCertificate(request: FastifyRequest, deps: IdentifyDeps): Promise<Principal | undefined> {
  const socket = request.raw.socket as Partial<TLSSocket>;
  if (deps.credentials === undefined || socket.authorized !== true) return undefined;
  const der = socket.getPeerX509Certificate?.()?.raw;
  if (der === undefined) return undefined;
  const principal = await deps.credentials.findCertificate(await readCertificateNames(der));
  if (principal !== undefined && isCrossSite(request, deps)) {
    throw crossSiteError(`another site's page used the certificate of ${principal.name}`);
  }
  return principal;
}

/** RFC 9110 §9.2.1 */
function isSafeMethod(method: string): boolean {
  return method === "GET" || method === "HEAD" || method === "OPTIONS";
}

function crossSiteError(reason: string): AttestryError {
  return new AttestryError("POLICY_CROSS_SITE", undefined, { data: { why: reason } });
}
