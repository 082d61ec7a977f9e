/** Signing in to and out of the portal: OpenID providers, the local one-time link, and the portal's session. */

import { AttestryError, isAttestryError } from "@attestry/core";
import {
  commonLimits,
  forbidCaching,
  logSecurityEvent,
  type ReplyOf,
  sendProblem,
  toProblem,
  uncheckedSchema,
} from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Static } from "typebox";
import { Type } from "typebox";
import type { AccessControl } from "../access-control.ts";
import { originOf } from "../browser-requests.ts";
import { isAuthorizationRejected } from "../openid-provider.ts";
import { passkeyAddressOf } from "../people/passkey-address.ts";
import { ownerKeyOf, signInMethodOf } from "../principal.ts";
import { sendProblemPage } from "../problem-page.ts";
import { permissions, permissionsOf, permittedCaseNumbers, withRegisterRoles } from "../roles.ts";
import { generateSecret, hashSecret } from "../secrets.ts";
import type { SignInResult } from "../sign-in.ts";
import type { AccessRouteContext } from "./access-route-context.ts";
import { sessionSchema } from "./access-schemas.ts";
import { signInLimits } from "./sign-in-limits.ts";

const providerParams = Type.Object({ provider: Type.String() });
type ProviderParams = Static<typeof providerParams>;
const localQuery = Type.Object({ code: uncheckedSchema });
const loginQuery = Type.Object({ to: uncheckedSchema, moved: uncheckedSchema, again: uncheckedSchema });

export async function sessionRoutes(app: FastifyInstance, context: AccessRouteContext): Promise<void> {
  const { access } = context;
  if (access === undefined) return;
  forbidCaching(app);

  app.get("/v1/session", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "The current session, its permissions, and the sign-in methods",
      response: { 200: sessionSchema },
    },
    handler: (request, reply) => describeSession(request, reply, access),
  });

  // Signing out requires the session's CSRF token like any other change, so that no other site can sign users out.
  app.post(
    "/auth/logout",
    { config: { limit: commonLimits.small, whileClosed: "served-once-access-confirmed" }, schema: { hide: true } },
    async (request, reply) => ({
      next: await signOut(request, reply, access),
    }),
  );

  await app.register(async (pages) => {
    pages.setErrorHandler((error, request, reply) => sendSignInError(error, request, reply, context));
    addSignInPages(pages, access);
  });
}

function addSignInPages(pages: FastifyInstance, access: AccessControl): void {
  const { signIn, signInCookie } = access;
  const options = { exposeHeadRoute: false }; // link previews (HEAD) must not use up the one-time code
  const localOptions = {
    ...options,
    schema: { hide: true, querystring: localQuery },
    config: { limit: signInLimits.signIn, whileClosed: "served", isSignIn: true },
  } as const;
  const providerOptions = {
    ...options,
    schema: { hide: true, params: providerParams },
    config: { limit: signInLimits.signIn, whileClosed: "served-once-access-confirmed", isSignIn: true },
  } as const;
  const loginOptions = { ...providerOptions, schema: { ...providerOptions.schema, querystring: loginQuery } };

  pages.get("/auth/local", localOptions, async (request, reply) => {
    const { code } = request.query;
    return completeSignIn(request, reply, await signIn.redeemLocalCode(typeof code === "string" ? code : ""), access);
  });

  pages.get("/auth/:provider/login", loginOptions, async (request, reply) => {
    // one secret for all sign-ins of a browser, so that two tabs do not interfere
    const browserSecret = signInCookie.read(request) ?? generateSecret();
    const redirectUri = callbackUrlOf(request, access).href;
    const returnTo = toLocalPath(request.query.to);
    const isRenewal = request.query.again !== undefined;
    const url = await signIn.start(request.params.provider, { browserSecret, redirectUri, returnTo, isRenewal });
    // A browser's cookies belong to one host, so the whole sign-in is redirected to the address that the provider
    // knows. It is redirected only once, because a proxy may hide the host, and the redirect would then loop.
    const registeredOrigin =
      request.query.moved === undefined ? await findRegisteredOrigin(request, url, access) : undefined;
    if (registeredOrigin !== undefined) {
      const query = new URLSearchParams({ to: returnTo, moved: "1", ...(isRenewal && { again: "1" }) });
      return reply.redirect(`${registeredOrigin}/auth/${request.params.provider}/login?${query}`, 303);
    }
    signInCookie.set(request, reply, browserSecret);
    return reply.redirect(url, 303);
  });

  pages.get("/auth/:provider/callback", providerOptions, async (request, reply) => {
    const callbackUrl = callbackUrlOf(request, access);
    callbackUrl.search = new URL(request.url, callbackUrl).search;
    const finishing = signIn.finish(request.params.provider, callbackUrl, signInCookie.read(request));
    const result = await finishing.catch(async (error: unknown) => {
      // The provider has confirmed who the user is, and gives them no role. Recording that takes the roles from their
      // other sessions and their tokens too.
      const name = isAttestryError(error) ? error.data["userWithoutRole"] : undefined;
      if (typeof name === "string") await access.people.recordSignIn({ kind: "sso", id: name, name, roles: new Set() });
      throw error;
    });
    return completeSignIn(request, reply, result, access);
  });
}

/** The address that the provider knows, if the browser has used another: the public one, or localhost for 127.0.0.1. */
async function findRegisteredOrigin(
  request: FastifyRequest,
  startUrl: string,
  { address }: AccessControl,
): Promise<string | undefined> {
  const usedOrigin = originOf(request, address);
  if (address.publicUrl !== undefined) {
    const { origin } = new URL(address.publicUrl);
    return origin === usedOrigin ? undefined : origin;
  }
  const { page: passkeyOrigin = usedOrigin } = passkeyAddressOf(undefined, usedOrigin);
  return passkeyOrigin !== usedOrigin && (await isAuthorizationRejected(startUrl)) ? passkeyOrigin : undefined;
}

async function completeSignIn(
  request: FastifyRequest,
  reply: FastifyReply,
  { user, returnTo }: SignInResult,
  access: AccessControl,
): Promise<FastifyReply> {
  await beginSession(request, reply, access, await access.sessions.start(user), user);
  return reply.redirect(returnTo, 303);
}

/** Gives the browser a new session, and ends the one that it sent: that prevents session fixation. */
export async function beginSession(
  request: FastifyRequest,
  reply: FastifyReply,
  { sessions, sessionCookie }: AccessControl,
  id: string,
  { name, roles, provider }: { readonly name: string; readonly roles: readonly string[]; readonly provider?: string },
): Promise<void> {
  const previousId = sessionCookie.read(request);
  if (previousId !== undefined) await sessions.end(previousId);
  sessionCookie.set(request, reply, id);
  request.log.info({ who: name, roles, provider, ip: request.ip }, "signed in");
  logSecurityEvent(request, { event: "signed-in", who: name, roles, provider });
}

/** @returns where the browser goes next: to the provider, to sign out there too, or to the front page */
async function signOut(request: FastifyRequest, reply: FastifyReply, access: AccessControl): Promise<string> {
  const { sessions, sessionCookie, signIn, address } = access;
  await access.identify(request); // throws when another site sent the request
  const id = sessionCookie.read(request);
  const session = id === undefined ? undefined : await sessions.find(id);
  if (id !== undefined) await sessions.end(id);
  sessionCookie.clear(request, reply);
  access.draftKeys.destroy(request, reply);
  if (session === undefined) return "/";
  request.log.info({ who: session.principal.name, ip: request.ip }, "signed out");
  logSecurityEvent(request, { event: "signed-out", who: session.principal.name });
  const { provider } = session;
  const next = provider && (await signIn.signOutUrl(provider, `${originOf(request, address)}/`, session.idToken()));
  return next ?? "/";
}

async function describeSession(
  request: FastifyRequest,
  reply: FastifyReply,
  access: AccessControl,
): Promise<ReplyOf<typeof sessionSchema>> {
  // A public route normally treats credentials that could not be checked as absent. This route reports the error
  // instead, or the portal would ask users to sign in again for no reason.
  const principal =
    request.principal ??
    (await access.identify(request).catch((error: unknown) => {
      if (isAttestryError(error) && error.code === "UNAVAILABLE_STORAGE") throw error;
      return undefined;
    }));
  const providers = access.signIn.providers.map(({ id, label }) => ({ id, label, path: `/auth/${id}/login` }));
  const { page: passkeyOrigin } = passkeyAddressOf(access.address.publicUrl, originOf(request, access.address));
  const signInMethods = { providers, ...(passkeyOrigin !== undefined && { passkeyPage: passkeyOrigin }) };
  if (principal === undefined) return { signedIn: false, roles: [], permissions: [], ...signInMethods };
  const { name, kind, roles, registerRoles = [] } = principal;
  const registers = [...new Set(registerRoles.map(({ register }) => register))].map((register) => ({
    register,
    permissions: permissionsOf(withRegisterRoles(principal, register)),
  }));
  const inCases = permissions.filter((permission) => permittedCaseNumbers(principal, permission).length > 0);
  const id = signInMethodOf(kind) === "session" ? access.sessionCookie.read(request) : undefined;
  const session = id === undefined ? undefined : await access.sessions.find(id);
  return {
    signedIn: true,
    name,
    roles: [...roles],
    permissions: permissionsOf(principal),
    ...(id !== undefined &&
      session !== undefined && {
        csrf: session.csrf,
        endsAt: toIsoTime(session.endsAt),
        secondsLeft: Math.min(session.endsAt, session.idleEndsAt) - access.now(),
        isExtendable: session.idleEndsAt < session.endsAt,
        account: hashSecret(ownerKeyOf(principal)),
        draftKey: access.draftKeys.provide(request, reply, principal, id),
      }),
    ...(session?.person?.party !== undefined && { party: session.person.party }),
    ...(registers.length > 0 && { registers }),
    ...(inCases.length > 0 && { inCases }),
    ...signInMethods,
  };
}

/** Browsers get a page that says what to do; programs get a problem document. */
function sendSignInError(
  error: unknown,
  request: FastifyRequest,
  reply: FastifyReply,
  context: AccessRouteContext,
): FastifyReply {
  const { status, code, retryAfter } = toProblem(error);
  const reason = isAttestryError(error) ? error.data["why"] : undefined;
  const { provider } = request.params as Partial<ProviderParams>;
  context.notary.metrics.refusals.inc({ code });
  request.log.warn({ route: request.routeOptions.url, provider, ip: request.ip, code, why: reason }, "sign-in refused");
  const { accept = "", "accept-language": acceptLanguage = "" } = request.headers;
  if (!accept.includes("text/html") || status === 500) return sendProblem(error, request, reply);
  if (retryAfter !== undefined) reply.header("retry-after", String(retryAfter));
  const isKnownProvider = context.access?.signIn.providers.some(({ id }) => id === provider);
  return sendProblemPage(reply, {
    status,
    code,
    retryPath: isKnownProvider ? `/auth/${provider}/login` : undefined,
    acceptLanguage,
  });
}

/** @throws MALFORMED_REQUEST when the request's Host header is not valid */
function callbackUrlOf(request: FastifyRequest<{ Params: ProviderParams }>, { address }: AccessControl): URL {
  const path = `/auth/${encodeURIComponent(request.params.provider)}/callback`;
  const url = URL.parse(path, originOf(request, address));
  if (url === null) throw new AttestryError("MALFORMED_REQUEST", "The request's Host header is not valid.");
  return url;
}

/** Returns the path if it is on this server, or else the front page. This prevents open redirects. */
function toLocalPath(to: unknown): string {
  return typeof to === "string" && /^\/(?![/\\])[\x21-\x5b\x5d-\x7e]{0,500}$/.test(to) ? to : "/";
}
