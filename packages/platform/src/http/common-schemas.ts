/** JSON schemas that the routes of our own API share: common fields, and errors. */
import type { Static, TSchema } from "typebox";
import { type TSchemaOptions, type TUnsafe, Type } from "typebox";

export const uintSchema = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
export const hashSchema = Type.String({
  pattern: "^[0-9a-f]{64}$",
  description: "32 bytes, lower-case hexadecimal",
});
export const textSchema = Type.String({ minLength: 1, maxLength: 512 });
export const issuerNameSchema = Type.String({ minLength: 1, maxLength: 8192 });
export const timeSchema = Type.String({ maxLength: 40, description: "ISO 8601, e.g. 2026-11-22T10:00:00Z" });
export const noExtraProperties = { additionalProperties: false } as const;

/** One of these texts. The refusal of any other lists them. */
export function oneOf<const Value extends string>(values: readonly Value[], options?: TSchemaOptions): TUnsafe<Value> {
  const literals = values.map((value) => Type.Literal(value));
  return Type.Unsafe<Value>(Type.Union(literals, options));
}

/** A query's member that the handler reads leniently, whatever it is. It is a list if the address repeats it. */
export const uncheckedSchema = Type.Optional(Type.Unknown());

/** A member that a client may leave out. The handler always has it, since the validator fills in the default. */
export function withDefault<Schema extends TSchema>(schema: Schema, value: Static<Schema>): Schema {
  return Type.Optional({ ...schema, default: value }) as Schema;
}

export const problemSchema = Type.Object(
  {
    status: Type.Integer(),
    code: Type.String({ description: "Stable; the list is in docs/reference/errors.md" }),
    title: Type.String(),
    detail: Type.String(),
    data: Type.Optional(
      Type.Object(
        {
          holds: Type.Optional(Type.Array(Type.String())),
          recordClass: Type.Optional(Type.String()),
          retainUntil: Type.Optional(timeSchema),
        },
        {
          description: "With POLICY_RETAINED: the legal holds on the record, or its class and the end of its retention",
        },
      ),
    ),
  },
  { description: "RFC 9457 problem document" },
);

/** The `security` of a route that needs no permission, but answers differently to a token. */
export const optionalTokenSecurity: Record<string, string[]>[] = [{ token: [] }, {}];
