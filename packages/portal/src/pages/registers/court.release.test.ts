// Protective orders in the browser, each person with only their office; and what an officer's phone says after each step.
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { noScanner, scan } from "../../../../notary/test-kit/scan.ts";
import { paper } from "../../../../registers/test-kit/counter.ts";
import { countyAt } from "../../../../registers/test-kit/county.ts";
import { caption, register } from "../../../../registers/test-kit/court.ts";
import { passOf } from "../../../../registers/test-kit/register.ts";
import { look, openBrowser, screenshot, startPortal } from "../../../test-kit/browser.ts";
import { evictDatabases } from "../../../test-kit/draft-files.ts";
import { attach, fill, follow, press, save, sees } from "../../../test-kit/office/day.ts";
import { applicationOn, openDevice } from "../../../test-kit/office/device.ts";
import { type PasskeyHolder, passkeyHolder } from "../../../test-kit/passkeys.ts";
import { type TestFile, testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

const [judge, clerk] = [passkeyHolder(), passkeyHolder()];
const dayMs = 86_400_000;

interface Papers {
  readonly original: TestFile;
  readonly copy: TestFile;
  /** The address in the copy's QR code. */
  readonly code: string;
}

/** Reloads the form after the browser has deleted its draft's files, as it may when the disk fills up. */
async function loseAttachedFiles(page: Page): Promise<void> {
  await page.waitForFunction(() => dispatchEvent(new Event("beforeunload", { cancelable: true })));
  await evictDatabases(page);
  await page.reload();
}

test("protective orders, from the clerk's form to the officer's phone", { skip: noScanner }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const start = Date.now();
  const dayAfter = (days: number): string => new Date(start + days * dayMs).toISOString().slice(0, 10);
  let aheadMs = 0;
  const server = await startPortal(t, {
    registers: [register],
    agency: { name: "District Court of Kent County" },
    timeZone: "UTC",
    clock: () => Date.now() + aheadMs,
  });
  const site = server.url.replace("127.0.0.1", "localhost");
  await countyAt(server).admin.proposeOfficials(register, { judge: [judge.party], clerk: [clerk.party] });
  const session = await sessionOf({ ...server, url: site }, "Carmen Vega", "registrar");
  const desk = await openDevice(t, site, { width: "desktop", ...session });
  const phone = await openDevice(t, site);
  const approve = (device: typeof desk): Promise<unknown> =>
    Promise.all([device.page.waitForResponse(/\/approvals$/), press(device.page, "Approve with your passkey")]);

  /** The clerk fills in the step's form, and the signers approve on their own devices. Returns the judge's document. */
  async function take(
    number: string,
    step: string,
    signers: readonly PasskeyHolder[],
    values: Readonly<Record<string, string>> = {},
  ): Promise<TestFile> {
    const document = testFile("order.pdf", await paper(`${step}: ${number}`));
    const { page } = desk;
    await desk.open(clerk, `/registers/${register}/apply${"number" in values ? "" : `?record=${number}`}`);
    await follow(page, step);
    for (const [id, value] of Object.entries(values)) await fill(page, id, value);
    if (signers.includes(judge)) await attach(page, document);
    if (step === "Expunge") {
      await loseAttachedFiles(page);
      await sees(page, "Attach again: order.pdf");
      await screenshot(page, "court-form-lost-file");
      await attach(page, document);
    }
    await screenshot(page, `court-form-${step}`);
    await press(page, "Apply");
    await page.waitForURL(/applications/);
    await approve(desk);
    if (signers.includes(judge)) {
      await sees(page, "The agency has received what you sent.");
      await screenshot(page, `court-applied-${step}`);
      const address = `/registers/${register}/applications/${applicationOn(page)}`;
      await phone.open(judge, address, await passOf(server, judge));
      await phone.page.getByRole("button", { name: "Approve with your passkey" }).waitFor();
      if (step === "Expunge") await sees(phone.page, "It cannot be undone.");
      await screenshot(phone.page, `court-judge-${step}`);
      await approve(phone);
    }
    await (signers.includes(judge) ? phone : desk).page.locator(".verdict--good").waitFor();
    return document;
  }

  async function enter(number: string): Promise<Papers> {
    const fields = Object.entries({ ...caption, "last-day": dayAfter(1) }).map(([name, value]) => [
      `set-${name}`,
      value,
    ]);
    const original = await take(number, "Enter an order", [judge], { number, ...Object.fromEntries(fields) });
    await desk.open(clerk, `/registers/${register}/records/${number}`);
    await press(desk.page, "Issue a certified copy");
    const copy = await save(desk.page.getByText("Save the certified copy (PDF)"));
    await look(desk.page, "court-record");
    if (process.env["ATTESTRY_TEST_SCREENSHOTS"]) {
      const folder = join(import.meta.dirname, "../../../../../.tmp/screenshots");
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, "court-copy.pdf"), copy.buffer);
    }
    const { pathname, search, hash } = new URL(scan(copy.buffer));
    return { original, copy, code: pathname + search + hash };
  }

  /**
   * Checks what a stranger reads behind the code, and that both files have the same standing.
   * @param note about service or a change, which all three show
   */
  async function checkPhone(papers: Papers, name: string, heading: string, note: string): Promise<void> {
    const { page } = phone;
    const readStanding = async (way: string): Promise<string | null> => {
      await sees(page, note);
      await screenshot(page, `court-${way}-${name}`);
      return page.locator("[data-standing]").first().getAttribute("data-standing");
    };
    await phone.open(undefined, papers.code);
    await sees(page, heading);
    const standing = await readStanding("code");
    for (const way of ["copy", "original"] as const) {
      await check(papers[way]);
      assert.equal(await readStanding(way), standing, way);
      assert.doesNotMatch(await page.locator("main").innerText(), /Quenby|did not write|is sealed/);
    }
  }

  async function check(file: TestFile): Promise<void> {
    await phone.open(undefined, "/?lang=en");
    await phone.page.locator(".file-drop input").first().setInputFiles(file);
    await phone.page.locator(".verdict[data-outcome]").waitFor();
  }

  const first = await enter("PO-1");
  await t.test("an order is entered, served and extended", async () => {
    await checkPhone(first, "entered", "In force until", "No service is on record");
    await take("PO-1", "Record service", [clerk], { "set-served-on": dayAfter(0) });
    await checkPhone(first, "served", "In force until", "Served on");
    await take("PO-1", "Extend", [judge], { "set-last-day": dayAfter(3) });
    await checkPhone(first, "extended", "In force until", "Extended on");
  });

  await t.test("another is vacated, sealed and expunged", async () => {
    const second = await enter("PO-2");
    await take("PO-2", "Vacate", [judge]);
    await checkPhone(second, "vacated", "Vacated on", "No service is on record");
    await take("PO-2", "Seal", [judge]);
    await checkPhone(second, "sealed", "Vacated on", "No service is on record");
    await desk.open(clerk, `/registers/${register}/records/PO-2`);
    await desk.page.locator(".usa-tag", { hasText: "Sealed from the public" }).waitFor();
    await screenshot(desk.page, "court-record-sealed");
    await take("PO-2", "Expunge", [clerk, judge]);
    await phone.open(undefined, second.code);
    await sees(phone.page, "Unknown code");
    await screenshot(phone.page, "court-code-expunged");
    for (const way of ["copy", "original"] as const) {
      await check(second[way]);
      await screenshot(phone.page, `court-${way}-expunged`);
      assert.doesNotMatch(await phone.page.locator("main").innerText(), /Vacated|Quenby/);
    }
    await desk.open(clerk, `/registers/${register}/records/PO-2`);
    await desk.page.locator(".usa-tag", { hasText: "Expunged" }).waitFor();
    await desk.page.getByText("Apply for a change").waitFor({ state: "detached" });
    assert.doesNotMatch(await desk.page.locator("main").innerText(), /Quenby|Kept by the register|Issue an extract/);
    await screenshot(desk.page, "court-record-expunged");
  });

  await t.test("the first expires, and nobody has to act", async () => {
    aheadMs = 5 * dayMs;
    await checkPhone(first, "expired", "Expired", "Served on");
  });
});
