/** The tour's page: the doors, the county's map, the chapters, and where to go next. It also shows the county's mail. */
import { render, type VNode } from "preact";
import { useCallback, useContext, useEffect, useState } from "preact/hooks";
import type { DemoState } from "../stage/tour-protocol.ts";
import { chapterPages } from "./chapters/chapter-pages.ts";
import { CountyView } from "./county-view.tsx";
import { DoorList } from "./doors/door-list.tsx";
import { Explore } from "./explore.tsx";
import { MailList } from "./mail-list.tsx";
import { ChapterSection, expandChapter, NumberedTitle } from "./parts/chapter-section.tsx";
import { Icon } from "./parts/icon.tsx";
import {
  initialLanguage,
  type Language,
  LanguageContext,
  languageNames,
  saveLanguage,
  useTexts,
} from "./parts/language.ts";
import { callApi, TourContext, useRemote } from "./parts/tour-client.ts";
import { useSessionStateFor } from "./parts/use-session-state.ts";
import { ShortTourLink, shortTour } from "./short-tour.tsx";

const en = {
  documentTitle: "Tour of the demo | Attestry",
  banner: "An invented county, on this computer alone.",
  portal: "Portal",
  mail: "Sent mail",
  back: "Back to the tour",
  language: "Language",
  title: "Try to cheat Larkspur County",
  intro:
    "Attestry anchors each record’s signed thumbprint on a blockchain, and keeps the file off the chain, encrypted. A neighboring office confirms the history, so nobody can change it unnoticed. Both offices are invented. Their systems are real, and run on your computer.",
  chapters: "The five-minute tour: chapters 1, 3 and 5",
  stopped: "The county’s server is stopped.",
  start: "Start it",
  demoUnreachable: "The demo does not answer. Start it again in your terminal.",
  retry: "Try again",
};
const es: typeof en = {
  documentTitle: "Recorrido de la demo | Attestry",
  banner: "Un condado inventado, solo en esta computadora.",
  portal: "Portal",
  mail: "Correo",
  back: "Volver al recorrido",
  language: "Idioma",
  title: "Intente engañar al condado de Larkspur",
  intro:
    "Attestry ancla la huella firmada de cada documento en una cadena de bloques y guarda el archivo aparte, cifrado. Una oficina vecina confirma el historial: nadie puede cambiarlo sin que se note. Ambas oficinas son inventadas. Sus sistemas son reales y funcionan en su computadora.",
  chapters: "En cinco minutos: capítulos 1, 3 y 5",
  stopped: "El servidor del condado está detenido.",
  start: "Iniciarlo",
  demoUnreachable: "La demo no responde. Iníciela de nuevo en su terminal.",
  retry: "Reintentar",
};

const isMailPage = location.pathname === "/tour/mail";

function App(): VNode {
  const [language, setLanguage] = useState(initialLanguage);
  const texts = { en, es }[language];
  const [changeCount, setChangeCount] = useState(0);
  const notifyChange = useCallback(() => setChangeCount((count) => count + 1), []);
  const { value: demoState, error } = useRemote<DemoState>("demo", changeCount);
  const [finishedChapters, setFinishedChapters] = useSessionStateFor<readonly string[]>(
    demoState?.county,
    "finished",
    [],
  );
  const markChapterFinished = useCallback(
    (name: string) => setFinishedChapters((names) => [...new Set([...names, name])]),
    [setFinishedChapters],
  );
  useEffect(() => {
    // The visitor may come back from a terminal, or from the portal.
    addEventListener("focus", notifyChange);
    return () => removeEventListener("focus", notifyChange);
  }, [notifyChange]);
  useEffect(() => {
    document.documentElement.lang = language;
    document.title = texts.documentTitle;
  }, [language, texts]);
  const changeLanguage = (newLanguage: Language): void => {
    saveLanguage(newLanguage);
    setLanguage(newLanguage);
  };
  const startNotary = (): void => void callApi("notary/start", "POST").then(notifyChange, notifyChange);
  return (
    <LanguageContext.Provider value={language}>
      <TourContext.Provider value={{ demoState, changeCount, notifyChange, markChapterFinished }}>
        <aside class="demo-banner" aria-label="Demo">
          <p>
            <strong>Demo</strong> {texts.banner}{" "}
            {isMailPage ? <a href="/tour">{texts.back}</a> : <a href="/tour/mail">{texts.mail}</a>}
          </p>
        </aside>
        <Header language={language} onLanguageChange={changeLanguage} />
        <main>
          {isMailPage ? <MailList /> : <Tour finishedChapters={finishedChapters} />}
          <div class="notice" role="status">
            {error !== undefined ? (
              <p>
                {texts.demoUnreachable}{" "}
                <button type="button" class="button" onClick={notifyChange}>
                  {texts.retry}
                </button>
              </p>
            ) : (
              demoState?.isRunning === false && (
                <p>
                  {texts.stopped}{" "}
                  <button type="button" class="button" onClick={startNotary}>
                    {texts.start}
                  </button>
                </p>
              )
            )}
          </div>
        </main>
      </TourContext.Provider>
    </LanguageContext.Provider>
  );
}

function Tour({ finishedChapters }: { readonly finishedChapters: readonly string[] }): VNode {
  const texts = useTexts({ en, es });
  const language = useContext(LanguageContext);
  return (
    <>
      <div class="hero">
        <div class="sheet">
          <h1>{texts.title}</h1>
          <p class="intro">{texts.intro}</p>
          <nav aria-labelledby="contents-title">
            <h2 id="contents-title">{texts.chapters}</h2>
            <ol class="contents">
              {chapterPages.map(({ name, texts: chapterTexts }, index) => (
                <li key={name} data-short-tour={shortTour.includes(name)}>
                  <a href={`#${name}`} data-done={finishedChapters.includes(name)} onClick={() => expandChapter(name)}>
                    <NumberedTitle
                      number={index + 1}
                      isFinished={finishedChapters.includes(name)}
                      text={chapterTexts[language].shortTitle}
                    />
                  </a>
                </li>
              ))}
            </ol>
          </nav>
          <DoorList />
        </div>
      </div>
      <div class="sheet">
        <CountyView />
      </div>
      {chapterPages.map((page, index) => (
        <ChapterSection
          key={page.name}
          page={page}
          number={index + 1}
          isFinished={finishedChapters.includes(page.name)}
        >
          <ShortTourLink chapter={page.name} />
        </ChapterSection>
      ))}
      <Explore />
    </>
  );
}

function Header({
  language,
  onLanguageChange,
}: {
  readonly language: Language;
  onLanguageChange(language: Language): void;
}): VNode {
  const texts = { en, es }[language];
  return (
    <header class="header">
      <div class="sheet">
        <span class="header__name">
          <Icon name="seal" size={32} /> Attestry
        </span>
        <a href="/" target="portal">
          {texts.portal}
        </a>
        <fieldset>
          <legend class="unseen">{texts.language}</legend>
          {(Object.keys(languageNames) as Language[]).map((code) => (
            <button
              key={code}
              type="button"
              lang={code}
              aria-pressed={code === language}
              onClick={() => onLanguageChange(code)}
            >
              {languageNames[code]}
            </button>
          ))}
        </fieldset>
      </div>
    </header>
  );
}

const root = document.querySelector("#app");
// The county's passkeys belong to the host name, and browsers have none for an IP address.
if (location.hostname === "127.0.0.1") location.replace(location.href.replace("127.0.0.1", "localhost"));
else if (root !== null && frameElement === null) render(<App />, root);
