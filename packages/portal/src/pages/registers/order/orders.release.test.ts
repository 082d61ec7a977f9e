// A clerk and a judge keep protective orders in the browser, and an officer scans their certified copies with a phone.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { removedValue } from "@attestry/core/internal/register";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { paper } from "../../../../../registers/test-kit/counter.ts";
import { countyAt } from "../../../../../registers/test-kit/county.ts";
import { caption, codeAddressOf, register } from "../../../../../registers/test-kit/court.ts";
import { look, openBrowser, openPage, screenshot, startPortal } from "../../../../test-kit/browser.ts";
import { openDevice } from "../../../../test-kit/office/device.ts";
import { type PasskeyHolder, passkeyHolder } from "../../../../test-kit/passkeys.ts";
import { acceptInvitation } from "../../../../test-kit/people.ts";
import { testFile } from "../../../../test-kit/records.ts";
import { words } from "../../../words/en/register-application.ts";

const dayMs = 86_400_000;

test("protective orders, from their entry to their expiry or expungement", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let lateMs = 20 * dayMs;
  const clock = (): number => Date.now() - lateMs;
  const start = clock();
  const dayAfter = (days: number): string => new Date(start + days * dayMs).toISOString().slice(0, 10);
  const inWords = (day: string): string =>
    new Date(day).toLocaleDateString("en-US", { dateStyle: "long", timeZone: "UTC" });
  const agency = { name: "Kent County Clerk of Court" };
  const server = await startPortal(t, { agency, timeZone: "UTC", clock });
  const site = server.url.replace("127.0.0.1", "localhost");
  const [judge, clerk] = [passkeyHolder(), passkeyHolder()];
  await countyAt(server).admin.proposeOfficials(register, { judge: [judge.party], clerk: [clerk.party] });
  const staff = createStaffClient({ url: server.url, token: server.token });
  const { link } = await staff.invite("Carmen Vega", [`registrar:${register}`]);
  const cookies = await (await acceptInvitation(t, link)).context().cookies();
  const desk = await openDevice(t, site, { width: "desktop", storageState: { cookies, origins: [] } });
  const { page } = desk;
  const phone = await openPage(t, site, { width: "phone" });
  assert.ok(phone);

  /** The clerk fills the form in, and the signers approve. Resolves to the step's document. */
  async function take(number: string, step: string, fields: Record<string, string>, ...signers: PasskeyHolder[]) {
    const isNew = step === "Enter an order";
    await desk.open(clerk, `/registers/${register}/${isNew ? "apply" : `records/${number}`}`);
    if (!isNew) await page.getByRole("link", { name: words.apply.title, exact: true }).click();
    await page.getByRole("link", { name: step, exact: true }).click();
    if (isNew) await page.locator("#number").fill(number);
    for (const [field, value] of Object.entries(fields))
      if (value === removedValue) await page.getByRole("checkbox", { name: /permanent|Remove/ }).check();
      else await page.locator(`#set-${field}`)[field === "order-type" ? "selectOption" : "fill"](value);
    const document = await paper(`${step}: ${number}`, "The respondent shall stay 500 feet away from the petitioner.");
    await page.locator("input[type=file]").last().setInputFiles(testFile("order.pdf", document));
    await page.locator(".outlook .approvals").waitFor();
    await screenshot(page, `order-form-${step}`);
    await page.locator("form.apply button[type=submit]").click();
    const refusal = page.locator("form.apply .usa-alert--error");
    await refusal.or(page.locator("[aria-labelledby=sign]")).waitFor();
    assert.deepEqual(await refusal.allTextContents(), [], step);
    for (const signer of signers) {
      await desk.lend(signer);
      await Promise.all([
        page.waitForResponse(/\/approvals$/),
        page.locator("[aria-labelledby=sign] button").first().click(),
      ]);
    }
    await page.locator(".verdict--good").waitFor();
    return document;
  }

  async function enter(number: string, lastDay: string) {
    const original = await take(number, "Enter an order", { ...caption, "last-day": lastDay }, clerk, judge);
    await page.getByText("order.pdf").first().waitFor();
    await desk.open(clerk, `/registers/${register}/records/${number}`);
    await page.getByRole("button", { name: "Issue a certified copy", exact: true }).click();
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("link", { name: "Save the certified copy" }).click(),
    ]);
    await screenshot(page, "order-record");
    if (process.env["ATTESTRY_TEST_SCREENSHOTS"]) await download.saveAs(".tmp/screenshots/order-copy.pdf");
    return { original, copy: Uint8Array.from(readFileSync(await download.path())) };
  }

  /** Scans the copy's code, and checks that the phone's first screen says all of this. */
  async function scan(copy: Uint8Array, heading: string, ...texts: string[]): Promise<void> {
    assert.ok(phone);
    await phone.goto(codeAddressOf(copy).href);
    assert.equal(await phone.locator(".verdict h2").textContent(), heading);
    for (const text of texts) {
      const box = await phone.getByText(text).first().boundingBox();
      assert.ok(box !== null && box.y + box.height <= 740, `"${text}" ends at ${box && box.y + box.height}`);
    }
    await screenshot(phone, `order-scan-${heading.split(" ")[0]}-${texts.length}`, { fullPage: false });
  }

  /** Drops each file on the page that verifies. */
  async function checkFiles(files: Readonly<Record<string, Uint8Array>>, expected: RegExp): Promise<void> {
    assert.ok(phone);
    for (const [name, bytes] of Object.entries(files)) {
      await phone.goto(site);
      await phone
        .locator("input[type=file]")
        .first()
        .setInputFiles(testFile(`${name}.pdf`, bytes));
      await phone.locator(".verdict-with-notes", { hasText: expected }).waitFor();
      await screenshot(phone, `order-file-${name}`);
    }
  }

  const [firstLastDay, secondLastDay] = [dayAfter(3), dayAfter(10)];
  const first = await enter("PO-1", firstLastDay);
  const names = [caption.petitioner, caption.respondent, caption["case-number"]];
  await scan(first.copy, `In force until ${inWords(firstLastDay)}`, "No service is on record.", ...names);
  await look(phone, "order-scan");
  await take("PO-1", "Record service", { "served-on": dayAfter(0) }, clerk);
  await scan(first.copy, `In force until ${inWords(firstLastDay)}`, `Served on ${inWords(dayAfter(0))}.`);
  await take("PO-1", "Extend", { "last-day": secondLastDay }, clerk, judge);
  await scan(first.copy, `In force until ${inWords(secondLastDay)}`, "Extended on", caption.respondent);
  await desk.open(clerk, `/registers/${register}/records/PO-1`);
  for (const name of [/certified copy of the original order of/, /certified copy of “Extend” of/])
    await page.getByRole("button", { name }).waitFor();
  await screenshot(page, "order-extended");
  await phone.goto(site + codeAddressOf(first.copy).pathname);
  await phone.getByRole("heading", { name: "This link is incomplete" }).waitFor();
  await screenshot(phone, "order-incomplete-link");
  await checkFiles(first, new RegExp(`in force until the end of ${inWords(secondLastDay)}.*Served on.*Extended on`));

  const second = await enter("PO-2", secondLastDay);
  await page.getByText("Extract of the register’s entries").click();
  await page.getByText("number permanently public").waitFor();
  await screenshot(page, "order-extract");
  await take("PO-2", "Vacate", {}, clerk, judge);
  await take("PO-2", "Reinstate", { "last-day": removedValue }, clerk, judge);
  await scan(second.copy, "In force", "No last day is on record.", "No service is on record.", "Reinstated on");
  await take("PO-2", "Vacate", {}, clerk, judge);
  const { steps } = await countyAt(server).admin.record(register, "PO-2");
  const vacated = `Vacated on ${inWords(steps.at(-1)?.registeredAt ?? "")}`;
  await scan(second.copy, vacated, ...names);
  await take("PO-2", "Seal", {}, clerk, judge);
  await scan(second.copy, vacated, ...names);
  await checkFiles(second, /Vacated/);
  await phone.goto(`${site}/registers?in=${register}&q=PO`);
  await phone.getByText("1 record").waitFor();
  await screenshot(phone, "order-search");
  await take("PO-2", "Expunge", {}, clerk, judge);
  await scan(second.copy, "Unknown code", "The order may still exist.");
  assert.doesNotMatch((await phone.locator("main").textContent()) ?? "", /Quenby|PO-2/);

  lateMs = 0;
  await scan(first.copy, "Expired", `Its last day was ${inWords(secondLastDay)}.`);
  await checkFiles(first, /Expired/);
  await phone.goto(`${codeAddressOf(first.copy)}&lang=es`);
  await phone.getByRole("heading", { name: "Vencida" }).waitFor();
  await look(phone, "order-scan-es");
});
