/** JSON schemas of the routes that show and search the log's entries. */

import {
  defineResource,
  hashSchema,
  issuerNameSchema,
  noExtraProperties,
  oneOf,
  textSchema,
  timeSchema,
  uintSchema,
  withDefault,
} from "@attestry/platform/internal/http";
import { Type } from "typebox";
import { entryStatuses } from "../../log/entry-status.ts";

export const indexParamsSchema = Type.Object({ index: uintSchema }, noExtraProperties);

export const certificateQuerySchema = Type.Object(
  { lang: Type.Optional(Type.Union([Type.Literal("en"), Type.Literal("es")], { default: "en" })) },
  noExtraProperties,
);

export const entryQuerySchema = Type.Object(
  {
    hash: Type.Optional(hashSchema),
    issuer: Type.Optional(issuerNameSchema),
    subject: Type.Optional(textSchema),
    relatesTo: Type.Optional(hashSchema),
    from: Type.Optional(timeSchema),
    to: Type.Optional(timeSchema),
    limit: withDefault(Type.Integer({ minimum: 1, maximum: 500 }), 100),
    cursor: Type.Optional(
      Type.String({ pattern: "^(0|[1-9][0-9]{0,14})$", description: "`next` of the previous page" }),
    ),
  },
  noExtraProperties,
);

export const entrySchema = defineResource("EntrySummary", "An entry of the log", {
  index: uintSchema,
  leafHash: hashSchema,
  hash: hashSchema,
  issuer: Type.String(),
  subject: Type.String(),
  issuedAt: Type.Optional({ ...timeSchema, description: "ISO 8601, by the issuer's clock" }),
  registeredAt: { ...timeSchema, description: "ISO 8601, by the log's clock" },
  inForce: Type.Optional(Type.Boolean({ description: "Whether `status` is `in_force`. Mirrors leave both out." })),
  status: Type.Optional(
    oneOf(entryStatuses, {
      description: "The notary's word on this entry. A `revocation` has the hash of the file that it revokes.",
    }),
  ),
  contentType: Type.Optional(Type.String()),
  relation: Type.Optional(
    Type.Object({
      kind: Type.Union([Type.Literal("supersedes"), Type.Literal("revokes")]),
      target: hashSchema,
      reason: Type.String(),
    }),
  ),
  original: Type.Optional({
    ...hashSchema,
    description: "For a sealed PDF: its hash before the signature or printed URL",
  }),
  after: Type.Optional(
    Type.Object(
      { origin: Type.String(), size: uintSchema, rootHash: hashSchema },
      { description: "The checkpoint that the statement quotes: it was signed after that" },
    ),
  ),
});
export const entryPageSchema = defineResource("EntryPage", "A page of entries", {
  entries: Type.Array(entrySchema),
  next: Type.Optional(Type.String()),
});
