/** Follows every link of the portal, as one person would, and stops once at each kind of address. */
import type { Page } from "playwright-core";
import type { PageEntry } from "../../src/page-entry.ts";
import { findPage } from "../../src/page-routes.ts";

export interface Stop {
  readonly url: URL;
  /** The address without its numbers and values. Addresses of the same shape show the same layout. */
  readonly shape: string;
  readonly route: PageEntry;
  readonly headings: readonly string[];
  readonly tab: string;
  /** What the heading gives for the tab, in place of a text that may name somebody. */
  readonly tabHeading: string | undefined;
  /** What is in view in the page's main part, so without the contents of closed Details. */
  readonly mainText: string;
  /** The same, with header and footer. */
  readonly text: string;
  /** The text of the menu's item that leads here, if one does. */
  readonly menuText: string | undefined;
  /** Waits until the page has nothing left to load. */
  settle(): Promise<void>;
}

function shapeOf({ pathname, searchParams }: URL): string {
  const path = pathname.replace(/^\/manual\/.+/, "/manual/*").replaceAll(/\/[^/]*(\d|[a-z]{26})[^/]*/g, "/*");
  return searchParams.size === 0 ? path : `${path}?${[...searchParams.keys()].sort().join("&")}`;
}

/** @param starts the paths to begin at; each is visited, whatever its shape */
export async function* walkPages(page: Page, starts: readonly string[]): AsyncGenerator<Stop> {
  const settle = watchRequests(page);
  const { origin } = new URL(page.url());
  const urls = starts.map((path) => new URL(path, origin));
  const shapes = new Set(urls.map(shapeOf));
  // The loop also reaches what is added meanwhile.
  for (const url of urls) {
    const route = findPage(url)?.page;
    if (route === undefined) throw new Error(`No page has the address ${url}.`);
    await page.evaluate(openInPlace, url.href);
    await settle();
    const { links, menu, ...view } = await page.evaluate(readPage);
    for (const link of links.map((href) => new URL(href))) {
      if (link.origin !== origin || findPage(link) === undefined || shapes.has(shapeOf(link))) continue;
      shapes.add(shapeOf(link));
      urls.push(link);
    }
    yield { url, shape: shapeOf(url), route, ...view, menuText: menu[url.href], settle };
  }
}

/** Runs in the page. Navigates as a link does, which costs far less than loading the document. */
async function openInPlace(href: string): Promise<void> {
  const main = document.querySelector("main");
  main?.blur();
  const shown = new Promise((resolve) => main?.addEventListener("focus", resolve, { once: true }));
  history.pushState(null, "", href);
  dispatchEvent(new PopStateEvent("popstate"));
  await shown;
}

/** Runs in the page. */
function readPage() {
  const linksOf = (selector: string): HTMLAnchorElement[] => [
    ...document.querySelectorAll<HTMLAnchorElement>(selector),
  ];
  return {
    headings: [...document.querySelectorAll("h1")].map(({ innerText }) => innerText),
    tab: document.title,
    tabHeading: document.querySelector("h1")?.dataset["tabTitle"],
    mainText: document.querySelector("main")?.innerText ?? "",
    text: document.body.innerText,
    links: linksOf("a[href]:not([download])").map(({ href }) => href),
    menu: Object.fromEntries(linksOf(".site-header__nav a").map(({ href, text }) => [href, text])),
  };
}

/** Returns a function that waits until the page has nothing left to load, and no effect that asks for more. */
export function watchRequests(page: Page): () => Promise<void> {
  const pending = new Set<Promise<unknown>>();
  page.on("request", (request) => pending.add(request.response()));
  return async () => {
    do {
      const awaited = [...pending];
      await Promise.allSettled(awaited);
      for (const response of awaited) pending.delete(response);
      await page.waitForFunction(isAtRest);
      await page.evaluate(passFrames);
    } while (pending.size > 0);
  };
}

/** Runs in the page. Every text that asks to wait ends with an ellipsis. */
function isAtRest(): boolean {
  const statuses = [...document.querySelectorAll("main [role=status]")];
  return document.querySelector(".progress") === null && !statuses.some((status) => status.textContent.endsWith("…"));
}

/** Runs in the page. An effect runs a frame after its component has rendered. */
async function passFrames(): Promise<void> {
  for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
}
