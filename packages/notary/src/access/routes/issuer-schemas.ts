/** JSON schemas of the routes that enroll, list and revoke issuers. */
import { issuerId } from "@attestry/core/client";
import {
  defineResource,
  issuerNameSchema,
  noExtraProperties,
  textSchema,
  timeSchema,
} from "@attestry/platform/internal/http";
import { Type } from "typebox";

const holder = Type.String({
  minLength: 1,
  maxLength: 200,
  description:
    "The name of the member of staff whose key it is: it ends when they leave. Not public. Default: `issuer`",
});
export const issuerBody = Type.Union(
  [
    Type.Object(
      {
        issuer: Type.Optional(issuerNameSchema),
        key: Type.String({ maxLength: 2000, description: "COSE_Key, base64url" }),
        holder: Type.Optional(holder),
      },
      noExtraProperties,
    ),
    Type.Object(
      {
        issuer: Type.Optional(issuerNameSchema),
        certificateRoot: Type.String({ maxLength: 32_768, description: "X.509, PEM" }),
      },
      noExtraProperties,
    ),
  ],
  { description: "Either `key` or `certificateRoot`; `issuer` if it has a name" },
);

export const issuerParams = Type.Object({ id: Type.String({ ...issuerId }) }, noExtraProperties);

const since = Type.String({
  maxLength: 40,
  description: "ISO 8601: when the key may have been lost. Earlier registrations remain valid. Default: now",
});
export const revokeIssuerBody = Type.Object({ reason: textSchema, since: Type.Optional(since) }, noExtraProperties);

export const issuerSchema = defineResource("EnrolledIssuer", "A key or root that may sign statements", {
  id: Type.String(),
  issuer: Type.Optional(
    Type.String({ description: "Absent for a root whose certificates may use any of their names" }),
  ),
  kind: Type.Union([Type.Literal("key"), Type.Literal("root")]),
  thumbprint: Type.String(),
  enrolledAt: timeSchema,
  isNotary: Type.Optional(Type.Boolean({ description: "True for the notary's own key, which cannot be revoked" })),
  revokedAt: Type.Optional(timeSchema),
  reason: Type.Optional(Type.String()),
});
export const issuerList = Type.Object({ issuers: Type.Array(issuerSchema) });
