// A clerk's work outlasts Back, a reload and the end of her session, and nobody else gets it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import type { Page } from "playwright-core";
import { paper, startInstruments } from "../../../registers/test-kit/counter.ts";
import {
  checkAccessibility,
  checkReflow,
  openBrowser,
  openPage,
  screenshot,
  startPortal,
} from "../../test-kit/browser.ts";
import { testFile } from "../../test-kit/records.ts";
import { endSession, sessionAt, signInElsewhere } from "../../test-kit/staff.ts";
import { createPasskey, goTo } from "../../test-kit/staff-pages.ts";
import { words as counterWords } from "../words/en/register-counter.ts";
import { words } from "../words/en/session.ts";

const counterPath = "/registers/instruments/counter";
const grantor = "ZWICKY, WANDA";
const minute = 60_000;

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const endedDialog = (page: Page) => page.getByRole("alertdialog", { name: words.ended.heading });
const grantorField = (page: Page) => page.locator(".counter__work textarea").first();
const readStorage = (page: Page): Promise<string> =>
  page.evaluate(() => JSON.stringify([sessionStorage, localStorage]));

/** Runs in the page. */
const asksBeforeLeaving = (): boolean => !dispatchEvent(new Event("beforeunload", { cancelable: true }));

async function indexScan(page: Page, title: string): Promise<void> {
  await goTo(page, counterPath);
  await page
    .locator("input[type=file]")
    .first()
    .setInputFiles(testFile("deed.pdf", await paper(title)));
  await page.locator("#field-kind").selectOption("mortgage");
  await grantorField(page).fill(grantor);
}

async function waitUntilStored(page: Page): Promise<void> {
  await page.waitForFunction(
    () => "attestry.drafts" in sessionStorage && dispatchEvent(new Event("beforeunload", { cancelable: true })),
  );
}

async function checkCounterIsEmpty(page: Page): Promise<void> {
  await page.getByText(counterWords.reject).waitFor();
  assert.equal(await page.locator(".counter__work").count(), 0);
  assert.equal(await page.getByText(words.restored.text).count(), 0);
}

test("typed work and the session", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let aheadMs = 0;
  const server = await startPortal(t, { agency: { name: "Larkspur County" }, clock: () => Date.now() + aheadMs });
  await startInstruments(server);
  const { link } = await createStaffClient({ url: server.url, token: server.token }).invite("Rita", ["registrar"]);
  const page = (await openPage(t, link)) ?? assert.fail();
  const earlierTab = await page.context().newPage();
  await earlierTab.goto(new URL("/", link).href);
  await earlierTab
    .locator("input[type=file]")
    .first()
    .setInputFiles(testFile("sealed.pdf", await paper("Sealed")));
  await earlierTab.getByText("sealed.pdf").first().waitFor();
  await page.bringToFront();
  await createPasskey(page);
  const signInWithPasskey = (): Promise<void> => button(page, "Sign in with your passkey").click();

  /** Time passes for the notary, and for this document of the page. */
  async function pass(ms: number): Promise<void> {
    aheadMs += ms;
    await page.evaluate((passedMs) => {
      const earlierNow = Date.now;
      Date.now = () => earlierNow() + passedMs;
    }, ms);
  }
  const workInAnotherTab = () =>
    page.request.get(new URL("/v1/session", link).href, { headers: { "x-attestry-activity": "1" } });

  await t.test(
    "the scan and its index outlast a search, Back and a reload, and are stored only encrypted",
    async () => {
      await indexScan(page, "First");
      await page.getByRole("link", { name: "Search the index" }).click();
      await page.locator(".counter__work").waitFor({ state: "detached" });
      await page.goBack();
      assert.equal(await grantorField(page).inputValue(), grantor);
      await waitUntilStored(page);
      const stored = await page.evaluate(() => sessionStorage.getItem("attestry.drafts") ?? "");
      assert.doesNotMatch((await readStorage(page)) + Buffer.from(stored, "base64url"), /ZWICKY|deed\.pdf/);
      await page.reload();
      assert.equal(await grantorField(page).inputValue(), grantor);
      await page.getByText(words.restored.text).waitFor();
      await checkAccessibility(page);
      await screenshot(page, "draft-restored", { fullPage: false });
    },
  );

  await t.test("a better scan keeps the index, and is not recorded until its hidden areas are checked", async () => {
    await button(page, counterWords.scan.add).click();
    await page.locator(".counter__area").waitFor();
    await page
      .locator("input[type=file]")
      .first()
      .setInputFiles(testFile("better.pdf", await paper("Better")));
    await page.getByText(counterWords.lostEdits.text).waitFor();
    assert.equal(await grantorField(page).inputValue(), grantor);
    assert.equal(await page.locator(".counter__area").count(), 0);
    await button(page, counterWords.record).click();
    await page.locator("#lost-edits button:focus").waitFor();
    await screenshot(page, "counter-scanned-again");
    await button(page, counterWords.lostEdits.done).click();
    await page.locator("#field-kind").focus();
  });

  await t.test("a warning comes before the idle time is over, and one key extends it", async () => {
    await pass(29 * minute);
    const warning = page.getByRole("alertdialog", { name: words.idle.heading });
    await warning.waitFor();
    await checkAccessibility(page);
    await screenshot(page, "session-warning", { fullPage: false });
    await page.keyboard.press("Enter");
    await warning.waitFor({ state: "detached" });
    await page.locator("#field-kind:focus").waitFor();
  });

  await t.test("no warning comes while another tab is in use", async () => {
    await pass(20 * minute);
    await workInAnotherTab();
    const answered = page.waitForResponse("**/v1/session");
    await pass(9 * minute);
    await (await answered).finished();
    await page.evaluate(() => new Promise(requestAnimationFrame));
    assert.equal(await page.getByRole("alertdialog").count(), 0);
  });

  await t.test("after a sleep without a network the page is hidden, and a passkey brings it back", async () => {
    await page.route("**/v1/session", (route) => route.abort());
    await pass(31 * minute);
    await endedDialog(page).waitFor();
    await page.unroute("**/v1/session");
    await page.keyboard.press("Escape");
    await page.keyboard.press("Escape");
    await endedDialog(page).waitFor();
    assert.equal(await grantorField(page).isVisible(), false);
    assert.equal(await page.title(), "Larkspur County");
    assert.match(await page.locator(".site-header").innerText(), /Not signed in/);
    await checkAccessibility(page);
    await checkReflow(page);
    await screenshot(page, "session-ended", { fullPage: false });
    await signInWithPasskey();
    await grantorField(page).waitFor();
    assert.match(await page.locator(".site-header").innerText(), /Rita/);
  });

  await t.test("a page that stays hidden forgets its draft, until its owner signs in", async () => {
    await pass(31 * minute);
    await endedDialog(page).waitFor();
    await Promise.all([page.waitForEvent("load"), pass(16 * minute)]);
    await page.getByRole("heading", { name: "Sign in first" }).waitFor();
    assert.doesNotMatch(await page.content(), /ZWICKY/);
    await signInWithPasskey();
    assert.equal(await grantorField(page).inputValue(), grantor);
  });

  await t.test("the twelfth hour is announced without an offer to stay", async () => {
    for (let minutes = 0; minutes < 700; minutes += 25) {
      aheadMs += 25 * minute;
      await workInAnotherTab();
    }
    aheadMs += 18.5 * minute;
    await page.reload();
    await page.getByText(words.closing.text).waitFor();
    assert.equal(await page.getByRole("alertdialog").count(), 0);
    await screenshot(page, "session-closing", { fullPage: false });
  });

  await t.test("a refused recording is sent only when it is pressed again, and then its draft is gone", async () => {
    let sentCount = 0;
    page.on("request", (request) => {
      if (request.method() === "POST" && request.url().includes("/v1/registers/")) sentCount++;
    });
    await endSession(server, page);
    await button(page, counterWords.record).click();
    await signInWithPasskey();
    await page.getByText("This was not done, because you were not signed in.").waitFor();
    assert.equal(sentCount, 1);
    await button(page, counterWords.record).click();
    await page.locator(".counter__done").waitFor();
    await page.waitForFunction(() => !("attestry.drafts" in sessionStorage));
    await page.reload();
    await checkCounterIsEmpty(page);
  });

  await t.test("signing out in another tab deletes the draft, and a copy of it is useless even to her", async () => {
    await indexScan(page, "Second");
    await waitUntilStored(page);
    const copy = await page.evaluate(() => sessionStorage.getItem("attestry.drafts") ?? "");
    const otherTab = await page.context().newPage();
    await otherTab.goto(new URL("/staff", link).href);
    await button(otherTab, "Sign out").click();
    await page.getByRole("heading", { name: "Sign in first" }).waitFor();
    await otherTab.close();
    assert.doesNotMatch(await readStorage(page), /attestry\.drafts/);
    await page.evaluate((text) => sessionStorage.setItem("attestry.drafts", text), copy);
    await signInWithPasskey();
    await checkCounterIsEmpty(page);
  });

  await t.test("that has also emptied a tab of the front page, which was opened before she signed in", async () => {
    await earlierTab.getByText("sealed.pdf").first().waitFor({ state: "detached" });
    await earlierTab.close();
  });

  await t.test("somebody else who signs in on the spot does not get the form", async () => {
    await indexScan(page, "Third");
    await waitUntilStored(page);
    await pass(31 * minute);
    await endedDialog(page).waitFor();
    const now = Math.floor((Date.now() + aheadMs) / 1000);
    const { storageState } = await sessionAt(now, server, "Ben", ["registrar"]);
    const cookies = storageState?.cookies.map((cookie) => ({ ...cookie, domain: new URL(link).hostname })) ?? [];
    await Promise.all([page.waitForEvent("load"), signInElsewhere(page, { storageState: { cookies, origins: [] } })]);
    await checkCounterIsEmpty(page);
    assert.doesNotMatch(await readStorage(page), /attestry\.drafts/);
  });

  await t.test("with a full storage the browser asks before the tab is left, until the form is emptied", async () => {
    await page.evaluate(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
    });
    await page.getByText(counterWords.reject).click();
    await page.locator("#reason").fill("Not signed");
    await page.getByRole("link", { name: "Search the index" }).click();
    await page.locator("#reason").waitFor({ state: "detached" });
    assert.equal(await page.evaluate(asksBeforeLeaving), true);
    await page.goBack();
    await page.locator("#reason").waitFor(); // its collapsed part has opened
    assert.equal(await page.locator("#reason").inputValue(), "Not signed");
    await button(page, words.restored.discard).click();
    await checkCounterIsEmpty(page);
    assert.equal(await page.evaluate(asksBeforeLeaving), false);
  });

  await t.test("a visitor's form outlasts Back for half an hour, and is never stored", async (subtest) => {
    const visitor = (await openPage(subtest, `${server.url}/registers/instruments/name-alerts`)) ?? assert.fail();
    const name = visitor.getByLabel(counterWords.alerts.name);
    async function leaveAndReturn(afterMs: number): Promise<string> {
      await visitor.getByRole("link", { name: "Help" }).first().click();
      await name.waitFor({ state: "detached" });
      await visitor.evaluate((later) => void Object.assign(Date, { now: () => later }), Date.now() + afterMs);
      await visitor.goBack();
      return name.inputValue();
    }
    await name.fill("Eva Birch");
    assert.equal(await leaveAndReturn(0), "Eva Birch");
    assert.equal(await visitor.evaluate(asksBeforeLeaving), true);
    assert.doesNotMatch(await readStorage(visitor), /attestry\.drafts/);
    assert.equal(await leaveAndReturn(31 * minute), "");
  });
});
