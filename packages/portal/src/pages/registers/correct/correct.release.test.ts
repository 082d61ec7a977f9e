// A registrar corrects mistakes in the browser, and one by command. Two officials approve each.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { tidyText } from "@attestry/core";
import { createChangeDraft } from "@attestry/core/internal/draft";
import { run, temporaryHome } from "../../../../../cli/test-kit/program.ts";
import { paper } from "../../../../../registers/test-kit/counter.ts";
import { countyAt, createPeople, populate } from "../../../../../registers/test-kit/county.ts";
import { openCourt } from "../../../../../registers/test-kit/court.ts";
import { createPerson, hashOf, passOf } from "../../../../../registers/test-kit/register.ts";
import { look, openBrowser, startPortal } from "../../../../test-kit/browser.ts";
import { attach, fill, follow, heading, press, sees } from "../../../../test-kit/office/day.ts";
import { applicationOn, openDevice } from "../../../../test-kit/office/device.ts";
import { type PasskeyHolder, passkeyHolder } from "../../../../test-kit/passkeys.ts";
import { testFile } from "../../../../test-kit/records.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";

test("mistakes are corrected from a record's history", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const site = server.url.replace("127.0.0.1", "localhost");
  const [officer, senior, clerk] = [passkeyHolder(), passkeyHolder(), passkeyHolder()];
  const people = { ...createPeople(), officer, senior, clerk };
  const county = countyAt(server);
  const { admin } = county;
  await populate(county, people);
  const session = await sessionOf({ ...server, url: site }, "Carmen Vega", "registrar");
  const desk = await openDevice(t, site, { width: "desktop", ...session });
  const phone = await openDevice(t, site);
  const { page } = desk;

  async function openForm(register: string, number: string, entry: string): Promise<void> {
    await desk.open(undefined, `/registers/${register}/records/${number}`);
    await page.locator(".history__step", { hasText: entry }).getByRole("link", { name: "Correct a mistake" }).click();
    await heading(page, "The entry that was wrong");
  }
  async function submit(reason: string, button = "File the correction"): Promise<void> {
    await fill(page, "reason", reason);
    await press(page, button);
    await heading(page, "The agency corrects its own mistake");
  }
  /** The official has no account, finds the correction among what awaits them, and reads it before approving. */
  async function approveAs(official: PasskeyHolder, texts: readonly (string | RegExp)[], picture: string) {
    await phone.open(official, "/registers/mine", await passOf(server, official));
    await follow(phone.page, "Correction of a mistake");
    for (const text of texts) await sees(phone.page, text);
    assert.doesNotMatch(await phone.page.locator("main").innerText(), /the applicant|Check the mistake/i);
    await look(phone.page, picture);
    await Promise.all([phone.page.waitForResponse(/\/approvals$/), press(phone.page, "Approve with your passkey")]);
  }

  await t.test("a misspelled owner", async () => {
    const holders = ["Ana Vraga", "Bo Varga"].map((name) => ({ name, share: [1, 2] as const }));
    await admin.importRecords("land", { records: [{ number: "2", holders, parcels: [{ number: "P2", area: 400 }] }] });
    await openForm("land", "2", "Ana Vraga");
    await fill(page, "reason", "Mistyped from the old book.");
    await press(page, "File the correction");
    await sees(page, "Nothing has changed.");
    await fill(page, "share-0", "1/3");
    await press(page, "File the correction");
    await sees(page, "shares must add up to the whole");
    await fill(page, "share-0", "1/2");
    await fill(page, "name-0", "Ana Varga");
    await page.getByRole("button", { name: "Another parcel" }).click();
    await fill(page, "right-area-1", "90");
    await press(page, "File the correction");
    await sees(page, "Write the parcel’s number, or empty its area.");
    await fill(page, "right-area-1", "");
    await attach(page, testFile("old-book.pdf", await paper("the old book")));
    await look(page, "correct-owner-form");
    await submit("Mistyped from the old book.");

    for (const official of [officer, senior])
      await approveAs(official, ["Ana Varga, instead of Ana Vraga", "Mistyped from the old"], "correct-owner-approval");
    const filed = await admin.application("land", applicationOn(page));
    await admin.approve("land", filed.application, await people.conveyancer.sign(hashOf(filed)));
    await desk.open(undefined, "/registers/land/records/2");
    await page.locator(".holders").getByText("Ana Varga").waitFor();
    await sees(page, "Corrected by application");
    await sees(page, "Reason for the correction: Mistyped from the old book.");
    await look(page, "correct-owner-history");
  });

  await t.test("a refused parcel keeps the form, and approvers see the old parcel and an official's name", async () => {
    const holders = [{ name: "Eve Oak", share: [1, 1] as const }];
    await admin.importRecords("land", { records: [{ number: "4", holders, parcels: [{ number: "P4" }] }] });
    await openForm("land", "4", "Eve Oak");
    await fill(page, "right-parcel-0", "P1");
    await attach(page, testFile("map.pdf", await paper("the map")));
    await fill(page, "reason", "Mistyped from the map.");
    await press(page, "File the correction");
    await sees(page, "A parcel would be in two records");
    assert.equal(await page.locator("#right-parcel-0").inputValue(), "P1");

    await fill(page, "right-parcel-0", "P44");
    await submit("Mistyped from the map.");
    await sees(page, "P44, instead of P4");
    const sides = await page.locator(".compared-records > section").allInnerTexts();
    assert.deepEqual(
      sides.map((text) => /parcel (\w+)/.exec(text)?.[1]),
      ["P4", "P44"],
    );

    const official = createPerson().party;
    const { proposal } = await admin.proposeOfficials("land", { clerk: [official] }, { [official]: "Eve Oak" });
    for (const { sign } of [officer, senior])
      await admin.approveRules("land", proposal?.id ?? "", await sign(proposal?.id ?? ""));
    await page.reload();
    await sees(page, "A party has the name of Eve Oak, an official of this register.");
    await look(page, "correct-parcel-application");
    await admin.refuse("land", applicationOn(page), "The map was right.");
  });

  await t.test("a right to certificates for the wrong person", async () => {
    const { values: names, hashValue } = createChangeDraft(tidyText);
    const digest = hashValue("name", "Sam Roe");
    const change = [{ verb: "add", kind: "entitled", party: people.stranger.party, digest } as const];
    await county.apply({ about: ["births", "B1", "entitle"], change, names }, people.clerk);
    await openForm("births", "B1", "Version 2");
    await page.getByLabel("It should not have been made").check();
    await submit("Meant for another birth.", "File the cancellation");

    for (const official of [officer, senior])
      await approveAs(official, ["Cancels the entry", "Sam Roe"], "correct-right-approval");
    await desk.open(undefined, "/registers/births/records/B1");
    await sees(page, "Canceled by application");
    await look(page, "correct-right-history");
    const { entries } = await admin.record("births", "B1");
    assert.deepEqual(
      entries.map(({ party }) => party),
      [people.mother.party],
    );
  });

  await t.test("an order with a misspelled name and the wrong PDF", async () => {
    await (await openCourt(server, people)).enter("7", { respondent: "Dale Thorvlad" });
    await openForm("court-orders", "7", "Version 1");
    await fill(page, "set-respondent", "Dale Thorvald");
    await attach(page, testFile("right-order.pdf", await paper("the right order")));
    await look(page, "correct-order-form");
    await submit("The clerk took another case's file.");
    await sees(page, "The agency has received what you sent.");
    await sees(page, "Dale Thorvald, instead of Dale Thorvlad");
    await page
      .locator(".approvals li", { hasText: /judge|court/i })
      .first()
      .waitFor();
    await look(page, "correct-order-application");
    assert.equal(await page.getByRole("heading", { name: "Supporting document", exact: true }).count(), 1);

    const filed = await admin.application("court-orders", applicationOn(page));
    await admin.approve("court-orders", filed.application, await people.judge.sign(hashOf(filed)));
    await approveAs(
      clerk,
      ["Dale Thorvald", "A second official must approve", "right-order.pdf"],
      "correct-order-approval",
    );
    await phone.page.locator(".verdict--good").waitFor();
  });

  await t.test("a record is canceled by command", async () => {
    const home = temporaryHome(t);
    writeFileSync(join(home, "token"), server.token);
    const attestry = async (...args: string[]): Promise<string> => {
      const ran = await run(["register", ...args, "--server", server.url, "--token-file", "token"], { home });
      return ran.stdout + ran.stderr;
    };
    const correct = ["correct", "births", "B2", `${(await admin.record("births", "B2")).steps[0]?.application}`];
    assert.match(await attestry(...correct, "--reason", "Typo.", "--name", "Al=Bo"), /nobody on B2 is called "Al"/);
    assert.match(await attestry(...correct, "--reason", "Imported twice.", "--cancel"), /waiting.*still to approve/s);

    for (const official of [officer, senior]) {
      await phone.open(official, "/registers/mine", await passOf(server, official));
      await follow(phone.page, "Recorded in error");
      await sees(phone.page, "The whole record then counts as recorded in error.");
      await Promise.all([phone.page.waitForResponse(/\/approvals$/), press(phone.page, "Approve with your passkey")]);
    }
    assert.match(await attestry("show", "births", "B2"), /B2: recorded in error.*canceled by application.*cancels/s);
    await desk.open(undefined, "/registers/births/records/B2");
    await page.locator(".usa-tag", { hasText: "Recorded in error" }).waitFor();
  });

  await t.test("owners with passkeys are listed as approvers of a joint ownership", async () => {
    const holders = [
      { name: "Cy Oak", key: people.owner.party, share: [1, 2] as const },
      { name: "Di Oak", key: people.buyer.party, share: [1, 2] as const },
    ];
    await admin.importRecords("land", { records: [{ number: "3", holders, parcels: [{ number: "P3" }] }] });
    await openForm("land", "3", "Cy Oak");
    for (const checkbox of await page.getByLabel("Owns jointly").all()) await checkbox.check();
    await attach(page, testFile("deed.pdf", await paper("the deed")));
    await submit("The deed says joint tenants.");

    await approveAs(officer, ["jointly with others"], "correct-joint-approval");
    for (const { name } of holders) await phone.page.locator(".approvals li", { hasText: name }).waitFor();
    await look(phone.page, "correct-joint-consents");
  });
});
