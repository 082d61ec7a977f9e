/** What the signed recipe of a redacted copy covers, mutes and cuts. */
import type { Recipe } from "@attestry/core";
import type { VNode } from "preact";
import { useShell } from "../../shell.ts";
import { type RecordingWords, timeText } from "./positions.ts";
import "../../style/recording.scss";

export function RecipeList({ words, recipe }: { readonly words: RecordingWords; readonly recipe: Recipe }): VNode {
  const { language } = useShell();
  const said = words.recipe;
  const when = ({ from, to }: Pick<Recipe, "from" | "to">): string =>
    (from ?? to) === undefined
      ? said.throughout
      : words.range(timeText(from ?? 0, language), to === undefined ? said.end : timeText(to, language));
  const lines: (readonly [text: string, reason?: string])[] = [
    ...((recipe.from ?? recipe.to) === undefined ? [] : [[said.released(when(recipe))] as const]),
    ...(recipe.without ?? []).map((cut) => [said.cut(when(cut))] as const),
    ...recipe.boxes.map((box) => {
      const share = Math.max(...box.moments.map(({ width, height }) => width * height));
      return [said[box.fill ?? "solid"](`${Math.max(1, Math.round(100 * share))}`, when(box)), box.reason] as const;
    }),
    ...recipe.mutes.map((mute) => [said.muted(when(mute)), mute.reason] as const),
  ];
  return (
    <section class="recording" aria-labelledby="recipe">
      <h3 id="recipe">{said.heading}</h3>
      <ul class="recording__places">
        {lines.map(([text, reason], at) => (
          <li key={at}>
            {text}{" "}
            {reason !== undefined && (
              <>
                {said.reason} <q>{reason}</q>
              </>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
