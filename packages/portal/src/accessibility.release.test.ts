/** Walks every page for the criteria of WCAG 2.1 that need the focus moved, the phone turned, or pages compared. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { checkAccessibility, checkNoSideways, openBrowser, screenshot, widths } from "../test-kit/browser.ts";
import { observe } from "../test-kit/conformance.ts";
import { disclose } from "../test-kit/disclosure.ts";
import { listFaults, measureLooksAndFocus } from "../test-kit/measure-page.ts";
import { type BusyCounty, startBusyCounty } from "../test-kit/walk/busy-county.ts";
import { walkPages } from "../test-kit/walk/walk-pages.ts";

/** The links and buttons that every page repeats, in their order. */
function readFrame(page: Page): Promise<string[]> {
  return page.locator(":is(.site-header__nav, .site-footer ul) a").allTextContents();
}

async function checkEveryPage(page: Page, county: BusyCounty): Promise<void> {
  const starts = ["/staff", "/search?q=abbott", `/registers/instruments/records/${county.instrument}`];
  const faults = new Map<string, string>();
  const layouts = new Set<string>();
  let frame: string[] | undefined;
  for await (const { shape } of walkPages(page, [...starts, "/registers/land/records/1", "/registers/card"])) {
    const { width, height } = widths.phone;
    const shownFrame = await readFrame(page);
    frame ??= shownFrame;
    assert.deepEqual(shownFrame, frame, shape);
    // The other registers' pages have the same parts.
    const layout = shape.replace(/\/(land|births|court-orders|instruments)\//, "/*/");
    if (layouts.has(layout) && !shape.includes("/records/")) continue;
    layouts.add(layout);
    await checkAccessibility(page).catch((error: assert.AssertionError) =>
      faults.set(shape, `${shape} ${error.actual}`),
    );
    const onDesk = await measureLooksAndFocus(page);
    await page.setViewportSize({ width: height, height: width });
    await checkNoSideways(page);
    await page.setViewportSize(widths.phone);
    const onPhone = await measureLooksAndFocus(page);
    await page.setViewportSize(widths.desktop);
    for (const fault of [...listFaults(onDesk), ...listFaults(onPhone)]) faults.set(fault, `${shape} ${fault}`);
    observe({ by: "measurement", passed: [...Object.keys(onDesk), "wcag134", "wcag323"] });
  }
  assert.deepEqual([...faults.values()], []);
}

test("WCAG 2.1", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const county = await startBusyCounty(t);
  const { url } = county.server;
  const page = await county.open("/", ["administrator", "registrar", "custodian", "auditor"]);

  await t.test("every page, by its focus and on a phone that is held both ways", () => checkEveryPage(page, county));

  await t.test("a button that is disabled while it works gets the focus back", async () => {
    await page.goto(`${url}/registers/instruments/day-book`);
    const button = page.getByRole("region", { name: "Registered" }).getByRole("button");
    await button.waitFor();
    // The answer waits until the browser has taken the focus from the disabled button.
    const hasLostFocus = () => page.waitForFunction(() => document.activeElement === document.body);
    await page.route("**/v1/**", (route) => hasLostFocus().then(() => route.continue()), { times: 1 });
    await Promise.all([page.waitForEvent("download"), button.press("Enter")]);
    await button.and(page.locator(":focus")).waitFor();
  });

  await t.test("the daily report is printed with its register and day, and without controls", async () => {
    await page.emulateMedia({ media: "print" });
    await screenshot(page, "day-book-printed");
    assert.equal(await page.locator(":is(input, select, button, nav):visible").count(), 0);
    assert.match(await page.locator("main").innerText(), /^Daily report\s+\S.*: \w+ \d+, \d{4}\n/);
    await page.emulateMedia({ media: "screen" });
  });

  await t.test("after a disclosure, the focus is on its result", async () => {
    await page.goto(`${url}/vault/cases?number=26-47`);
    await page.getByRole("checkbox", { name: "Select Interview 26-47" }).check();
    await disclose(page, { "Recipient’s name": "D. Counsel", "What it is for": "Discovery" });
    await page.locator("dialog :focus").getByText("Give this link only to the recipient").waitFor();
  });

  await t.test("a field for the user's own address says so", async () => {
    await page.goto(`${url}/registers/instruments/name-alerts`);
    assert.equal(await page.getByLabel("Your email address").getAttribute("autocomplete"), "email");
  });

  await t.test("lists refresh themselves, unless that is paused", async () => {
    await page.addInitScript(noteLongTimers);
    const countRepeats = async (): Promise<number> => {
      await page.goto(`${url}/registers/land/work`, { waitUntil: "networkidle" });
      return page.evaluate(() => performance.getEntriesByName("long timer").length);
    };
    assert.ok((await countRepeats()) > 0);
    await page.goto(`${url}/accessibility`);
    await page.getByLabel("Pause automatic updates").check();
    await screenshot(page, "accessibility");
    assert.equal(await countRepeats(), 0);
  });
});

/** Runs in the page. A list is repeated after half a minute. */
function noteLongTimers(): void {
  const start = setTimeout;
  Object.assign(globalThis, {
    setTimeout(run: () => void, delayMs = 0) {
      if (delayMs > 20_000 && delayMs < 40_000) performance.mark("long timer");
      return start(run, delayMs);
    },
  });
}
