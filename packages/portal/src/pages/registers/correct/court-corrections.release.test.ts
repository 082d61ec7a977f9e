// Corrections that need a court, in the browser: what the judge, the officials and the holder of an earlier copy see.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createChangeDraft } from "@attestry/core/internal/draft";
import { countyAt, createPeople, populate } from "../../../../../registers/test-kit/county.ts";
import { codeAddressOf, openCourt } from "../../../../../registers/test-kit/court.ts";
import { hashOf, passOf } from "../../../../../registers/test-kit/register.ts";
import { look, openBrowser, startPortal } from "../../../../test-kit/browser.ts";
import { fill, follow, heading, press, sees } from "../../../../test-kit/office/day.ts";
import { openDevice } from "../../../../test-kit/office/device.ts";
import { passkeyHolder } from "../../../../test-kit/passkeys.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";

test("corrections with a judge", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const site = server.url.replace("127.0.0.1", "localhost");
  const [officer, senior, judge] = [passkeyHolder(), passkeyHolder(), passkeyHolder()];
  const people = { ...createPeople(), officer, senior, judge };
  const county = countyAt(server);
  const { admin } = county;
  await populate(county, people);
  const phone = await openDevice(t, site);

  await t.test("a birth that was replaced by mistake is reopened", async () => {
    const { values: names, addLink } = createChangeDraft();
    const change = [{ verb: "close" } as const, addLink("successor", "SECRET-7", true)];
    await county.apply({ about: ["births", "B2", "replace"], change, names }, judge, officer, senior);
    const session = await sessionOf({ ...server, url: site }, "Jude Hale", "registrar");
    const desk = await openDevice(t, site, { width: "desktop", ...session });
    const { page } = desk;

    await desk.open(judge, "/registers/births/records/B2", await passOf(server, judge));
    await heading(page, "History");
    await look(page, "correct-replaced-history");
    await page
      .locator(".history__step", { hasText: "Version 2" })
      .getByRole("link", { name: "Correct a mistake" })
      .click();
    await page.getByLabel("It should not have been made").check();
    await fill(page, "reason", "The order concerns another birth.");
    await press(page, "File the cancellation");
    await heading(page, "The agency corrects its own mistake");
    await look(page, "correct-replaced-filed");

    for (const official of [judge, officer, senior]) {
      await phone.open(official, "/registers/mine", await passOf(server, official));
      await follow(phone.page, "Correction of a mistake");
      await sees(phone.page, "The order concerns another birth.");
      await sees(phone.page, "Registered");
      await look(phone.page, "correct-replaced-approval");
      await Promise.all([phone.page.waitForResponse(/\/approvals$/), press(phone.page, "Approve with your passkey")]);
    }
    await desk.open(undefined, "/registers/births/records/B2");
    await sees(page, "Canceled by application");
    await look(page, "correct-reopened");
    assert.equal((await admin.record("births", "B2")).state, "registered");
    assert.doesNotMatch(await page.locator("main").innerText(), /SECRET-7/);
  });

  await t.test("a certified copy with a misspelled name turns yellow, and a new one is green", async () => {
    const court = await openCourt(server, people);
    async function scan(copy: Uint8Array, tone: string, picture: string): Promise<void> {
      const { pathname, search } = codeAddressOf(copy);
      await phone.open(undefined, pathname + search);
      await phone.page.locator(`.verdict--${tone}`, { hasText: "In force" }).waitFor();
      await look(phone.page, picture);
    }
    await court.enter("7", { respondent: "Dale Thorvlad" });
    const oldCopy = await court.issueCopy("7");
    await scan(oldCopy, "good", "correct-copy-before");

    const application = (await admin.record("court-orders", "7")).steps[0]?.application ?? 0;
    const correction = { application, reason: "Mistyped.", fields: { respondent: "Dale Thorvald" } };
    const filed = await admin.correctMistake("court-orders", "7", correction);
    for (const { sign } of [judge, people.clerk])
      await admin.approve("court-orders", filed.application, await sign(hashOf(filed)));

    await scan(oldCopy, "caution", "correct-copy-after");
    for (const text of ["Dale Thorvald", "Ask for a new copy."]) await sees(phone.page, text);
    await scan(await court.issueCopy("7"), "good", "correct-copy-new");
  });
});
