/** The schemas that the routes of working copies and redactions share. */
import { type TSchema, Type } from "typebox";
import { defineResource } from "../../../platform/http/resource.ts";
import { strict } from "../../vault/routes/vault-schemas.ts";

const secondsSchema = Type.Number({ minimum: 0, maximum: 1e7, description: "Seconds of the recording" });
const fractionSchema = Type.Number({ minimum: 0, maximum: 1, description: "Share of the picture as it is shown" });
const reason = Type.String({ minLength: 1, maxLength: 512, description: "Public in the log" });
const rangeProperties = { from: secondsSchema, to: secondsSchema };
const optionalRangeProperties = { from: Type.Optional(secondsSchema), to: Type.Optional(secondsSchema) };
const moments = Type.Array(
  Type.Object(
    { at: secondsSchema, x: fractionSchema, y: fractionSchema, width: fractionSchema, height: fractionSchema },
    strict,
  ),
);
const fill = Type.Optional(Type.String({ enum: ["solid", "blur"], description: "Default: solid" }));
const channels = Type.Optional(Type.Array(Type.Integer({ minimum: 1, maximum: 64 })));
const recipeSchema = Type.Object(
  {
    boxes: Type.Array(Type.Object({ reason, fill, ...optionalRangeProperties, moments }, strict)),
    mutes: Type.Array(Type.Object({ reason, ...rangeProperties }, strict)),
    ...optionalRangeProperties,
    without: Type.Optional(Type.Array(Type.Object(rangeProperties, strict))),
    channels,
    changed: channels,
    keepsEmbedded: Type.Optional(Type.Boolean()),
    isConverted: Type.Optional(
      Type.Boolean({ description: "Encodes the whole file anew. Times count from its start" }),
    ),
  },
  strict,
);

export const purposeSchema: TSchema = Type.String({ minLength: 1, maxLength: 512 });

export const redactionBody: TSchema = Type.Object({ purpose: purposeSchema, recipe: recipeSchema }, strict);

export const progressSchema: TSchema = Type.Optional(
  Type.Number({ description: "From 0 to 1. Missing while others come first" }),
);

export const failureSchema: TSchema = Type.Optional(
  defineResource("MediaFailure", "Why a file was not decoded or rendered", {
    code: Type.String(),
    message: Type.String(),
    problem: Type.Optional(Type.String({ description: "Such as no_ffmpeg, format, damaged or too_large" })),
  }),
);
