// The browser tests reuse a few browser contexts. No test may see state that an earlier one left in its context.
import assert from "node:assert/strict";
import fs from "node:fs";
import { test } from "node:test";
import type { BrowserContext, Page } from "playwright-core";
import { openBrowser, openPage, startPortal, widths } from "../test-kit/browser.ts";
import { sessionOf } from "../test-kit/staff.ts";

const ownFunctions = Object.values(fs);

const stateOf = (page: Page): Promise<unknown> =>
  page.evaluate(async () => ({
    stored: [localStorage.length, sessionStorage.length, (await indexedDB.databases()).length],
    isClockSet: Date.now() === 0,
    viewport: { width: innerWidth, height: innerHeight },
  }));

test("a page has no state from the test that used its browser context before", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const url = `${server.url}/help`;
  let used: BrowserContext | undefined;
  await t.test("a test on a phone stores data, and blocks all requests", async (t) => {
    const page = await openPage(t, url, { width: "phone", ...(await sessionOf(server, "Al", "auditor")) });
    assert.ok(page);
    await page.evaluate(async () => {
      for (const storage of [localStorage, sessionStorage]) storage.setItem("left", "behind");
      await new Promise((opened) => indexedDB.open("left").addEventListener("success", opened));
    });
    assert.deepEqual(await stateOf(page), { stored: [1, 1, 1], isClockSet: false, viewport: widths.phone });
    used = page.context();
    await used.route("**", (route) => route.abort());
  });
  const empty = { stored: [0, 0, 0], isClockSet: false, viewport: widths.desktop };
  await t.test("the next test gets that context empty, and sets its clock", async (t) => {
    const page = await openPage(t, url);
    assert.ok(page !== undefined && page.context() === used);
    assert.deepEqual([await stateOf(page), await page.context().cookies()], [empty, []]);
    await page.clock.setFixedTime(0);
  });
  await t.test("the test after that has the real time", async (t) => {
    const page = await openPage(t, url);
    assert.ok(page);
    assert.deepEqual(await stateOf(page), empty);
  });
});

test("opening the browser leaves node:fs unpatched, so that the next test file can use this process", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  assert.deepEqual(Object.values(fs), ownFunctions);
});
