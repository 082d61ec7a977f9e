/**
 * A chapter on the page. It folds to its heading when the visitor has finished it and takes a step in another chapter.
 * Scrolling alone folds nothing, since the keyboard's focus or a screen reader may still be in the chapter.
 */
import type { ComponentChildren, VNode } from "preact";
import { Icon } from "./icon.tsx";
import { useTexts } from "./language.ts";
import type { ChapterPage } from "./tour-step.tsx";
import { useSessionState } from "./use-session-state.ts";

export interface ChapterSectionProps {
  readonly page: ChapterPage;
  readonly number: number | undefined;
  readonly isFinished: boolean;
  /** Shown at the chapter's end. */
  readonly children?: ComponentChildren;
}

export function ChapterSection({
  page: { name, texts, Body },
  number,
  isFinished,
  children,
}: ChapterSectionProps): VNode {
  const { title, intro, finishedSummary } = useTexts(texts);
  const [isOpen, setOpen] = useSessionState(`${name} open`, true);
  return (
    <section id={name} class="chapter" aria-labelledby={`${name}-title`}>
      <details
        class="sheet"
        open={isOpen}
        data-done={isFinished}
        onToggle={({ currentTarget: { open } }) => setOpen(() => open)}
        onSubmit={({ currentTarget }) => collapseFinishedChapters(currentTarget)}
      >
        <summary>
          <h2 id={`${name}-title`}>
            <NumberedTitle number={number} isFinished={isFinished} text={title} />
          </h2>
          {isFinished && <span class="chapter__outcome">{finishedSummary}</span>}
        </summary>
        <p class="intro">{intro}</p>
        <Body />
        {children}
      </details>
    </section>
  );
}

/** A chapter's name after its number, if it has one, or after a check mark once it is finished. */
export function NumberedTitle({
  number,
  isFinished,
  text,
}: Omit<ChapterSectionProps, "page" | "children"> & { readonly text: string }): VNode {
  const doneText = useTexts({ en: "done", es: "hecho" });
  const mark = isFinished ? <Icon name="check" size={18} /> : number;
  return (
    <>
      {mark && <span class="number">{mark}</span>} {text}
      {isFinished && <span class="unseen">, {doneText}</span>}
    </>
  );
}

/** Opens the chapter at once, so that a link which leads to it scrolls to the right place. */
export function expandChapter(name: string): void {
  document.querySelector(`#${name} > details`)?.setAttribute("open", "");
}

/** Folds the finished chapters that are out of sight, and keeps `current` where it is on the screen. */
function collapseFinishedChapters(current: HTMLDetailsElement): void {
  const topBefore = current.getBoundingClientRect().top;
  const chaptersToFold = [...document.querySelectorAll<HTMLDetailsElement>('.chapter > [data-done="true"]')].filter(
    (chapter) => {
      const { top, bottom } = chapter.getBoundingClientRect();
      const needsAttention = chapter.querySelector('[aria-busy="true"], [data-failure="true"]') !== null;
      return chapter !== current && !needsAttention && (bottom <= 0 || top >= innerHeight);
    },
  );
  for (const chapter of chaptersToFold) chapter.open = false;
  // Not every browser makes up for content that shrinks above the screen.
  const shift = current.getBoundingClientRect().top - topBefore;
  if (Math.abs(shift) >= 1) scrollBy({ top: shift, behavior: "instant" });
}
