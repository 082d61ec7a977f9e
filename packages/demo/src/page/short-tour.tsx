/** The five-minute path through the tour: each of its chapters ends with a link to the next. */
import type { VNode } from "preact";
import { expandChapter } from "./parts/chapter-section.tsx";
import { useTexts } from "./parts/language.ts";

/** The heading of the tour's contents names these chapters by their numbers. */
export const shortTour: readonly string[] = ["deed", "insider", "video"];

const en = {
  next: "Continue the five-minute tour",
  end: "The five-minute tour ends here. Take another chapter, or",
  explore: "look around",
};
const es: typeof en = {
  next: "Siga el recorrido de cinco minutos",
  end: "Aquí termina el recorrido de cinco minutos. Elija otro capítulo, o",
  explore: "eche un vistazo",
};

export function ShortTourLink({ chapter }: { readonly chapter: string }): VNode | null {
  const texts = useTexts({ en, es });
  if (!shortTour.includes(chapter)) return null;
  const next = shortTour[shortTour.indexOf(chapter) + 1];
  return (
    <p class="short-tour">
      {next === undefined ? (
        <>
          {texts.end} <a href="#explore">{texts.explore}</a>.
        </>
      ) : (
        <a href={`#${next}`} onClick={() => expandChapter(next)}>
          {texts.next}
        </a>
      )}
    </p>
  );
}
