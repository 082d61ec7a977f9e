/** JSON schemas of tokens, actions and sessions. */

import { tokenId } from "@attestry/core/client";
import { defineResource, oneOf, withDefault } from "@attestry/platform/internal/http";
import { columnWidths } from "@attestry/platform/internal/sql";
import { Type } from "typebox";
import { permissions, roles } from "../roles.ts";

const strict = { additionalProperties: false } as const;
const time = Type.String({ maxLength: 40, description: "ISO 8601, e.g. 2026-11-22T10:00:00Z" });
const uint = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
const role = oneOf(roles);
const permission = oneOf(permissions);

export const tokenBody = Type.Object(
  {
    name: Type.String({ minLength: 1, maxLength: 64 }),
    roles: Type.Array(role, { minItems: 1, maxItems: roles.length }),
    expiresAt: Type.Optional(time),
    certificate: Type.Optional(
      Type.String({
        maxLength: columnWidths.text,
        description: "Enrolls a client certificate by its subject or DNS:, URI:, email: name",
      }),
    ),
  },
  strict,
);

export const tokenParams = Type.Object({ id: Type.String({ ...tokenId }) }, strict);

const tokenProperties = {
  id: Type.String(),
  kind: Type.Union([Type.Literal("token"), Type.Literal("certificate")]),
  name: Type.String(),
  roles: Type.Array(role),
  certificate: Type.Optional(Type.String()),
  addedAt: time,
  expiresAt: Type.Optional(time),
  lastUsedAt: Type.Optional(time),
  revokedAt: Type.Optional(time),
  madeBy: Type.Optional(Type.String({ description: "The name of the person or token that made it" })),
  owner: Type.Optional(Type.String({ description: "Whose rights limit it: its maker, or whoever took it over" })),
  needsOwner: Type.Optional(
    Type.Boolean({ description: "True for a token without an owner, which nobody's rights limit yet" }),
  ),
  lostRoles: Type.Optional(
    Type.Array(role, { description: "Those of `roles` that do not count now, since its owner has lost the right" }),
  ),
};
export const tokenSchema = defineResource(
  "AccessToken",
  "A token or an enrolled client certificate, without its secret",
  tokenProperties,
);
export const newTokenSchema = Type.Object({
  ...tokenProperties,
  token: Type.Optional(Type.String({ description: "The secret; not shown again" })),
});
export const tokenList = Type.Object({ tokens: Type.Array(tokenSchema) });

export const actionQuery = Type.Object(
  {
    limit: withDefault(Type.Integer({ minimum: 1, maximum: 500 }), 100),
    before: Type.Optional(Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER })),
  },
  strict,
);

export const actionList = Type.Object({
  actions: Type.Array(
    defineResource("AdministrativeAction", "An administrator's action, as the log has it", {
      sequence: uint,
      entryIndex: Type.Integer({ minimum: 0, description: "The log's entry with the hash of `event`" }),
      action: Type.String(),
      who: Type.String(),
      as: Type.Optional(
        Type.Enum(["token", "certificate", "session", "local"], {
          description: "How they had signed in. A token can have a person's name",
        }),
      ),
      time,
      facts: Type.Record(Type.String(), Type.Unknown()),
      event: Type.String({
        description: "Deterministic CBOR, base64url; empty if it has facts that your role may not see",
      }),
    }),
  ),
});

export const sessionParams = Type.Object(
  { id: Type.String({ pattern: "^[0-9a-f]{64}$", description: "A session's id, as in the list of sessions" }) },
  strict,
);

export const sessionList = Type.Object({
  sessions: Type.Array(
    defineResource("PortalSession", "A user who is signed in at the portal", {
      id: Type.String({ description: "Identifies the session; not a credential" }),
      name: Type.String(),
      roles: Type.Array(role),
      provider: Type.Optional(
        Type.String({ description: "Id of the OpenID provider, or `passkey`; absent for the one-time link" }),
      ),
      isOwn: Type.Optional(Type.Boolean({ description: "True for the session that makes the request" })),
      startedAt: time,
      seenAt: time,
    }),
  ),
});

export const linkSchema = Type.Object({
  path: Type.String({ description: "Opens the portal as the local administrator; valid once, for ten minutes" }),
});

export const sessionSchema = Type.Object({
  signedIn: Type.Boolean(),
  name: Type.Optional(Type.String()),
  roles: Type.Array(role),
  permissions: Type.Array(permission),
  csrf: Type.Optional(
    Type.String({ description: "Send it in the x-attestry-csrf header of every request that changes data" }),
  ),
  endsAt: Type.Optional(time),
  secondsLeft: Type.Optional(Type.Integer({ description: "Until the session ends, if its user does nothing" })),
  isExtendable: Type.Optional(Type.Boolean({ description: "Whether an act of the user would put off that end" })),
  account: Type.Optional(Type.String({ description: "The same in every session of one user" })),
  draftKey: Type.Optional(
    Type.String({ description: "The key of this user's unsent forms in this browser. Signing out destroys it." }),
  ),
  party: Type.Optional(Type.String({ description: "The thumbprint of the passkey that opened the session" })),
  inCases: Type.Optional(
    Type.Array(Type.String(), { description: "The permissions of the roles that are limited to cases" }),
  ),
  registers: Type.Optional(
    Type.Array(Type.Object({ register: Type.String(), permissions: Type.Array(permission) }), {
      description: "The permissions in each register to which a role is limited",
    }),
  ),
  passkeyPage: Type.Optional(Type.String({ description: "The origin on which staff sign in with passkeys, if any" })),
  providers: Type.Array(
    Type.Object({
      id: Type.String(),
      label: Type.String(),
      path: Type.String({ description: "Where the browser signs in; ?to=/PAGE sets the page to return to" }),
    }),
  ),
});
