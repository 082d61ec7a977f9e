/** The schemas that the routes of working copies and redactions share. */

import { maxScanPages } from "@attestry/notary/internal/scans";
import { defineResource } from "@attestry/platform/internal/http";
import { refSchema, strict } from "@attestry/vault/internal/routes";
import { Type } from "typebox";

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
const fill = Type.Optional(Type.Enum(["solid", "blur"], { type: "string", description: "Default: solid" }));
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

export const purposeSchema = Type.String({ minLength: 1, maxLength: 512 });

export const pageNumberSchema = Type.Integer({ minimum: 1, maximum: maxScanPages });
export const turnsSchema = Type.Integer({ minimum: 0, maximum: 3, description: "Quarter turns, clockwise" });

const page = pageNumberSchema;
const offsetSchema = Type.Number({ minimum: 0, maximum: 1, description: "Share of the page as it is turned" });
const lengthSchema = Type.Number({ exclusiveMinimum: 0, maximum: 1 });
const areaSchema = Type.Object(
  { page, left: offsetSchema, top: offsetSchema, width: lengthSchema, height: lengthSchema, reason },
  strict,
);
const pagesSchema = Type.Object(
  {
    areas: Type.Array(areaSchema, { maxItems: 5000 }),
    removed: Type.Optional(Type.Array(Type.Object({ page, reason }, strict), { maxItems: maxScanPages })),
    turned: Type.Optional(Type.Array(Type.Object({ page, turns: turnsSchema }, strict), { maxItems: maxScanPages })),
  },
  { ...strict, description: "For a PDF or scan. Pages are those of the original, from 1" },
);
const elsewhereSchema = Type.Object(
  { file: refSchema, reason },
  { ...strict, description: "A stored file that was redacted elsewhere, and is filed on your word" },
);

export const redactionBody = Type.Object(
  {
    purpose: purposeSchema,
    recipe: Type.Optional(recipeSchema),
    pages: Type.Optional(pagesSchema),
    elsewhere: Type.Optional(elsewhereSchema),
  },
  { ...strict, description: "It has one of `recipe`, `pages` and `elsewhere`" },
);

export const progressSchema = Type.Optional(
  Type.Number({ description: "From 0 to 1. Missing while others come first" }),
);

export const failureSchema = Type.Optional(
  defineResource("MediaFailure", "Why a file was not decoded or rendered", {
    code: Type.String(),
    message: Type.String(),
    problem: Type.Optional(Type.String({ description: "Such as no_ffmpeg, format, damaged or too_large" })),
  }),
);
