/** The demo's page: a frame with the tour's shared state, around the tour or the county's sent email. */
import "@attestry/portal/internal/polyfills";
import { render, type VNode } from "preact";
import { useCallback, useEffect, useState } from "preact/hooks";
import type { DemoState } from "../stage/tour-protocol.ts";
import { MailList } from "./mail-list.tsx";
import { Icon } from "./parts/icon.tsx";
import { initialLanguage, type Language, LanguageContext, languageNames, saveLanguage } from "./parts/language.ts";
import { callApi, TourContext, useRemote } from "./parts/tour-client.ts";
import { useSessionStateFor } from "./parts/use-session-state.ts";
import { Tour } from "./tour.tsx";

const en = {
  documentTitle: "Tour of the demo | Attestry",
  banner: "An invented county that runs only on this computer.",
  portal: "Portal",
  mail: "Outbox",
  back: "Back to the tour",
  language: "Language",
  stopped: "The county’s server is stopped.",
  start: "Start it again",
  demoUnreachable: "The demo is not responding. Start it again in your terminal.",
  retry: "Try again",
  preparing: "The sales and court orders on the map are being prepared. They will appear in a moment.",
  notPrepared: "The sample data could not be completed. Stop the demo in your terminal, and start it again.",
};
const es: typeof en = {
  documentTitle: "Recorrido de la demo | Attestry",
  banner: "Un condado inventado, solo en esta computadora.",
  portal: "Portal",
  mail: "Correo",
  back: "Volver al recorrido",
  language: "Idioma",
  stopped: "El servidor del condado está detenido.",
  start: "Iniciarlo de nuevo",
  demoUnreachable: "La demo no responde. Iníciela de nuevo en su terminal.",
  retry: "Reintentar",
  preparing: "Se están preparando las ventas y las órdenes judiciales del mapa. Aparecerán en un momento.",
  notPrepared: "No se pudieron completar los datos de ejemplo. Detenga la demo en su terminal e iníciela de nuevo.",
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
  const mapData = demoState?.mapData;
  const isPreparing = mapData?.state === "filling";
  useEffect(() => {
    // The answer comes when the work ends. The reloaded state then shows the result, or that the demo is gone.
    if (isPreparing) void callApi("map-data").then(notifyChange, notifyChange);
  }, [isPreparing, notifyChange]);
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
            {isPreparing && error === undefined && <p>{texts.preparing}</p>}
            {mapData?.state === "failed" && (
              <p>
                {texts.notPrepared} <span lang="en">{mapData.problem}</span>
              </p>
            )}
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
