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
import { type CookieJar, isForeign, type PublicAddress } from "./browser.ts";
import { certificateKeys } from "./certificates.ts";
import type { Credentials } from "./credentials.ts";
import { localPrincipal, type Principal } from "./roles.ts";
import { matcherOf } from "./secrets.ts";
import type { Sessions } from "./sessions.ts";

export interface IdentifyParts extends PublicAddress {
  /** Whether a token is the `admin.token` of a data folder. */
  readonly isAdmin: (token: string) => boolean | Promise<boolean>;
  readonly credentials?: Credentials | undefined;
  readonly sessions?: { readonly sessions: Sessions; readonly cookie: CookieJar } | undefined;
}

/**
 * Undefined for a request without credentials.
 * @throws POLICY_UNAUTHORISED for invalid ones, with the reason in `data.why`; POLICY_CROSS_SITE; UNAVAILABLE_STORAGE
 */
export type Identify = (request: FastifyRequest) => Promise<Principal | undefined>;

export function createIdentify(parts: IdentifyParts): Identify {
  return async (request) => {
    const { authorization } = request.headers;
    if (authorization !== undefined) return fromBearer(authorization, parts);
    return (await fromSession(request, parts)) ?? fromCertificate(request, parts);
  };
}

async function fromBearer(header: string, { isAdmin, credentials }: IdentifyParts): Promise<Principal> {
  const token = /^Bearer ([A-Za-z0-9._~+/=-]{1,200})$/i.exec(header)?.[1]; // RFC 6750 §2.1
  if (token !== undefined && (await isAdmin(token))) return localPrincipal;
  if (token !== undefined && credentials !== undefined) return credentials.findToken(token);
  throw new AttestryError("POLICY_UNAUTHORISED", undefined, { data: { why: "unknown token" } });
}

async function fromSession(request: FastifyRequest, parts: IdentifyParts): Promise<Principal | undefined> {
  const { cookie, sessions } = parts.sessions ?? {};
  const id = cookie?.read(request);
  if (id === undefined || sessions === undefined) return undefined;
  const live = await sessions.find(id);
  if (live === undefined) return undefined;
  const who = live.principal.name;
  if (isForeign(request, parts)) throw crossSite(`another site's page used the session of ${who}`);
  if (!isSafe(request.method)) {
    if (request.headers.origin === undefined) throw crossSite(`no Origin, session of ${who}`);
    const csrf = request.headers["x-attestry-csrf"];
    if (typeof csrf !== "string" || !matcherOf(live.csrf)(csrf)) throw crossSite(`wrong CSRF token, session of ${who}`);
  }
  return live.principal;
}

async function fromCertificate(request: FastifyRequest, parts: IdentifyParts): Promise<Principal | undefined> {
  const socket = request.raw.socket as Partial<TLSSocket>;
  if (parts.credentials === undefined || socket.authorized !== true) return undefined;
  const der = socket.getPeerX509Certificate?.()?.raw;
  if (der === undefined) return undefined;
  const found = await parts.credentials.findCertificate(await certificateKeys(der));
  if (found !== undefined && isForeign(request, parts)) {
    throw crossSite(`another site's page used the certificate of ${found.name}`);
  }
  return found;
}

/** RFC 9110 §9.2.1 */
function isSafe(method: string): boolean {
  return method === "GET" || method === "HEAD" || method === "OPTIONS";
}

function crossSite(why: string): AttestryError {
  return new AttestryError("POLICY_CROSS_SITE", undefined, { data: { why } });
}
