/** The strip above the portal for a visitor who came through a door: who they are, what to try, and the way back. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { doorTexts } from "../doors/door-texts.ts";
import { initialLanguage, type Language } from "../parts/language.ts";
import type { Visit } from "../parts/visit.ts";
import { counterPath, offerSampleScan } from "./sample-input.ts";

const en = {
  youAre: (name: string, role: string) => `You are ${name}, ${role}.`,
  skip: "Skip to main content",
  work: "Your task",
  scan: "Take a sample scan",
  scanFailed: "No sample scan is available right now.",
  mail: "Outbox",
  back: "Back to the tour",
};
const es: typeof en = {
  youAre: (name, role) => `Usted es ${name} (${role}).`,
  skip: "Saltar al contenido principal",
  work: "Su tarea",
  scan: "Tomar un escaneo",
  scanFailed: "La demo no tiene ahora ningún escaneo.",
  mail: "Correo",
  back: "Volver al recorrido",
};
const scanFragment = "#sample-scan";

export function VisitBanner({ visit: { door, name, path } }: { readonly visit: Visit }): VNode {
  const language = usePageLanguage();
  const texts = { en, es }[language];
  const { role, task } = doorTexts[language][door];
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    if (location.hash !== scanFragment) return;
    history.replaceState(history.state, "", location.pathname + location.search);
    offerSampleScan().catch(() => setFailed(true)); // harmless: reported
  }, []);
  // The page is loaded anew, so that the form of an earlier scan is gone.
  const takeScan = (): void => {
    history.pushState(null, "", counterPath + scanFragment);
    location.reload();
  };
  return (
    <div class="demo-visit">
      <a class="usa-skipnav" href="#main">
        {texts.skip}
      </a>
      <p>
        <strong>Demo</strong> <b>{texts.youAre(name, role)}</b> {task}{" "}
        <span role="alert">{hasFailed && texts.scanFailed}</span>
      </p>
      <p class="demo-visit__links">
        {door === "clerk" && (
          <button type="button" onClick={takeScan}>
            {texts.scan}
          </button>
        )}
        {door !== "clerk" && <a href={path}>{texts.work}</a>}
        <a href="/tour/mail">{texts.mail}</a>
        <a href="/tour#more">{texts.back}</a>
      </p>
    </div>
  );
}

/** Follows the portal's choice of language. */
function usePageLanguage(): Language {
  const [language, setLanguage] = useState(initialLanguage);
  useEffect(() => {
    const observer = new MutationObserver(() => setLanguage(initialLanguage()));
    observer.observe(document.documentElement, { attributeFilter: ["lang"] });
    return () => observer.disconnect();
  }, []);
  return language;
}
