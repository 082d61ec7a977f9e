/**
 * Browser requests: the notary's cookies (RFC 6265bis), and whether one of its own pages sent the request (Origin, RFC
 * 6454; Fetch Metadata, W3C).
 */
import type { FastifyReply, FastifyRequest } from "fastify";

/** The notary's public origin, which reverse proxies and sign-in providers use: `https://notary.example.gov`. */
export interface PublicAddress {
  readonly publicUrl?: string | undefined;
}

/**
 * The origin that the browser used. Behind a proxy that terminates TLS, the request arrives unencrypted, so the public
 * origin is used.
 */
export function originOf(request: FastifyRequest, { publicUrl }: PublicAddress): string {
  const configuredUrl = publicUrl === undefined ? undefined : new URL(publicUrl);
  return configuredUrl?.host === request.host ? configuredUrl.origin : `${request.protocol}://${request.host}`;
}

/**
 * Whether another site's page caused the request. Credentials that browsers send by themselves (cookies and client
 * certificates) must not count then. Programs other than browsers send neither `Sec-Fetch-Site` nor the Origin header.
 */
export function isCrossSite(request: FastifyRequest, address: PublicAddress): boolean {
  const site = request.headers["sec-fetch-site"];
  if (site !== undefined && site !== "same-origin" && site !== "none") return true; // "none" means that the user typed the address
  const { origin } = request.headers;
  return origin !== undefined && origin !== originOf(request, address);
}

export interface CookieJar {
  read(request: FastifyRequest): string | undefined;
  /** Sets a session cookie that scripts cannot read, and that is not sent with cross-site POST requests. */
  set(request: FastifyRequest, reply: FastifyReply, value: string): void;
  clear(request: FastifyRequest, reply: FastifyReply): void;
}

/**
 * The notary's cookies: `__Host-NAME` and Secure over TLS, `NAME` on a loopback address without TLS, where browsers may
 * refuse Secure cookies.
 */
export function createCookieJar(name: string, address: PublicAddress): CookieJar {
  const cookieSettingsOf = (request: FastifyRequest): { fullName: string; secureAttribute: string } =>
    originOf(request, address).startsWith("https:")
      ? { fullName: `__Host-${name}`, secureAttribute: "; Secure" }
      : { fullName: name, secureAttribute: "" };
  const write = (request: FastifyRequest, reply: FastifyReply, value: string, extraAttributes: string): void => {
    const { fullName, secureAttribute } = cookieSettingsOf(request);
    reply.header(
      "set-cookie",
      `${fullName}=${value}; Path=/; HttpOnly; SameSite=Lax${secureAttribute}${extraAttributes}`,
    );
  };
  return {
    read(request: FastifyRequest): string | undefined {
      const { fullName } = cookieSettingsOf(request);
      const values = (request.headers.cookie ?? "").split(";").flatMap((pair) => {
        const [, key, value] = /^\s*([^=\s]+)=([A-Za-z0-9_-]{1,200})\s*$/.exec(pair) ?? [];
        return key === fullName && value !== undefined ? [value] : [];
      });
      return values.length === 1 ? values[0] : undefined; // two cookies of one name: another site may have set one
    },
    set: (request, reply, value) => write(request, reply, value, ""),
    clear: (request, reply) => write(request, reply, "", "; Max-Age=0"),
  };
}
