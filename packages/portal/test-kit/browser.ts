/**
 * The fixture of the portal's tests: the built portal, served by a real notary, opened in a real Chromium. Each page
 * that a test opens has a context to itself, with no cookies or stored data of any other page.
 */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { BrowserContextOptions, Page } from "playwright-core";
import type { ServerOptions } from "../../server/src/app/server.ts";
import { startTestServer, type TestServer } from "../../server/test-kit/notary.ts";
import { buildIfNeeded, distFolder } from "../build.ts";
import { observe } from "./conformance.ts";
import { emptyContext, newContext } from "./contexts.ts";
import { openBrowser, timeoutMs } from "./launch.ts";
import { listFaults, measureLooks } from "./measure-page.ts";

export { openBrowser, plainHost } from "./launch.ts";

const screenshots = join(import.meta.dirname, "../../../.tmp/screenshots");
const axeSource: string = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** The viewport sizes in which pages are tested. */
export const widths = { phone: { width: 360, height: 740 }, desktop: { width: 1280, height: 900 } } as const;

/** The cookies and the local storage with which a page is opened. */
export type StorageState = Extract<BrowserContextOptions["storageState"], object>;

export interface OpenOptions extends BrowserContextOptions {
  readonly width?: keyof typeof widths;
  /** Lets the portal's service worker run; by default all requests go to the network. */
  readonly serviceWorker?: boolean;
  /** A link that signs in. It is followed first, without loading the page that it leads to. */
  readonly signInLink?: string;
  readonly storageState?: StorageState;
  /** Gives the page a renderer that no earlier test has used, to measure its memory or time. */
  readonly isMeasured?: boolean;
  /** For a page from disk: the one origin to which it may send requests. */
  readonly allowedOrigin?: string;
}

let built: Promise<void> | undefined;

/** The folder of the built portal. The build is checked for being up to date once per process. */
export async function builtPortal(): Promise<string> {
  built ??= buildIfNeeded();
  await built;
  return distFolder;
}

/** A notary that serves the portal. Closed when the test ends. */
export async function startPortal(t: TestContext, options: Partial<ServerOptions> = {}): Promise<TestServer> {
  return startTestServer(t, { portal: await builtPortal(), ...options });
}

/**
 * Opens an address of the portal in an empty browser context. The test fails at its end if the page had a script error,
 * violated the Content-Security-Policy, or sent a request to another origin.
 */
export async function openPage(t: TestContext, url: string, options: OpenOptions = {}): Promise<Page | undefined> {
  const running = await openBrowser(t);
  if (running === undefined) return undefined;
  const {
    width = "desktop",
    viewport,
    serviceWorker,
    signInLink,
    storageState,
    isMeasured,
    allowedOrigin,
    ...rest
  } = options;
  const size = viewport ?? widths[width];
  const { origin } = new URL(url);
  const { page, end } = await (serviceWorker || isMeasured || Object.keys(rest).length > 0
    ? newContext(running, { viewport: size, serviceWorkers: serviceWorker ? "allow" : "block", ...rest })
    : emptyContext(running, origin, size));
  const context = page.context();
  context.setDefaultTimeout(timeoutMs);
  const faults = watchFaults(page, allowedOrigin ?? origin);
  t.after(async () => {
    await end();
    assert.deepEqual(faults, []);
  });
  await drawLess(page);
  if (storageState !== undefined) await context.addCookies(storageState.cookies);
  if (signInLink !== undefined)
    assert.equal((await context.request.get(signInLink, { maxRedirects: 0 })).status(), 303);
  const items = storageState?.origins.find((one) => one.origin === origin)?.localStorage;
  const filling = items && (await page.addInitScript(fillLocalStorage, items));
  await page.goto(url);
  await filling?.dispose(); // otherwise a reload would overwrite what the page has stored in the meantime
  await page.locator("h1").waitFor();
  return page;
}

/** Runs in the page. */
function fillLocalStorage(items: readonly { readonly name: string; readonly value: string }[]): void {
  for (const { name, value } of items) localStorage.setItem(name, value);
}

/**
 * Shrinks the window that shows the page, so that few pixels are computed for each frame. The page keeps its viewport:
 * it is laid out, takes clicks and appears in screenshots as before.
 */
async function drawLess(page: Page): Promise<void> {
  const debug = await page.context().newCDPSession(page);
  await debug.send("Emulation.setVisibleSize", { width: 16, height: 16 });
}

/** Collects errors that must never occur on a page. An unreachable notary does not count as one. */
function watchFaults(page: Page, origin: string): string[] {
  const faults: string[] = [];
  page.on("pageerror", (error) => faults.push(`script error: ${error.message}`));
  page.on("console", (message) => {
    const text = message.text();
    const isExpected = /Failed to load resource|ERR_|Opener-Policy header has been ignored/.test(text); // over plain HTTP
    if (message.type() === "error" && !isExpected) faults.push(`console: ${text}`);
  });
  page.on("request", (request) => {
    const url = new URL(request.url());
    if (/^https?:$/.test(url.protocol) && url.origin !== origin) faults.push(`request to ${url.origin}`);
  });
  return faults;
}

/** Checks that axe-core finds no violation of WCAG 2.2 A and AA, or of its best practices, and nor does `measureLooks`. */
export async function checkAccessibility(page: Page): Promise<void> {
  if (!(await page.evaluate(() => "axe" in globalThis))) await loadAxe(page);
  const { violations, ...criteria } = await page.evaluate(async () => {
    type Results = Record<"violations" | "passes" | "incomplete", AxeResult[]>;
    const { axe } = globalThis as unknown as { axe: { run(options: object): Promise<Results> } };
    // All rules still run. Describing every element that passed would take longer than the checks.
    const { violations, passes, incomplete } = await axe.run({
      resultTypes: ["violations"],
      selectors: false,
      rules: { "label-content-name-mismatch": { enabled: true } }, // WCAG 2.5.3; axe-core counts it as experimental
      preload: { assets: ["media"] }, // only an experimental rule, which does not run, needs copies of the style sheets
    });
    return {
      violations: violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`),
      passed: passes.flatMap(({ tags }) => tags),
      undecided: incomplete.flatMap(({ tags }) => tags),
    };
  });
  const measured = await measureLooks(page);
  assert.deepEqual([...violations, ...listFaults(measured)], []);
  observe({ by: "axe-core", ...criteria });
  observe({ by: "measurement", passed: Object.keys(measured) });
}

/**
 * Loads axe-core through the DevTools protocol, since the page's Content-Security-Policy allows no foreign script.
 * Unlike with `page.evaluate`, the renderer compiles the script only once for all of its pages.
 */
async function loadAxe(page: Page): Promise<void> {
  const debug = await page.context().newCDPSession(page);
  const { exceptionDetails } = await debug.send("Runtime.evaluate", { expression: axeSource });
  assert.equal(exceptionDetails, undefined);
  // The session stays open: closing one would remove the page's virtual authenticator.
}

interface AxeResult {
  readonly id: string;
  readonly tags: readonly string[];
  readonly nodes: readonly { readonly html: string }[];
}

/**
 * Checks that the page does not overflow sideways, so that it needs no scrolling in two directions (WCAG 2.2, 1.4.10).
 */
export async function checkNoSideways(page: Page): Promise<void> {
  const { content, width } = await page.evaluate(() => ({
    content: document.documentElement.scrollWidth,
    width: document.documentElement.clientWidth,
  }));
  assert.ok(content <= width, `the page is ${content} pixels wide on a screen of ${width}`);
}

/** Like `checkNoSideways`, at the 320 pixels that WCAG names. A failure names the elements that stick out. */
export async function checkReflow(page: Page): Promise<void> {
  const size = page.viewportSize() ?? widths.desktop;
  await page.setViewportSize({ ...size, width: 320 });
  const { content, culprits } = await page.evaluate(() => ({
    content: document.documentElement.scrollWidth,
    culprits: [...document.querySelectorAll("body *")]
      .filter((element) => element.getBoundingClientRect().right > 320.5)
      .slice(0, 4)
      .map(({ localName, classList }) => [localName, ...classList].join(".")),
  }));
  await page.setViewportSize(size);
  assert.ok(content <= 320, `the page is ${content} pixels wide on a screen of 320: ${culprits.join(" ")}`);
}

/** Checks that the page is accessible and fits its screen, and saves a screenshot. */
export async function look(page: Page, name: string): Promise<void> {
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, name);
}

/** With ATTESTRY_TEST_SCREENSHOTS=1, saves a picture of the whole page as `.tmp/screenshots/NAME.png`. */
export async function screenshot(
  page: Page,
  name: string,
  { fullPage = true }: { readonly fullPage?: boolean } = {},
): Promise<void> {
  if (!process.env["ATTESTRY_TEST_SCREENSHOTS"]) return;
  mkdirSync(screenshots, { recursive: true });
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  await page.screenshot({ path: join(screenshots, `${name}.png`), fullPage });
}

/** Presses Tab until the focused element matches the selector. @throws if it is not among the next `most` tab stops */
export async function tabTo(page: Page, selector: string, most = 40): Promise<void> {
  for (let stop = 0; stop < most; stop++) {
    await page.keyboard.press("Tab");
    if (await page.evaluate((wanted) => document.activeElement?.matches(wanted) === true, selector))
      return observe({ by: "keyboard", passed: ["wcag211", "wcag212"] });
  }
  assert.fail(`the keyboard does not reach ${selector}`);
}

/** Checks that the focused element has a visible focus indicator (WCAG 2.2, 2.4.7 and 2.4.13). */
export async function checkFocusShows(page: Page): Promise<void> {
  const outline = await page.evaluate(() => {
    const focused = document.activeElement;
    if (focused === null || focused === document.body) return "nothing has the focus";
    const { outlineStyle, outlineWidth } = getComputedStyle(focused);
    return outlineStyle !== "none" && Number.parseFloat(outlineWidth) >= 2 ? "shows" : focused.outerHTML.slice(0, 200);
  });
  assert.equal(outline, "shows");
  observe({ by: "keyboard", passed: ["wcag247"] });
}
