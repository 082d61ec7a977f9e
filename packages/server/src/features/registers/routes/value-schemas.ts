/** Shared value schemas and route parameters of the register API. */
import { type TBoolean, type TOptional, type TSchema, type TString, Type } from "typebox";
import { columnWidths } from "../../../platform/db/sql/dialect.ts";
import { defineResource } from "../../../platform/http/resource.ts";

export const strict: { readonly additionalProperties: false } = { additionalProperties: false };
export const nameSchema: TSchema = Type.String({ minLength: 1, maxLength: 64 });
/** Forbids NUL, which some databases cannot store in text. */
const noNulPattern = "^[^\\u0000]*$";
export const recordNumberSchema: TSchema = Type.String({
  minLength: 1,
  maxLength: columnWidths.name,
  pattern: noNulPattern,
  description: `A record's number: 1 to ${columnWidths.name} characters, without NUL`,
});
export const hashSchema: TSchema = Type.String({
  pattern: "^[0-9a-f]{64}$",
  description: "32 bytes, lower-case hexadecimal",
});
export const uintSchema: TSchema = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
export const positiveIntSchema: TSchema = Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER });
export const textSchema: TSchema = Type.String({
  minLength: 1,
  maxLength: 512,
  pattern: noNulPattern,
  description: "1 to 512 characters, without NUL",
});
export const timeSchema: TSchema = Type.String({ description: "ISO 8601" });
/** A field's value. The limit is high, since a parcel's outline can be long. */
export const fieldValueSchema: TSchema = Type.String({ minLength: 1, maxLength: 65_536 });
export const parcelSchema: TSchema = defineResource(
  "RegisterParcel",
  "A parcel, with its area in square metres",
  { number: recordNumberSchema, area: Type.Optional(uintSchema) },
  strict,
);

export interface RegisterParams {
  readonly register: string;
}
export const registerParams: TSchema = Type.Object({ register: nameSchema }, strict);

export interface RecordParams extends RegisterParams {
  readonly number: string;
}
export const recordParams: TSchema = Type.Object({ register: nameSchema, number: recordNumberSchema }, strict);

/** The member of a response that says why the notary is behind. `addStaleResponseHook` sets it. */
export const behindSchema: TOptional<TString> = Type.Optional(
  Type.String({ description: "Why the notary may lack entries of its log; the answer may then be out of date" }),
);

export const incompleteSchema: TOptional<TBoolean> = Type.Optional(
  Type.Boolean({ description: "The notary is still indexing, so records may be missing. Ask again shortly" }),
);

export const underReviewSchema: TSchema = Type.Optional(
  Type.Boolean({ description: "The office's own system differs from the record, and an officer has yet to decide" }),
);
