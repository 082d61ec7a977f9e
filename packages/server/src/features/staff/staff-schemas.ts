/** JSON schemas of the staff. */

import { defineResource, oneOf } from "@attestry/platform/internal/http";
import { hashSchema, nameSchema as registerName, strict, timeSchema } from "@attestry/registers/internal/routes";
import { Type } from "typebox";

const rolesSchema = Type.Array(Type.String({ maxLength: 80 }), {
  maxItems: 64,
  description: 'Such as "creator", "registrar:land" for one register, or "reader:2026-1187" for one case',
});
const daysSchema = Type.Optional(
  Type.Integer({ minimum: 1, maximum: 30, description: "How long the link works; default 7" }),
);

export const personParams = Type.Object(
  { id: Type.String({ pattern: "^[0-9a-f]{16}$", description: "The id in the list of staff" }) },
  strict,
);
export const inviteBody = Type.Object(
  { name: Type.String({ maxLength: 200 }), roles: rolesSchema, days: daysSchema },
  strict,
);
const keepSchema = (defaultText: string) =>
  Type.Optional(
    Type.Array(Type.String({ maxLength: 64 }), {
      maxItems: 1000,
      description: `Ids from \`givenOut\`. The person's other tokens and disclosure links end. The caller takes over the kept tokens that need a new owner, or its own owner does if the caller is a token that expires; if the caller's own rights do not outlast the change, it is refused. Default: ${defaultText}`,
    }),
  );
export const leaveBody = Type.Object({
  keep: keepSchema("all end"),
  requiresSuccessor: Type.Optional(
    Type.Boolean({
      description:
        "Refuses with POLICY_LOCK_OUT while the person's passkey `isNeeded` in an office. Set it unless access must end now. Default: false",
    }),
  ),
});
export const rolesBody = Type.Object({ roles: rolesSchema, keep: keepSchema("none ends") }, strict);
export const resetBody = Type.Object({ days: daysSchema, keep: keepSchema("none ends") }, strict);

const officeChangeSchema = Type.Object(
  {
    office: registerName,
    party: hashSchema,
    how: oneOf(["joins", "leaves"], { description: "Only a member of staff's passkey can join" }),
  },
  strict,
);
export const appointmentsBody = Type.Object(
  {
    register: registerName,
    changes: Type.Array(officeChangeSchema, { minItems: 1, maxItems: 256 }),
    isRecovery: Type.Optional(
      Type.Boolean({
        description:
          "Replaces ended passkeys whose approval is needed (docs/operate/keys.md#replace-the-passkeys). Only with the data folder's token. Until a second party has approved, or the announcement has run, it is refused with a `fault` such as `announced`",
      }),
    ),
  },
  strict,
);

const officeSchema = defineResource(
  "StaffOffice",
  "An office that a person's present or former passkey holds, or is proposed for",
  {
    register: Type.String(),
    office: Type.String(),
    party: hashSchema,
    state: oneOf(["held", "joining", "leaving", "stale"], {
      description:
        "`joining` and `leaving` await approval. `stale`: a former passkey holds it, and no removal is proposed",
    }),
    isNeeded: Type.Boolean({
      description:
        "Whether no change of the register's offices can be approved without this key. Other holders count only if their passkeys work",
    }),
    recovery: Type.Optional(
      oneOf(["holder", "key", "announcement", "impossible"], {
        description:
          "What replaces a needed passkey after it has ended: 7 days and the other holders, 7 days and the recovery key, 30 days of public notice, or nothing on a ledger. Absent if unknown",
      }),
    ),
  },
);

const grantSchema = Type.Object({
  kind: oneOf(["token", "certificate", "disclosure-link", "invitation", "enrollment-code"], {
    description: "Invitations and enrollment codes end with the person's right to invite",
  }),
  id: Type.String(),
  name: Type.String({ description: "Empty for a disclosure link, unless the caller may export evidence" }),
  madeAt: timeSchema,
  isTakenOver: Type.Optional(
    Type.Boolean({ description: "Somebody else answers for it now, so no change of this person ends it" }),
  ),
  ownerExpiresAt: Type.Optional(
    Type.String({ format: "date-time", description: "When a token stops because a token that owns it expires" }),
  ),
  lostRoles: Type.Optional(
    Type.Array(Type.String(), { description: "The roles that a token lacks until somebody takes it over" }),
  ),
});

export const memberSchema = defineResource(
  "StaffMember",
  "A person who signs in with a passkey or through a provider",
  {
    id: Type.String(),
    name: Type.String(),
    state: oneOf(["invited", "expired", "active", "left"], {
      description: "`expired`: no passkey, and no link that works",
    }),
    roles: rolesSchema,
    party: Type.Optional(Type.String({ description: "The thumbprint of their passkey" })),
    provider: Type.Optional(
      Type.String({ description: "The id of their OpenID provider. `roles` are then those of their last sign-in" }),
    ),
    invitedPeople: Type.Optional(
      Type.Array(Type.String(), { description: "The names of those whose passkey was made with this person's link" }),
    ),
    offices: Type.Array(officeSchema),
    tokens: Type.Array(Type.String(), { description: "The names of the tokens in `givenOut`" }),
    givenOut: Type.Array(grantSchema, { description: "What they have given out, and has not ended" }),
    keys: Type.Array(Type.String(), {
      description: "The names of the enrolled keys that are withdrawn when they leave",
    }),
    addedAt: timeSchema,
    expiresAt: Type.Optional(timeSchema),
    leftAt: Type.Optional(timeSchema),
  },
);

export const invitationSchema = defineResource("StaffInvitation", "A link that works once; it is not shown again", {
  link: Type.String(),
  expiresAt: timeSchema,
  person: memberSchema,
});
