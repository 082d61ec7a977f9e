/**
 * Authentication and authorization of every request: sets `request.principal`, and enforces the permission in a route's
 * config. The refusal comes before the body is read and before any search, so it does not reveal what exists.
 */
import type { TLSSocket } from "node:tls";
import { AttestryError, type ErrorCode, isAttestryError } from "@attestry/core";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { logRefusals } from "../http/security-hook.ts";
import type { Identify } from "./identify.ts";
import { can, type Permission, type Principal } from "./roles.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /**
     * The required permission: 401 without a principal, 403 without the permission. Routes without this setting are
     * open.
     */
    permission?: Permission;
  }
  interface FastifyRequest {
    /** Who makes the request; undefined on open routes for anonymous requests. */
    principal: Principal | undefined;
  }
}

/** Register it after the rate limit and before the routes. */
export function addAccessHook(app: FastifyInstance, identify: Identify): void {
  app.decorateRequest("principal", undefined);
  app.addHook("onRequest", (request, _reply, done) => {
    const { permission } = request.routeOptions.config;
    // Most requests take this path, which stays synchronous.
    if (permission === undefined && !showsSomething(request)) return done();
    identify(request)
      .then((principal) => {
        request.principal = principal;
        if (permission !== undefined) checkPermission(request, permission);
      })
      .catch((error: unknown) => {
        if (permission === undefined) return logRefusals(request, [error]); // on an open route, invalid credentials count as none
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

function checkPermission(request: FastifyRequest, permission: Permission): void {
  if (!can(principalOf(request), permission)) throw new AttestryError("POLICY_FORBIDDEN");
}

function showsSomething({ headers, raw }: FastifyRequest): boolean {
  const { authorized } = raw.socket as Partial<TLSSocket>;
  return headers.authorization !== undefined || headers.cookie !== undefined || authorized === true;
}

/** Logs who was refused what, and why. No secrets: `why` contains only principals and reasons. */
function logRefusal(request: FastifyRequest, permission: Permission, error: unknown): void {
  const { method, ip, principal } = request;
  const code: ErrorCode = isAttestryError(error) ? error.code : "FATAL_INTERNAL";
  const why = isAttestryError(error) ? error.data["why"] : undefined;
  const route = request.routeOptions.url;
  request.log.warn({ who: principal?.name, permission, method, route, ip, code, why }, "access refused");
}
