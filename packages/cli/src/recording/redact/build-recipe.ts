/** Turns the options of `attestry clip`, and a recipe file, into one recipe. */
import { readFileSync } from "node:fs";
import { AttestryError, type Recipe, type RecipeBox, type RecordingSpan } from "@attestry/core";
import type { ClipChoice } from "@attestry/core/frames";
import { exactObject, fileErrorFactory, optionalList, parseSettings, v } from "@attestry/core/internal/schema";
import { fileError } from "../../file-errors.ts";

export interface RedactionRequest {
  readonly clipChoice: ClipChoice;
  /** Blurred as whole pictures, unless they are taken from `editedPath`. */
  readonly blurSpans: readonly RecordingSpan[];
  readonly muteSpans: readonly RecordingSpan[];
  /** The texts of `--box`. */
  readonly boxTexts: readonly string[];
  readonly recipeFile: string | undefined;
  readonly editedPath: string | undefined;
  readonly changedChannels: readonly number[] | undefined;
  readonly keepsEmbedded: boolean;
  readonly reason: string | undefined;
}

const numberSchema = v.pipe(v.number(), v.minValue(0), v.maxValue(1e7));
const rangeFields = { from: numberSchema, to: numberSchema };
const optionalRangeFields = { from: v.optional(numberSchema), to: v.optional(numberSchema) };
const momentSchema = exactObject({
  at: numberSchema,
  x: numberSchema,
  y: numberSchema,
  width: numberSchema,
  height: numberSchema,
});
const fillSchema = v.optional(v.picklist(["solid", "blur"]));
const recipeSchema = exactObject({
  boxes: optionalList(
    exactObject({ reason: v.string(), fill: fillSchema, ...optionalRangeFields, moments: v.array(momentSchema) }),
  ),
  mutes: optionalList(exactObject({ reason: v.string(), ...rangeFields })),
  ...optionalRangeFields,
  without: optionalList(exactObject(rangeFields)),
  channels: v.optional(v.array(numberSchema)),
  changed: v.optional(v.array(numberSchema)),
  keepsEmbedded: v.optional(v.boolean()),
  isConverted: v.optional(v.boolean()),
});

/** Options add to the file's lists, and override its other members. @throws USAGE, USAGE_FILE */
export function buildRecipe(request: RedactionRequest): Recipe {
  const { clipChoice, blurSpans, muteSpans, recipeFile, editedPath, reason = "" } = request;
  const fileRecipe: Recipe = recipeFile === undefined ? { boxes: [], mutes: [] } : readRecipe(recipeFile);
  const moments = [{ at: 0, x: 0, y: 0, width: 1, height: 1 }];
  const blurBoxes = blurSpans.map(({ from, to }): RecipeBox => ({ reason, fill: "blur", from, to, moments }));
  return {
    boxes: [
      ...fileRecipe.boxes,
      ...request.boxTexts.map((text) => parseBox(text, reason)),
      ...(editedPath === undefined ? blurBoxes : []),
    ],
    mutes: [...fileRecipe.mutes, ...muteSpans.map(({ from, to }) => ({ reason, from, to }))],
    from: clipChoice.from ?? fileRecipe.from,
    to: clipChoice.to ?? fileRecipe.to,
    without: [...(fileRecipe.without ?? []), ...(clipChoice.without ?? [])],
    channels: clipChoice.channels ?? fileRecipe.channels,
    changed: request.changedChannels ?? fileRecipe.changed,
    keepsEmbedded: request.keepsEmbedded || fileRecipe.keepsEmbedded,
    isConverted: fileRecipe.isConverted,
  };
}

function readRecipe(path: string): Recipe {
  let text: string;
  try {
    text = readFileSync(path, "utf8");
  } catch (error) {
    throw fileError(error, path, "read");
  }
  return parseSettings(text, recipeSchema, fileErrorFactory("USAGE_FILE", path));
}

function parseBox(text: string, reason: string): RecipeBox {
  if (!/^\d+(\.\d+)?(,\d+(\.\d+)?){3}$/.test(text))
    throw new AttestryError(
      "USAGE",
      `--box takes left, top, width and height in percent, like 40,10,20,25, not "${text}".`,
    );

  const percents = text.split(",").map(Number);
  // A recipe file has fractions. Read as percent, those give a speck in the upper left corner.
  if (percents.every((percent) => percent <= 1)) {
    const suggestion = percents.map((fraction) => Math.round(fraction * 10_000) / 100).join(",");
    throw new AttestryError(
      "USAGE",
      `--box is in percent, so ${text} would cover almost nothing. If those are fractions of the picture, use --box ${suggestion}`,
    );
  }

  const [x = 0, y = 0, width = 0, height = 0] = percents.map((percent) => percent / 100);
  return { reason, moments: [{ at: 0, x, y, width, height }] };
}
