/** The frame: header, the open page, footer. Links within the portal change the page without reloading the document. */

import type { VNode } from "preact";
import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import { siteName } from "./agency.ts";
import { chooseLanguage, currentLanguage, type Language } from "./language.ts";
import { isMirror } from "./mirror.ts";
import { findPage, missingPage, type OpenPage } from "./pages.ts";
import { Footer } from "./parts/footer.tsx";
import { Header } from "./parts/header.tsx";
import { TimeZoneNote } from "./parts/time.tsx";
import { Unloaded } from "./parts/unloaded.tsx";
import { type CommonWords, ShellContext } from "./shell.ts";

const commonWords: Readonly<Record<Language, () => Promise<{ readonly words: CommonWords }>>> = {
  en: () => import("./words/en/common.ts"),
  es: () => import("./words/es/common.ts"),
};

interface Shown extends OpenPage {
  readonly language: Language;
  readonly common: CommonWords;
  readonly name: string;
}

export function App(): VNode | null {
  const [shown, setShown] = useState<Shown>();
  const [failed, setFailed] = useState(false);
  const main = useRef<HTMLElement>(null);
  const latestRequest = useRef(0);

  const show = useCallback(async (moved: boolean): Promise<void> => {
    latestRequest.current += 1;
    const own = latestRequest.current;
    try {
      const next = await open(currentLanguage());
      if (latestRequest.current !== own) return; // the user has navigated on meanwhile
      document.documentElement.lang = next.language;
      document.title = `${next.title} | ${siteName}`;
      setFailed(false);
      setShown(next);
      // Screen readers continue at the start of the new page.
      if (moved) main.current?.focus();
      if (moved) scrollTo(0, 0);
    } catch {
      setFailed(true); // harmless: reported
    }
  }, []);

  const navigate = useCallback(
    (href: string): void => {
      const url = new URL(href, location.href);
      const language = new URLSearchParams(location.search).get("lang");
      if (language !== null && !url.searchParams.has("lang")) url.searchParams.set("lang", language);
      history.pushState(null, "", url);
      void show(true);
    },
    [show],
  );

  useEffect(() => {
    const back = (): void => void show(true);
    const click = (event: MouseEvent): void => {
      const href = linkOf(event);
      if (href === undefined) return;
      event.preventDefault();
      navigate(href);
    };
    addEventListener("popstate", back);
    document.addEventListener("click", click);
    void show(false);
    return () => {
      removeEventListener("popstate", back);
      document.removeEventListener("click", click);
    };
  }, [show, navigate]);

  if (shown === undefined) return failed ? <Unloaded /> : null;
  const speak = (language: Language): void => {
    chooseLanguage(language);
    void show(false);
  };
  const { language, common, name, content } = shown;
  return (
    <ShellContext.Provider value={{ language, words: common, page: name, navigate, speak }}>
      <a class="usa-skipnav" href="#main">
        {common.skip}
      </a>
      <Header />
      <main id="main" class="sheet page" tabIndex={-1} ref={main}>
        {failed && <Unloaded />}
        {content}
        <TimeZoneNote class="on-paper" />
      </main>
      <Footer />
    </ShellContext.Provider>
  );
}

async function open(language: Language): Promise<Shown> {
  const url = new URL(location.href);
  const found = findPage(isMirror ? new URL(`/${url.search}`, url) : url) ?? {
    page: missingPage,
    route: { path: url.pathname, query: url.searchParams, parts: {} },
  };
  const [{ words: common }, page] = await Promise.all([
    commonWords[language](),
    found.page.open(language, found.route),
  ]);
  return { ...page, language, common, name: found.page.name };
}

/** The target of a click, if it is a page of the portal and the user did not ask for a new tab or a download. */
function linkOf(event: MouseEvent): string | undefined {
  const link = event.target instanceof Element ? event.target.closest("a") : null;
  const special = event.defaultPrevented || event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey;
  if (link === null || special || event.altKey || link.target !== "" || link.hasAttribute("download")) return undefined;
  const url = new URL(link.href);
  const isHere = url.pathname === location.pathname && url.search === location.search && url.hash !== "";
  return url.origin === location.origin && !isMirror && !isHere && findPage(url) !== undefined ? link.href : undefined;
}
