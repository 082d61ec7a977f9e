/** What the signed recipe of a redacted copy covers, mutes and cuts, in words. */
import type { Recipe } from "@attestry/core";
import { localeOf } from "@attestry/core/internal/format";
import { unchangedChannelsOf, withoutIdleRanges } from "@attestry/core/internal/released-time";
import type { Language } from "../../language.ts";
import { formatTimecode, type RecordingWords } from "./positions.ts";

type Line = readonly [text: string, reason?: string];

export function describeRecipe(words: RecordingWords, signedRecipe: Recipe, language: Language): Line[] {
  const recipe = withoutIdleRanges(signedRecipe);
  const labels = words.recipe;
  const formatRange = ({ from, to }: Pick<Recipe, "from" | "to">): string =>
    (from ?? to) === undefined
      ? labels.throughout
      : words.range(formatTimecode(from ?? 0, language), to === undefined ? labels.end : formatTimecode(to, language));
  return [
    ...(recipe.edits ?? []).map(
      ({ kind, pages, reason }) => [labels.edits[kind](pages.join(", "), pages.length), reason] as const,
    ),
    ...((recipe.from ?? recipe.to) === undefined ? [] : [[labels.released(formatRange(recipe))] as const]),
    ...(recipe.omittedTracks ?? []).map(({ channel, kind }) => [labels.omitted[kind](String(channel))] as const),
    ...(recipe.droppedSeconds
      ? [[labels.dropped(recipe.droppedSeconds.toLocaleString(localeOf(language)))] as const]
      : []),
    ...(recipe.without ?? []).map((cut) => [labels.cut(formatRange(cut))] as const),
    ...recipe.boxes.map((box) => {
      const areaFraction = Math.max(...box.moments.map(({ width, height }) => width * height));
      return [
        labels[box.fill ?? "solid"](`${Math.max(1, Math.round(100 * areaFraction))}`, formatRange(box)),
        box.reason,
      ] as const;
    }),
    ...recipe.mutes.map((mute) => [labels.muted(formatRange(mute)), mute.reason] as const),
    ...unchangedChannelsOf(recipe).map((channel) => [labels.unchanged(String(channel))] as const),
    ...(recipe.isConverted ? [[labels.converted] as const] : []),
    ...(recipe.reencoded ?? []).map((channel) => [labels.reencoded(String(channel))] as const),
  ];
}
