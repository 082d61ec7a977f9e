/** The browser in which the manual's pictures are taken. */
import { type Browser, chromium, type Locator, type Page } from "playwright-core";
import type { TestDemo } from "../../packages/cli/test-kit/demo.ts";
import { countyTimeZone } from "../../packages/demo/src/stage/county-agency.ts";
import { chromiumPath } from "../../packages/portal/test-kit/chromium.ts";

/** Only a full Chromium, not the headless shell, shows the preview of a PDF. */
export function launchBrowser(): Promise<Browser> {
  const executablePath = chromiumPath();
  if (executablePath === undefined) throw new Error("Install Chromium, or name a browser in CHROMIUM_PATH.");
  return chromium.launch({ executablePath, args: ["--disable-lcd-text", "--disable-gpu"] });
}

/** Nobody is signed in. */
export async function openTour(browser: Browser, demo: TestDemo): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1100, height: 850 },
    locale: "en-US",
    timezoneId: countyTimeZone,
    reducedMotion: "reduce",
    serviceWorkers: "block",
    baseURL: demo.tour,
    bypassCSP: true, // for the style sheet of `capture`
  });
  await page.goto(demo.tour);
  return page;
}

export async function enterDoor(page: Page, door: "clerk" | "evidence custodian" | "auditor"): Promise<void> {
  await page.getByRole("button", { name: `Be the ${door}` }).click();
  await page.locator(".demo-visit").waitFor();
}

/** The page as an office sees it, without the demo's banner: down to where `end` begins, or the window. */
export async function capture(page: Page, end?: Locator): Promise<Uint8Array> {
  await end?.waitFor();
  await page.addStyleTag({ content: ".demo-banner { display: none !important } :focus { outline: none !important }" });
  await page.mouse.move(0, 0);
  await page.evaluate("scrollTo(0, 0), document.fonts.ready");
  const box = await end?.boundingBox();
  if (!box) return page.screenshot();
  const clip = { x: 0, y: 0, width: page.viewportSize()?.width ?? 0, height: Math.floor(box.y) - 4 };
  return page.screenshot({ fullPage: true, clip });
}
