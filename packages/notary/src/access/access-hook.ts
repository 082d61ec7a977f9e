/**
 * Authentication and authorization of every request: sets `request.principal`, and enforces the permission in a route's
 * config. The refusal comes before the body is read and before any search, so it does not reveal what exists.
 */
import type { TLSSocket } from "node:tls";
import { AttestryError, type ErrorCode, isAttestryError } from "@attestry/core";
import { logRefusals } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { isRestrictedModeError } from "../notary/restricted-mode/restricted-mode.ts";
import type { IdentifyRequest } from "./identify.ts";
import { signInMethodOf } from "./principal.ts";
import { can, type Permission, type Principal, permittedCaseNumbers, withRegisterRoles } from "./roles.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /**
     * The required permission: 401 without a principal, 403 without the permission. Routes without this setting are
     * public, but still refuse an invalid bearer token.
     */
    permission?: Permission;
    /**
     * The route also admits principals who have the permission only for some cases (see `Principal.caseRoles`). The
     * route itself must restrict them to those cases.
     */
    allowsCaseScope?: boolean;
    /** The route checks bearer tokens of another kind itself, and has no principal. */
    hasOwnTokens?: boolean;
  }
  interface FastifyRequest {
    /** Who makes the request; undefined on public routes for anonymous requests. */
    principal: Principal | undefined;
    /** Why the request's session or certificate does not count on a public route; see `principalIfAny`. */
    unidentified: unknown;
  }
}

/** Register it after the rate limit and before the routes. */
export function addAccessHook(app: FastifyInstance, identify: IdentifyRequest): void {
  app.decorateRequest("principal", undefined);
  app.decorateRequest("unidentified", undefined);
  app.addHook("onRequest", (request, reply, done) => {
    const { permission, hasOwnTokens } = request.routeOptions.config;
    // Most requests take this path, which stays synchronous.
    if (permission === undefined && (hasOwnTokens || !hasCredentials(request))) return done();
    identify(request)
      .then((principal) => {
        // A register's feed has the register's name.
        const { feed, register = feed } = request.params as { register?: string; feed?: string };
        request.principal = principal && withRegisterRoles(principal, register);
        // A browser's cache outlasts signing out. A route whose answer is the same for everybody may set another value.
        if (principal && signInMethodOf(principal.kind) === "session") reply.header("cache-control", "no-store");
        if (permission !== undefined) checkPermission(request, permission);
      })
      .catch((error: unknown) => {
        // A closed copy still gives everybody proofs and verdicts, and refuses its other public routes itself.
        if (permission === undefined && isRestrictedModeError(error)) return;
        // A browser sends its cookie and certificate unasked, and must still get the pages and the way to sign in. A proxy
        // may add an authorization of another scheme.
        if (permission === undefined && !hasToken(request)) {
          if (request.headers.authorization === undefined) request.unidentified = error;
          return isCrossSiteNavigation(request, error) ? undefined : logRefusals(request, [error]);
        }
        logRefusal(request, permission, error);
        throw error;
      })
      .then(() => done(), done);
  });
}

/**
 * The principal on a route that requires a permission.
 * @throws POLICY_UNAUTHORISED when there is none
 */
export function principalOf(request: FastifyRequest): Principal {
  if (request.principal === undefined) throw new AttestryError("POLICY_UNAUTHORISED");
  return request.principal;
}

/**
 * The principal on a public route whose response depends on who asks. Credentials that are refused or could not be checked
 * do not count as none, since "there is no such record" would then be a false answer.
 * @throws POLICY_UNAUTHORISED, UNAVAILABLE_*
 */
export function principalIfAny(request: Pick<FastifyRequest, "principal" | "unidentified">): Principal | undefined {
  const { principal, unidentified: error } = request;
  // A request from another site's page counts as anonymous, whoever uses the browser.
  if (error === undefined || (isAttestryError(error) && error.code === "POLICY_CROSS_SITE")) return principal;
  throw error;
}

/** Whether the user has followed a link from another site, as on the way back from a sign-in provider. */
function isCrossSiteNavigation({ method, headers }: FastifyRequest, error: unknown): boolean {
  const isPage =
    method === "GET" && headers["sec-fetch-mode"] === "navigate" && headers["sec-fetch-dest"] === "document";
  return isPage && isAttestryError(error) && error.code === "POLICY_CROSS_SITE";
}

const hasToken = ({ headers }: FastifyRequest): boolean => /^Bearer(\s|$)/i.test(headers.authorization ?? "");

function checkPermission(request: FastifyRequest, permission: Permission): void {
  if (request.routeOptions.config.allowsCaseScope && permittedCaseNumbers(principalOf(request), permission).length > 0)
    return;
  if (!can(principalOf(request), permission)) throw new AttestryError("POLICY_FORBIDDEN");
}

function hasCredentials({ headers, raw }: FastifyRequest): boolean {
  const { authorized } = raw.socket as Partial<TLSSocket>;
  return headers.authorization !== undefined || headers.cookie !== undefined || authorized === true;
}

/** Logs who was refused what, and why. No secrets: `reason` contains only principals and reasons. */
function logRefusal(request: FastifyRequest, permission: Permission | undefined, error: unknown): void {
  const { method, ip, principal } = request;
  const code: ErrorCode = isAttestryError(error) ? error.code : "FATAL_INTERNAL";
  const reason = isAttestryError(error) ? error.data["why"] : undefined;
  const route = request.routeOptions.url;
  request.log.warn({ who: principal?.name, permission, method, route, ip, code, why: reason }, "access refused");
}
