/** Shared value schemas and route parameters of the register API. */

import { statedAreaPattern } from "@attestry/core/internal/area";
import { defineResource, oneOf } from "@attestry/platform/internal/http";
import { columnWidths } from "@attestry/platform/internal/sql";
import { type Static, type TBoolean, type TOptional, type TString, Type } from "typebox";

export const strict: { readonly additionalProperties: false } = { additionalProperties: false };
export const optionalText = (description: string): TOptional<TString> => Type.Optional(Type.String({ description }));
export const optionalFlag = (description: string): TOptional<TBoolean> => Type.Optional(Type.Boolean({ description }));

export const nameSchema = Type.String({ minLength: 1, maxLength: 64 });
/** Forbids NUL, which some databases cannot store in text. */
const noNulPattern = "^[^\\u0000]*$";
export const recordNumberSchema = Type.String({
  minLength: 1,
  maxLength: columnWidths.name,
  pattern: noNulPattern,
  description: `A record's number: 1 to ${columnWidths.name} characters, without NUL`,
});
export const hashSchema = Type.String({
  pattern: "^[0-9a-f]{64}$",
  description: "32 bytes, lower-case hexadecimal",
});
export const uintSchema = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
export const positiveIntSchema = Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER });
export const textSchema = Type.String({
  minLength: 1,
  maxLength: 512,
  pattern: noNulPattern,
  description: "1 to 512 characters, without NUL",
});
export const optionalLanguage = Type.Optional(oneOf(["en", "es"]));
export const timeSchema = Type.String({ description: "ISO 8601" });
/** A field's value. The limit is high, since a parcel's outline can be long. */
export const fieldValueSchema = Type.String({ minLength: 1, maxLength: 65_536 });
export const parcelSchema = defineResource(
  "RegisterParcel",
  "A parcel, with its `area` in whole square meters",
  {
    number: recordNumberSchema,
    area: Type.Optional(uintSchema),
    statedArea: Type.Optional(
      Type.String({
        pattern: statedAreaPattern.source,
        description: "The area as it was given, such as `5000 sq ft`. It must round to `area`, which you may leave out",
      }),
    ),
  },
  strict,
);

export const registerParams = Type.Object({ register: nameSchema }, strict);
export type RegisterParams = Static<typeof registerParams>;

export const recordParams = Type.Object({ register: nameSchema, number: recordNumberSchema }, strict);
export type RecordParams = Static<typeof recordParams>;

export const fileParams = Type.Object({ sha256: hashSchema }, strict);

/** The member of a response that says why the notary is behind. `addStaleResponseHook` sets it. */
export const behindSchema = optionalText(
  "Why the notary may lack entries of its log; the answer may then be out of date",
);

export const incompleteSchema = optionalFlag(
  "The notary is still indexing, so records may be missing. Ask again shortly",
);

export const underReviewSchema = optionalFlag(
  "The office's own system differs from the record, and an officer has yet to decide",
);

export const correctionSetSchema = Type.Optional({
  ...positiveIntSchema,
  description: "For the corrections of a whole import: the first application of their set",
});

export const bilingualSchema = Type.Object({ en: Type.String(), es: Type.String() });
