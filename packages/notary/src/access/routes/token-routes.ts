/** Tokens, client certificates and the record of administrative actions, for administrators and auditors. */

import { AttestryError } from "@attestry/core";
import { forbidCaching, type ReplyOf } from "@attestry/platform/internal/http";
import { parseIsoTime, toIsoTime } from "@attestry/platform/internal/system";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { AccessControl } from "../access-control.ts";
import { principalOf } from "../access-hook.ts";
import type { Credential, StoredSession } from "../access-store.ts";
import type { Principal } from "../roles.ts";
import { hashSecret } from "../secrets.ts";
import { describeOwnership } from "../token-ownership.ts";
import type { AccessRouteContext } from "./access-route-context.ts";
import {
  actionList,
  actionQuery,
  linkSchema,
  newTokenSchema,
  sessionList,
  sessionParams,
  tokenBody,
  tokenList,
  tokenParams,
  tokenSchema,
} from "./access-schemas.ts";
import { toActionJson } from "./action-view.ts";

const config = { permission: "access:manage" } as const;

/** Where a program with the role `issuer` gets its signing key. */
interface SigningKeys {
  checkName(name: string): Promise<void>;
  ensureKey(actor: Principal, name: string): Promise<void>;
}

type TokenJson = ReplyOf<typeof tokenSchema>;
type TokenRouteContext = AccessRouteContext & { readonly apiClients?: { readonly keys: SigningKeys } | undefined };

export async function tokenRoutes(app: FastifyInstance, { access, apiClients }: TokenRouteContext): Promise<void> {
  if (access === undefined) return;
  forbidCaching(app);
  addTokenRoutes(app, access, apiClients?.keys);
  addSessionRoutes(app, access);
  addActionRoutes(app, access);
}

function addTokenRoutes(app: FastifyInstance, access: AccessControl, signingKeys: SigningKeys | undefined): void {
  const { credentials } = access;
  const describe = async (credential: Credential): Promise<TokenJson> => ({
    ...toTokenJson(credential),
    ...(await describeOwnership(access, credential)),
  });

  app.get("/v1/tokens", {
    config,
    schema: {
      summary: "List tokens and client certificates, including revoked ones",
      response: { 200: tokenList },
    },
    handler: async () => ({ tokens: await Array.fromAsync(await credentials.list(), describe) }),
  });

  app.post("/v1/tokens", {
    config,
    schema: {
      summary: "Create a token, or enroll a client certificate",
      description: "The response contains the token's secret, which is not shown again.",
      body: tokenBody,
      response: { 200: newTokenSchema },
    },
    async handler(request): Promise<ReplyOf<typeof newTokenSchema>> {
      const { name, roles, expiresAt, certificate } = request.body;
      const keys = roles.includes("issuer") ? signingKeys : undefined;
      await keys?.checkName(name);
      const { credential, token } = await credentials.add(principalOf(request), {
        name,
        roles,
        ...(expiresAt === undefined ? {} : { expiresAt: parseTime(expiresAt) }),
        ...(certificate === undefined ? {} : { certificate }),
      });
      await keys?.ensureKey(principalOf(request), name);
      return { ...(await describe(credential)), ...(token === undefined ? {} : { token }) };
    },
  });

  app.post("/v1/tokens/:id/revoke", {
    config,
    schema: {
      summary: "Revoke a token or certificate",
      description: "It is refused from the next request on, and so are the tokens that it owns.",
      params: tokenParams,
      response: { 200: tokenSchema },
    },
    handler: async (request) => describe(await credentials.revoke(principalOf(request), request.params.id)),
  });

  app.post("/v1/tokens/:id/take-over", {
    config,
    schema: {
      summary: "Become the owner of a token or certificate",
      description: "Its secret stays the same. From now on the caller's rights limit it, and not its maker's.",
      params: tokenParams,
      response: { 200: tokenSchema },
    },
    handler: async (request) => describe(await credentials.takeOver(principalOf(request), request.params.id)),
  });
}

function addSessionRoutes(app: FastifyInstance, { sessions, sessionCookie, signIn }: AccessControl): void {
  app.get("/v1/sessions", {
    config,
    schema: {
      summary: "List portal sessions",
      response: { 200: sessionList },
    },
    async handler(request) {
      const id = sessionCookie.read(request);
      const currentSessionKey = id === undefined ? undefined : hashSecret(id);
      return { sessions: (await sessions.list()).map((session) => toSessionJson(session, currentSessionKey)) };
    },
  });

  app.post("/v1/sessions/:id/end", {
    config,
    schema: {
      summary: "End a portal session",
      description: "The session is refused from the next request on.",
      params: sessionParams,
      response: { 204: Type.Null() },
    },
    async handler(request, reply) {
      await sessions.endByKey(principalOf(request), request.params.id);
      return reply.code(204).send();
    },
  });

  app.post("/v1/links", {
    config: { ...config, leavesRestoreUndecided: true },
    schema: {
      summary: "Create a one-time link to the portal",
      description: "Requires the data folder's token. The link opens a session with the same rights.",
      response: { 200: linkSchema },
    },
    async handler(request) {
      if (principalOf(request).kind !== "local")
        throw new AttestryError(
          "POLICY_FORBIDDEN",
          "Only the data folder's token can create a link. Invite other people: see docs/set-up/staff.md#add-a-user.",
        );
      const { code, stored } = signIn.createLocalCode();
      await stored;
      return { path: `/auth/local?code=${code}` };
    },
  });
}

function addActionRoutes(app: FastifyInstance, { actions }: AccessControl): void {
  app.get("/v1/actions", {
    config: { permission: "action:read" },
    schema: {
      summary: "List administrative actions, newest first",
      description: "`before` is the last `sequence` of the previous page.",
      querystring: actionQuery,
      response: { 200: actionList },
    },
    async handler(request) {
      const recordedActions = await actions.list(request.query.before, request.query.limit);
      return { actions: recordedActions.map((action) => toActionJson(action, principalOf(request))) };
    },
  });
}

function parseTime(text: string): number {
  const time = parseIsoTime(text);
  if (Number.isFinite(time)) return Math.floor(time / 1000);
  throw new AttestryError("MALFORMED_REQUEST", "expiresAt must be a time like 2027-01-01T00:00:00Z.");
}

function toTokenJson({ id, kind, key, name, roles, addedAt, expiresAt, lastUsedAt, revokedAt }: Credential): TokenJson {
  return {
    id,
    kind,
    name,
    roles,
    addedAt: toIsoTime(addedAt),
    ...(kind === "certificate" ? { certificate: key } : {}),
    ...(expiresAt === undefined ? {} : { expiresAt: toIsoTime(expiresAt) }),
    ...(lastUsedAt === undefined ? {} : { lastUsedAt: toIsoTime(lastUsedAt) }),
    ...(revokedAt === undefined ? {} : { revokedAt: toIsoTime(revokedAt) }),
  };
}

function toSessionJson(
  { key, name, roles, provider, startedAt, seenAt }: StoredSession,
  currentSessionKey: string | undefined,
): ReplyOf<typeof sessionList>["sessions"][number] {
  const providerField = provider === undefined ? {} : { provider };
  return {
    id: key,
    name,
    roles,
    ...providerField,
    ...(key === currentSessionKey && { isOwn: true }),
    startedAt: toIsoTime(startedAt),
    seenAt: toIsoTime(seenAt),
  };
}
