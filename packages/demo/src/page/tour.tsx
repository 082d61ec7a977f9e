/** The tour: a Start button, the county's map, three numbered chapters, and everything else under "More". */
import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import { mainChapters, moreChapters } from "./chapters/chapter-pages.ts";
import { CountyView } from "./county-view.tsx";
import { DoorList } from "./doors/door-list.tsx";
import { Explore } from "./explore.tsx";
import { ChapterSection, expandChapter, NumberedTitle } from "./parts/chapter-section.tsx";
import { LanguageContext, useTexts } from "./parts/language.ts";
import type { ChapterPage } from "./parts/tour-step.tsx";

const en = {
  title: "Try to cheat Larkspur County",
  intro:
    "Attestry anchors a signed thumbprint of each record on a blockchain. The file itself stays off the blockchain, encrypted. The county is invented, but its systems are real and run on your computer.",
  start: "Start the five-minute tour",
  contents: "Chapters",
  next: "Next:",
  more: "More",
  moreIntro: "The five-minute tour ends here. Try these chapters and roles in any order.",
};
const es: typeof en = {
  title: "Intente engañar al condado de Larkspur",
  intro:
    "Attestry ancla una huella firmada de cada documento en una cadena de bloques. El archivo queda fuera de la cadena, cifrado. El condado es inventado, pero sus sistemas son reales y funcionan en su computadora.",
  start: "Iniciar el recorrido de cinco minutos",
  contents: "Capítulos",
  next: "Siguiente:",
  more: "Más",
  moreIntro: "Aquí termina el recorrido de cinco minutos. Pruebe estos capítulos y papeles en cualquier orden.",
};

interface TourProps {
  readonly finishedChapters: readonly string[];
}

export function Tour({ finishedChapters }: TourProps): VNode {
  const texts = useTexts({ en, es });
  const language = useContext(LanguageContext);

  function renderChapter(page: ChapterPage): VNode {
    const number = numberOf(page);
    const next = number === undefined ? undefined : mainChapters[number];
    return (
      <ChapterSection key={page.name} page={page} number={number} isFinished={finishedChapters.includes(page.name)}>
        {next && (
          <a class="button button--outline chapter__next" {...linkTo(next)}>
            {texts.next} {next.texts[language].shortTitle}
          </a>
        )}
      </ChapterSection>
    );
  }

  return (
    <>
      <div class="hero">
        <div class="sheet">
          <h1>{texts.title}</h1>
          <p class="intro">{texts.intro}</p>
          <nav class="start" aria-label={texts.contents}>
            <a class="button start__button" {...linkTo(mainChapters[0])}>
              {texts.start}
            </a>
            <Contents pages={mainChapters} finishedChapters={finishedChapters} />
            <a href="#more">{texts.more}</a>
          </nav>
        </div>
      </div>
      <div class="sheet">
        <CountyView />
      </div>
      {mainChapters.map(renderChapter)}
      <section id="more" class="hero hero--more" aria-labelledby="more-title">
        <div class="sheet">
          <h2 id="more-title">{texts.more}</h2>
          <p class="intro">{texts.moreIntro}</p>
          <Contents pages={moreChapters} finishedChapters={finishedChapters} />
          <DoorList />
        </div>
      </section>
      {moreChapters.map(renderChapter)}
      <Explore />
    </>
  );
}

function Contents({ pages, finishedChapters }: TourProps & { readonly pages: readonly ChapterPage[] }): VNode {
  const language = useContext(LanguageContext);
  return (
    <ol class="contents">
      {pages.map((page) => {
        const isFinished = finishedChapters.includes(page.name);
        return (
          <li key={page.name}>
            <a {...linkTo(page)} data-done={isFinished}>
              <NumberedTitle number={numberOf(page)} isFinished={isFinished} text={page.texts[language].shortTitle} />
            </a>
          </li>
        );
      })}
    </ol>
  );
}

/** The chapters under "More" have no number. */
function numberOf(page: ChapterPage): number | undefined {
  return mainChapters.includes(page) ? mainChapters.indexOf(page) + 1 : undefined;
}

function linkTo({ name }: ChapterPage): { readonly href: string; onClick(): void } {
  return { href: `#${name}`, onClick: () => expandChapter(name) };
}
