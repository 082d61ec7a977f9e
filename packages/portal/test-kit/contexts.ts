/**
 * Browser contexts that tests use one after another. A new context needs a new renderer, which loads its fonts and
 * compiles Playwright's and axe-core's scripts again: that costs as much as the rest of a short test. A used context is
 * emptied instead, and each test still gets a new page.
 */
import { setTimeout } from "node:timers/promises";
import type { Browser, BrowserContext, BrowserContextOptions, CDPSession, Page, ViewportSize } from "playwright-core";
import { timeoutMs } from "./launch.ts";

/** A context for one test. */
export interface Lease {
  readonly page: Page;
  /** Closes the context's pages, and removes everything that they have stored. */
  end(): Promise<void>;
}

interface Reusable {
  readonly context: BrowserContext;
  /** An empty page, which keeps the renderer running between tests. */
  readonly blank: Page;
  readonly debug: CDPSession;
}

const defaults = {
  viewport: { width: 1280, height: 900 },
  serviceWorkers: "block",
  reducedMotion: "reduce",
  timezoneId: "UTC",
} as const satisfies BrowserContextOptions;

const unused: Reusable[] = [];

/** A page in a new context. */
export async function newContext(browser: Browser, options: BrowserContextOptions): Promise<Lease> {
  const context = await browser.newContext({ ...defaults, ...options });
  return { page: await context.newPage(), end: () => context.close() };
}

/** A page in an empty context that no other test is using. The page must stay at that origin. */
export async function emptyContext(browser: Browser, origin: string, viewport: ViewportSize): Promise<Lease> {
  const reusable = unused.pop() ?? (await openReusable(browser));
  const page = await reusable.context.newPage();
  const { width, height } = defaults.viewport;
  if (viewport.width !== width || viewport.height !== height) await page.setViewportSize(viewport);
  return { page, end: () => giveBack(reusable, origin) };
}

async function openReusable(browser: Browser): Promise<Reusable> {
  const context = await browser.newContext(defaults);
  const blank = await context.newPage();
  return { context, blank, debug: await context.newCDPSession(blank) };
}

/** Playwright sets no time limit on the calls that empty a context, and Chromium may never answer one. */
async function giveBack(reusable: Reusable, origin: string): Promise<void> {
  const isEmpty = await Promise.race([tryToEmpty(reusable, origin), setTimeout(timeoutMs, false, { ref: false })]);
  if (isEmpty) unused.push(reusable);
  else await reusable.context.close();
}

async function tryToEmpty({ context, blank, debug }: Reusable, origin: string): Promise<boolean> {
  for (const page of context.pages()) if (page !== blank) await page.close();
  // `page.clock` replaces the clock of the whole context, and cannot be undone.
  if (!(await blank.evaluate(() => String(Date.now).includes("[native code]") && Date.name === "Date"))) return false;
  await Promise.all([
    context.unrouteAll({ behavior: "ignoreErrors" }),
    context.clearCookies(),
    context.clearPermissions(),
    context.setOffline(false),
    debug.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" }),
    debug.send("Network.clearBrowserCache"),
  ]);
  return true;
}
