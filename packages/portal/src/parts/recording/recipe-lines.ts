/** What the signed recipe of a redacted copy covers, mutes and cuts, in words. */
import type { Recipe } from "@attestry/core";
import type { Language } from "../../language.ts";
import { type RecordingWords, timeText } from "./positions.ts";

type Line = readonly [text: string, reason?: string];

export function recipeLines(words: RecordingWords, recipe: Recipe, language: Language): Line[] {
  const said = words.recipe;
  const when = ({ from, to }: Pick<Recipe, "from" | "to">): string =>
    (from ?? to) === undefined
      ? said.throughout
      : words.range(timeText(from ?? 0, language), to === undefined ? said.end : timeText(to, language));
  return [
    ...((recipe.from ?? recipe.to) === undefined ? [] : [[said.released(when(recipe))] as const]),
    ...(recipe.without ?? []).map((cut) => [said.cut(when(cut))] as const),
    ...recipe.boxes.map((box) => {
      const share = Math.max(...box.moments.map(({ width, height }) => width * height));
      return [said[box.fill ?? "solid"](`${Math.max(1, Math.round(100 * share))}`, when(box)), box.reason] as const;
    }),
    ...recipe.mutes.map((mute) => [said.muted(when(mute)), mute.reason] as const),
  ];
}
