/**
 * The fixture of the portal's tests: the built portal, served by a real notary, opened in a real Chromium. One browser
 * for each test file; a context of its own (storage, service worker, language) for each page that a test opens.
 */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, type TestContext } from "node:test";
import { type Browser, type BrowserContextOptions, chromium, type Page } from "playwright-core";
import type { ServerOptions } from "../../server/src/app/server.ts";
import { startTestServer, type TestServer } from "../../server/test-kit/notary.ts";
import { buildIfNeeded, distFolder } from "../build.ts";
import { cheapestChromiumPath } from "./chromium.ts";
import { observe } from "./conformance.ts";

const screenshots = join(import.meta.dirname, "../../../.tmp/screenshots");
const axeSource: string = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** The viewport sizes in which pages are tested. */
export const widths = { phone: { width: 360, height: 740 }, desktop: { width: 1280, height: 900 } } as const;

export interface OpenOptions extends BrowserContextOptions {
  readonly width?: keyof typeof widths;
  /** Lets the portal's service worker run; by default all requests go to the network. */
  readonly serviceWorker?: boolean;
  /** A link that signs in. It is followed first, without loading the page that it leads to. */
  readonly signInLink?: string;
}

/** The time-out of waits in milliseconds, long enough for a busy machine. */
const patience = 60_000;

/** A host name for this machine under which pages are not secure contexts, unlike `localhost`. */
export const plainHost = "notary.test";

const scriptOptions = [
  "--expose-gc", // lets a test trigger garbage collection, which otherwise runs at unpredictable times
  // A page lives for seconds, on busy cores: only very hot code is optimized, and without helper threads.
  "--no-maglev",
  "--invocation-count-for-turbofan=50000",
  "--single-threaded-gc",
];

let built: Promise<void> | undefined;
let browser: Promise<Browser> | undefined;

function closeBrowserAfterFile(): void {
  browser = undefined;
  after(async () => (await browser)?.close());
}
closeBrowserAfterFile();
process.on("nextTestFile", closeBrowserAfterFile); // the runner gives one process several files

/** The file's browser, started at its first use; undefined, and the test skipped, where there is no Chromium. */
export async function openBrowser(t: TestContext): Promise<Browser | undefined> {
  const executablePath = cheapestChromiumPath();
  if (executablePath === undefined) {
    t.skip("needs Chromium: install Debian's package `chromium`, or name a browser in CHROMIUM_PATH");
    return undefined;
  }
  if (browser === undefined) {
    // Debian's Chromium cannot start its sandbox as root, and tests in containers run as root.
    const sandbox = process.getuid?.() === 0 ? ["--no-sandbox"] : [];
    const args = [
      ...sandbox,
      `--js-flags=${scriptOptions.join(" ")}`,
      `--host-resolver-rules=MAP ${plainHost} 127.0.0.1`,
    ];
    browser = chromium.launch({ executablePath, args, timeout: patience });
  }
  return browser;
}

/** The folder of the built portal. The build is checked for being up to date once per test file. */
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
 * Opens an address of the portal in a new browser context. The test fails at its end if the page had a script error,
 * violated the Content-Security-Policy, or sent a request to another origin.
 */
export async function openPage(t: TestContext, url: string, options: OpenOptions = {}): Promise<Page | undefined> {
  const running = await openBrowser(t);
  if (running === undefined) return undefined;
  const { width = "desktop", serviceWorker = false, signInLink, ...rest } = options;
  const context = await running.newContext({
    viewport: widths[width],
    serviceWorkers: serviceWorker ? "allow" : "block",
    reducedMotion: "reduce",
    timezoneId: "UTC",
    ...rest,
  });
  context.setDefaultTimeout(patience);
  const page = await context.newPage();
  const faults = watchFaults(page, new URL(url).origin);
  t.after(async () => {
    await context.close();
    assert.deepEqual(faults, []);
  });
  if (signInLink !== undefined)
    assert.equal((await context.request.get(signInLink, { maxRedirects: 0 })).status(), 303);
  await page.goto(url);
  await page.locator("h1").waitFor();
  return page;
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

/** Checks that axe-core finds no violation of WCAG 2.2 A and AA, or of its best practices. */
export async function checkAccessibility(page: Page): Promise<void> {
  // Injected through the debugger, since the page's Content-Security-Policy allows no foreign script.
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(axeSource);
  const { violations, ...criteria } = await page.evaluate(async () => {
    type Results = Record<"violations" | "passes" | "incomplete", AxeResult[]>;
    const { axe } = globalThis as unknown as { axe: { run(options: object): Promise<Results> } };
    // All rules still run. Describing every element that passed would take longer than the checks.
    const { violations, passes, incomplete } = await axe.run({
      resultTypes: ["violations"],
      selectors: false,
      preload: { assets: ["media"] }, // only an experimental rule, which does not run, needs copies of the style sheets
    });
    return {
      violations: violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`),
      passed: passes.flatMap(({ tags }) => tags),
      undecided: incomplete.flatMap(({ tags }) => tags),
    };
  });
  assert.deepEqual(violations, []);
  observe({ by: "axe-core", ...criteria });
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
