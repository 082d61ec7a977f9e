/** The frame: header, the open page, footer. Links within the portal change the page without reloading the document. */

import { Fragment, type VNode } from "preact";
import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import { frontPage } from "./define-page.ts";
import { focusErrorAfterSubmit } from "./form-errors.ts";
import { chooseLanguage, currentLanguage, type Language } from "./language.ts";
import { isMirror } from "./mirror.ts";
import type { LoadedPage, PageEntry } from "./page-entry.ts";
import type { Route } from "./page-props.ts";
import { Footer } from "./parts/footer.tsx";
import { Header } from "./parts/header.tsx";
import { LoadError } from "./parts/load-error.tsx";
import { TimeZoneNote } from "./parts/time.tsx";
import { loadPolyfills } from "./polyfills/load-polyfills.ts";
import { type CommonWords, ShellContext } from "./shell.ts";
import { useTabTitle } from "./use-tab-title.ts";

const commonWordLoaders: Readonly<Record<Language, () => Promise<{ readonly words: CommonWords }>>> = {
  en: () => import("./words/en/common.ts"),
  es: () => import("./words/es/common.ts"),
};

const loadInnerFrame = () => import("./inner-frame.ts");

interface ShownPage extends LoadedPage {
  readonly language: Language;
  readonly commonWords: CommonWords;
  readonly name: string;
  readonly url: URL;
}

export function App(): VNode | null {
  const [shownPage, setShownPage] = useState<ShownPage>();
  const [hasFailed, setHasFailed] = useState(false);
  const [openingCount, setOpeningCount] = useState(0);
  const mainRef = useRef<HTMLElement>(null);
  const latestRequest = useRef(0);
  useTabTitle(mainRef, shownPage?.title);

  const showPage = useCallback(async (hasNavigated: boolean): Promise<void> => {
    latestRequest.current += 1;
    const requestId = latestRequest.current;
    try {
      const next = await loadPage(currentLanguage());
      if (latestRequest.current !== requestId) return; // the user has navigated on meanwhile
      document.documentElement.lang = next.language;
      setHasFailed(false);
      setShownPage(next);
      // Screen readers continue at the start of the new page.
      if (hasNavigated) mainRef.current?.focus();
      if (hasNavigated) scrollTo(0, 0);
    } catch {
      setHasFailed(true); // harmless: reported
    }
  }, []);

  const navigate = useCallback(
    (href: string): void => {
      const url = new URL(href, location.href);
      const language = new URLSearchParams(location.search).get("lang");
      if (language !== null && !url.searchParams.has("lang")) url.searchParams.set("lang", language);
      loadInnerFrame().then(
        ({ encryptTypedValues }) => {
          history.pushState(null, "", encryptTypedValues(url));
          return showPage(true);
        },
        () => setHasFailed(true), // harmless: reported
      );
    },
    [showPage],
  );

  useEffect(() => {
    const onPopState = (): void => void showPage(true);
    const onClick = (event: MouseEvent): void => {
      const url = findOwnLinkTarget(event);
      if (url === undefined) return;
      event.preventDefault();
      const leave = (): void => location.assign(url);
      // harmless: reported; the browser says why the address does not load
      loadInnerFrame().then(({ findPage }) => (findPage(url) === undefined ? leave() : navigate(url.href)), leave);
    };
    addEventListener("popstate", onPopState);
    document.addEventListener("click", onClick);
    document.addEventListener("submit", focusErrorAfterSubmit, true);
    void showPage(false);
    return () => {
      removeEventListener("popstate", onPopState);
      document.removeEventListener("click", onClick);
      document.removeEventListener("submit", focusErrorAfterSubmit, true);
    };
  }, [showPage, navigate]);

  if (shownPage === undefined) return hasFailed ? <LoadError /> : null;
  const switchLanguage = (language: Language): void => {
    chooseLanguage(language);
    void showPage(false);
  };
  const { language, commonWords, name, url, content } = shownPage;
  const reopenPage = (): void => {
    setOpeningCount(openingCount + 1);
    mainRef.current?.focus();
  };
  return (
    <ShellContext.Provider
      value={{ language, words: commonWords, pageName: name, url, navigate, reopenPage, setLanguage: switchLanguage }}
    >
      <a class="usa-skipnav" href="#main">
        {commonWords.skip}
      </a>
      <Header loadSessionParts={loadInnerFrame} />
      <main id="main" class="sheet page" tabIndex={-1} ref={mainRef}>
        {hasFailed && <LoadError />}
        <Fragment key={openingCount}>{content}</Fragment>
        <TimeZoneNote class="on-paper" />
      </main>
      <Footer />
    </ShellContext.Provider>
  );
}

async function matchPage(
  address: URL,
): Promise<{ readonly page: PageEntry; readonly route: Route; readonly url: URL }> {
  const route = { path: isMirror ? "/" : address.pathname, query: address.searchParams, params: {} };
  if (frontPage.path.test(route.path)) return { page: frontPage, route, url: address };
  const { findPage, notFoundPage, readPageAddress, restoreTabState } = await loadInnerFrame();
  await restoreTabState();
  const url = await readPageAddress(address);
  return { url, ...(findPage(url) ?? { page: notFoundPage, route }) };
}

async function loadPage(language: Language): Promise<ShownPage> {
  await loadPolyfills();
  const match = await matchPage(new URL(location.href));
  const [{ words: commonWords }, page] = await Promise.all([
    commonWordLoaders[language](),
    match.page.load(language, match.route),
  ]);
  return { ...page, language, commonWords, name: match.page.name, url: match.url };
}

/** The target of a click, if it is on this site and the user did not ask for a new tab or a download. */
function findOwnLinkTarget(event: MouseEvent): URL | undefined {
  const link = event.target instanceof Element ? event.target.closest("a") : null;
  const isModifiedClick =
    event.defaultPrevented || event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey;
  if (link === null || isModifiedClick || event.altKey || link.target !== "" || link.hasAttribute("download"))
    return undefined;
  const url = new URL(link.href);
  const isSamePageAnchor = url.pathname === location.pathname && url.search === location.search && url.hash !== "";
  const isOnThisSite = url.href.startsWith(`${location.origin}/`); // a blob has the same origin
  return isOnThisSite && !isMirror && !isSamePageAnchor ? url : undefined;
}
