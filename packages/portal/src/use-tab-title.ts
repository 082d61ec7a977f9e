/**
 * Names the browser's tab as the page's heading does, also once that has changed. The browser's history keeps titles, so
 * a heading that may name a person gives another in `data-tab-title`.
 */
import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { siteName } from "./agency.ts";

/** @param fallback for a page that has no heading yet; undefined until a page is shown */
export function useTabTitle(main: RefObject<HTMLElement | null>, fallback: string | undefined): void {
  useLayoutEffect(() => {
    const page = main.current;
    if (page === null) return;
    const update = (): void => {
      // The link above a register's page tells the work queue of births from that of land.
      const texts = ["h1", ".usa-breadcrumb a"]
        .map((selector) => page.querySelector(selector))
        .map((element) => element?.getAttribute("data-tab-title") ?? element?.textContent);
      // The page is inert while it is hidden behind the sign-in.
      const title = [...(page.inert ? [] : [texts[0] || fallback, texts[1]]), siteName].filter(Boolean).join(" | ");
      if (document.title !== title) document.title = title;
    };
    update();
    const observer = new MutationObserver(update);
    observer.observe(page, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ["inert", "data-tab-title"],
    });
    return () => observer.disconnect();
  }, [fallback]);
}
