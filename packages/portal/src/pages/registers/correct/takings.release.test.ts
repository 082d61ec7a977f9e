// Two officials and their friend try each route that the portal offers to an imported owner's title. None registers.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { OldRecord } from "@attestry/core/client";
import { paper } from "../../../../../registers/test-kit/counter.ts";
import { countyAt, createPeople, populate } from "../../../../../registers/test-kit/county.ts";
import { hashOf, passOf } from "../../../../../registers/test-kit/register.ts";
import { look, openBrowser, startPortal } from "../../../../test-kit/browser.ts";
import { approve, attach, fill, follow, heading, press, sees } from "../../../../test-kit/office/day.ts";
import { applicationOn, openDevice } from "../../../../test-kit/office/device.ts";
import { passkeyHolder } from "../../../../test-kit/passkeys.ts";
import { testFile } from "../../../../test-kit/records.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";

const titleOf = (name: string, index: number): OldRecord => ({
  number: `1${index}`,
  holders: [{ name, share: [1, 1] }],
  parcels: [{ number: `P1${index}` }],
  entries: [{ kind: "mortgage", name: "First Bank", amount: 9_000_000, currency: "USD" }],
});
const title = "/registers/land/records/10";
const formOf = (step: string): string => `/registers/land/apply?record=10&step=${step}`;

test("two officials alone do not take an imported title", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const site = server.url.replace("127.0.0.1", "localhost");
  const [officer, senior, friend] = [passkeyHolder(), passkeyHolder(), passkeyHolder()];
  const county = countyAt(server);
  const { admin } = county;
  await populate(county, { ...createPeople(), officer, senior });
  const owners = ["Bo Varga", "Cy Holm", "Di Ash"];
  await admin.importRecords("land", { source: "a".repeat(64), records: owners.map(titleOf) });
  const imported = await admin.record("land", "10");

  const session = await sessionOf({ ...server, url: site }, "Carmen Vega", "registrar");
  const desk = await openDevice(t, site, { width: "desktop", ...session });
  const phone = await openDevice(t, site);
  const forgery = testFile("deed.pdf", await paper("a forged deed"));

  async function approveAsBoth(application: number, picture: string): Promise<void> {
    for (const official of [officer, senior]) {
      await phone.open(official, `/registers/land/applications/${application}`, await passOf(server, official));
      await heading(phone.page, "Your approval is needed");
      if (official === senior) await look(phone.page, `taking-${picture}-approver`);
      await approve(phone.page);
    }
    await sees(phone.page, "The change takes a right from someone who has not signed.");
    await look(phone.page, `taking-${picture}-approved`);
  }

  /** The application waits for three weeks, and the title is as it was imported. It is then refused. */
  async function checkWaits(application: number): Promise<void> {
    const { reason, until = "" } = await admin.application("land", application);
    assert.equal(reason, "NOTICE");
    assert.ok(Date.parse(until) > Date.now() + 18 * 86_400_000, until);
    assert.equal((await admin.record("land", "10")).version, imported.version);
    await admin.refuse("land", application, "Tried.");
  }

  async function correctMistake(picture: string, edit: () => Promise<void>): Promise<number> {
    const { page } = desk;
    await desk.open(undefined, title);
    await page.locator(".history__step").getByRole("link", { name: "Correct a mistake" }).click();
    await heading(page, "The entry that was wrong");
    await edit();
    await fill(page, "reason", "typo");
    await press(page, "File the correction");
    await sees(page, "The supporting document is missing.");

    await attach(page, forgery);
    await look(page, `taking-${picture}-form`);
    await press(page, "File the correction");
    await heading(page, "The agency corrects its own mistake");
    await approveAsBoth(applicationOn(page), picture);
    return applicationOn(page);
  }

  async function applyAsFriend(step: string, edit?: () => Promise<void>): Promise<number> {
    await phone.open(friend, formOf(step), await passOf(server, friend));
    await phone.page.locator("#from").selectOption({ index: 1 });
    await edit?.();
    await attach(phone.page, forgery);
    await look(phone.page, `taking-${step}-form`);
    await press(phone.page, "Apply");
    await approve(phone.page);
    return applicationOn(phone.page);
  }

  /** Both officials approve the friend's application, but the owner has not signed it. */
  async function checkNeedsOwner(step: string, recipient: string): Promise<void> {
    const application = await applyAsFriend(step, () => fill(phone.page, "to-code", recipient));
    const filed = await admin.application("land", application);
    for (const { sign } of [officer, senior]) await admin.approve("land", application, await sign(hashOf(filed)));

    await desk.open(undefined, `/registers/land/applications/${application}`);
    await sees(desk.page, "Cannot approve without a passkey");
    await look(desk.page, `taking-${step}-approved`);
    await admin.refuse("land", application, "Tried.");
  }

  await t.test("an import with a correction changes one owner, and pads the other rows", async () => {
    const records = ["Mal Fox", "CY HOLM", "DI ASH"].map(titleOf);
    const table = { source: "b".repeat(64), records, correct: { reason: "typo" } };
    const set = (await admin.importRecords("land", table)).corrections?.set ?? 0;

    for (const official of [officer, senior]) {
      await phone.open(official, `/registers/land/applications/${set}`, await passOf(server, official));
      await press(phone.page, "Approve all 3");
      await heading(phone.page, "You have approved");
    }
    await sees(phone.page, "The change takes a right from someone who has not signed.");
    await look(phone.page, "taking-import-approved");
    await checkWaits(set);
  });

  await t.test("a correction renames the owner, and the public sees that", async () => {
    const application = await correctMistake("rename", () => fill(desk.page, "name-0", "Mal Fox"));

    await phone.open(undefined, title);
    await sees(phone.page, "Correction of a mistake");
    await look(phone.page, "taking-title-public");
    await follow(phone.page, "Correction of a mistake");
    await sees(phone.page, "Anyone may still object.");
    await look(phone.page, "taking-application-public");
    await checkWaits(application);
  });

  await t.test("a correction replaces the owner", async () => {
    const application = await correctMistake("replace", async () => {
      await fill(desk.page, "share-0", "");
      await press(desk.page, "Another owner");
      await fill(desk.page, "name-1", "Mal Fox");
      await fill(desk.page, "share-1", "1/1");
    });
    await checkWaits(application);
  });

  await t.test("a correction strikes the mortgage", async () => {
    await checkWaits(
      await correctMistake("strike", () => desk.page.getByLabel("This should not have been added").check()),
    );
  });

  await t.test("an ordinary correction moves the title", async () => {
    await checkNeedsOwner("correct", friend.party);
  });

  await t.test("the friend is identified as the owner, and sells", async () => {
    const application = await applyAsFriend("identify");
    await approveAsBoth(application, "identify");
    await checkNeedsOwner("transfer", passkeyHolder().party);
    await checkWaits(application);
  });

  await t.test("the friend inherits", async () => {
    const application = await applyAsFriend("inherit", () => fill(phone.page, "to-person", friend.party));
    await approveAsBoth(application, "inherit");
    await checkWaits(application);
  });

  await t.test("the friend is appointed as a conveyancer, and files a sale on paper", async () => {
    const { proposal } = await admin.proposeOfficials("land", { conveyancer: [friend.party] });
    const id = proposal?.id ?? assert.fail();
    for (const { sign } of [officer, senior]) await admin.approveRules("land", id, await sign(id));

    const application = await applyAsFriend("dealing-on-paper", () => fill(phone.page, "to-name", "Mal Fox"));
    await approveAsBoth(application, "appointed");
    await checkWaits(application);
  });
});
