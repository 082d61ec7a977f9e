/** JSON schemas of the staff. */
import { type TSchema, Type } from "typebox";
import { defineResource } from "../../platform/http/resource.ts";
import { hashSchema, nameSchema as registerName, strict, timeSchema } from "../registers/routes/value-schemas.ts";

const oneOf = (values: readonly string[], description: string): TSchema =>
  Type.Union(
    values.map((value) => Type.Literal(value)),
    { description },
  );
const rolesSchema = Type.Array(Type.String({ maxLength: 80 }), {
  maxItems: 64,
  description: 'Such as "creator", "registrar:land" for one register, or "reader:2026-1187" for one case',
});
const daysSchema = Type.Optional(
  Type.Integer({ minimum: 1, maximum: 30, description: "How long the link works; default 7" }),
);

export const personParams: TSchema = Type.Object(
  { id: Type.String({ pattern: "^[0-9a-f]{16}$", description: "The id in the list of staff" }) },
  strict,
);
export const inviteBody: TSchema = Type.Object(
  { name: Type.String({ maxLength: 200 }), roles: rolesSchema, days: daysSchema },
  strict,
);
const keepSchema = (defaultText: string) =>
  Type.Optional(
    Type.Array(Type.String({ maxLength: 64 }), {
      maxItems: 1000,
      description: `Ids from \`givenOut\`. The person's other tokens and disclosure links end. If the person is no longer an administrator, the caller takes over the kept tokens. Default: ${defaultText}`,
    }),
  );
export const leaveBody: TSchema = Type.Object({ keep: keepSchema("all end") });
export const rolesBody: TSchema = Type.Object({ roles: rolesSchema, keep: keepSchema("none ends") }, strict);
export const resetBody: TSchema = Type.Object({ days: daysSchema, keep: keepSchema("none ends") }, strict);

const officeChangeSchema = Type.Object(
  {
    office: registerName,
    party: hashSchema,
    how: oneOf(["joins", "leaves"], "Only a member of staff's passkey can join"),
  },
  strict,
);
export const appointmentsBody: TSchema = Type.Object(
  {
    register: registerName,
    changes: Type.Array(officeChangeSchema, { minItems: 1, maxItems: 256 }),
    isRecovery: Type.Optional(
      Type.Boolean({
        description:
          "Replaces ended passkeys whose approval is needed (docs/office-recovery.md). Only with the data folder's token. Until a second party has approved, or the announcement has run, it is refused with a `fault` such as `announced`",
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
    state: oneOf(
      ["held", "joining", "leaving", "stale"],
      "`joining` and `leaving` await approval. `stale`: a former passkey holds it, and no removal is proposed",
    ),
    isNeeded: Type.Boolean({
      description: "Whether no change of the register's offices can be approved without this key",
    }),
  },
);

const grantSchema = Type.Object({
  kind: oneOf(
    ["token", "certificate", "disclosure-link", "invitation", "enrollment-code"],
    "Invitations and enrollment codes end with the person's right to invite",
  ),
  id: Type.String(),
  name: Type.String({ description: "Empty for a disclosure link, unless the caller may export evidence" }),
  madeAt: timeSchema,
});

export const memberSchema: TSchema = defineResource(
  "StaffMember",
  "A person who signs in with a passkey or through a provider",
  {
    id: Type.String(),
    name: Type.String(),
    state: oneOf(["invited", "expired", "active", "left"], "`expired`: no passkey, and no link that works"),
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
    givenOut: Type.Array(grantSchema, { description: "What they have given out, and still works" }),
    keys: Type.Array(Type.String(), {
      description: "The names of the enrolled keys that are withdrawn when they leave",
    }),
    addedAt: timeSchema,
    expiresAt: Type.Optional(timeSchema),
    leftAt: Type.Optional(timeSchema),
  },
);

export const invitationSchema: TSchema = defineResource(
  "StaffInvitation",
  "A link that works once; it is not shown again",
  {
    link: Type.String(),
    expiresAt: timeSchema,
    person: memberSchema,
  },
);
