// A registrar cancels one import and corrects another, each with one action. Two officials approve each set.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { OldRecord } from "@attestry/core/client";
import { isCanceledRecord } from "@attestry/core/internal/register";
import { run, temporaryHome } from "../../../../../cli/test-kit/program.ts";
import { limitPagesForTest } from "../../../../../platform/src/system/page-limits.ts";
import { countyAt, createPeople, populate } from "../../../../../registers/test-kit/county.ts";
import { passOf } from "../../../../../registers/test-kit/register.ts";
import { look, openBrowser, startPortal } from "../../../../test-kit/browser.ts";
import { fill, follow, heading, press, sees } from "../../../../test-kit/office/day.ts";
import { openDevice } from "../../../../test-kit/office/device.ts";
import { type PasskeyHolder, passkeyHolder } from "../../../../test-kit/passkeys.ts";
import { testFile } from "../../../../test-kit/records.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";
import { words } from "../../../words/en/register-import.ts";

const titleOf = (number: string): OldRecord => ({
  number,
  holders: [{ name: `Owner of ${number}`, share: [1, 1] }],
  parcels: [{ number: `P${number}` }],
});

test("a whole import is canceled or corrected", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { registers: ["land", "births", "court-orders", "marriages"] });
  const site = server.url.replace("127.0.0.1", "localhost");
  const [officer, senior, clerk, judge] = [passkeyHolder(), passkeyHolder(), passkeyHolder(), passkeyHolder()];
  const county = countyAt(server);
  const { admin } = county;
  await populate(county, { ...createPeople(), officer, senior, clerk, judge });
  const session = await sessionOf({ ...server, url: site }, "Carmen Vega", "registrar");
  const desk = await openDevice(t, site, { width: "desktop", ...session });
  const phone = await openDevice(t, site);
  const { page } = desk;

  /** Opens the set from the page that has filed it. Each official reads what every record's correction does. */
  async function approveSet(officials: readonly PasskeyHolder[], lines: readonly RegExp[], picture: string) {
    await follow(page, "Open the applications");
    await heading(page, "Records of this import to approve");
    await sees(page, "and not the rest of the import");
    await look(page, `${picture}-desk`);
    const items = phone.page.locator(".together .found__one");
    for (const official of officials) {
      await phone.open(official, new URL(page.url()).pathname, await passOf(server, official));
      await sees(phone.page, "confirm each record with your passkey");
      const texts = await items.allInnerTexts();
      assert.equal(texts.length, lines.length);
      for (const [index, line] of lines.entries()) assert.match(texts[index] ?? "", line);
      await look(phone.page, picture);
      await press(phone.page, `Approve all ${lines.length}`);
      await heading(phone.page, official === officials.at(-1) ? "Registered" : "You have approved");
    }
  }

  await t.test("titles that should not have been imported", async () => {
    await admin.importRecords("land", { source: "a".repeat(64), records: ["11", "12", "13"].map(titleOf) });
    await admin.importRecords("land", { source: "b".repeat(64), records: [titleOf("14")] });
    const { steps } = await admin.record("land", "13");
    const parcels = [{ number: "P13", area: 400 }];
    const single = await admin.correctMistake("land", "13", {
      application: steps[0]?.application ?? 0,
      reason: "No area.",
      parcels,
    });

    await desk.open(undefined, "/registers/land/records/11");
    await page.locator(".history__step").getByRole("link", { name: "Correct a mistake" }).click();
    await page.getByLabel("The whole import should not have been made").check();
    await sees(page, "This cancels 2 records");
    await press(page, "File the cancellation of 2 records");
    await sees(page, "Say what went wrong.");
    await fill(page, "import-reason", "Another county's table.");
    await look(page, "cancel-import-form");
    await press(page, "File the cancellation of 2 records");
    await heading(page, "2 records await approval");
    await sees(page, /Record 13: Another correction of this record is pending/);
    await look(page, "cancel-import-filed");

    // Only a set with every title takes effect at once.
    await admin.refuse("land", single.application, "The whole import is canceled.");
    await admin.cancelImport("land", "11", { reason: "Another county's table." });
    const lines = [/11.*Recorded in error/s, /12.*Recorded in error/s, /13.*Recorded in error/s];
    await approveSet([officer, senior], lines, "cancel-import-approval");
    const records = await Promise.all(["11", "12", "13", "14"].map((number) => admin.record("land", number)));
    assert.deepEqual(
      records.map((record) => isCanceledRecord(record.steps)),
      [true, true, true, false],
    );
  });

  await t.test("a set that was filed by mistake is refused, in the portal or by command", async () => {
    await admin.importRecords("land", { source: "e".repeat(64), records: ["91", "92", "93"].map(titleOf) });
    const fileSet = async () => (await admin.cancelImport("land", "91", { reason: "A slip." })).set ?? 0;
    const countPending = async (set: number) => (await admin.applications("land", { with: set })).applications.length;

    const set = await fileSet();
    assert.equal(await countPending(set), 3);
    await desk.open(undefined, `/registers/land/applications/${set + 1}`);
    await page.getByRole("heading", { name: "Refuse as the registrar" }).click();
    await page.getByLabel("Also refuse all other").check();
    await fill(page, "reason-for-refusal", "The import was right.");
    await look(page, "cancel-import-refusal");
    await press(page, "Refuse");
    await sees(page, "The import was right.");
    await heading(page, "Refused");
    assert.equal(await countPending(set), 0);

    const home = temporaryHome(t);
    writeFileSync(join(home, "token"), server.token);
    const refusal = ["register", "refuse", "land", `${await fileSet()}`, "--all", "--reason", "The import was right."];
    const refuseAll = () => run([...refusal, "--server", server.url, "--token-file", "token"], { home });
    assert.match((await refuseAll()).stdout, /^3 applications refused/);
    assert.match((await refuseAll()).stderr, /Nothing is pending with application/);
  });

  await t.test("dismissed orders that were imported as in force", async () => {
    const orders = [
      "number,Respondent,Ends,Outcome",
      "1,Al Ash,11/25/2090,Active",
      "2,Bo Elm,11/25/2090,Dismissed",
      "3,Cy Oak,05/16/2090,Dismissed",
    ];
    const answer = (question: string, name: string): Promise<void> =>
      page.getByRole("group", { name: question }).getByRole("button", { name, exact: true }).click();
    async function preview(rows: readonly string[], dismissedMeans: string): Promise<void> {
      await heading(page, words.title);
      const file = testFile("orders.csv", new TextEncoder().encode(rows.join("\n")));
      await page.locator("input[type=file]").first().setInputFiles(file);
      await page.getByLabel(words.parts.state, { exact: true }).selectOption("Outcome");
      await page.locator("#column-field-last-day").selectOption("Ends");
      await page.locator("#column-field-confidential").selectOption({ label: words.noColumn });
      await answer(words.questionTexts.state("Active"), "In force");
      await answer(words.questionTexts.state("Dismissed"), dismissedMeans);
    }
    const readStates = (): Promise<string[]> =>
      Promise.all(["1", "2", "3"].map(async (number) => (await admin.record("court-orders", number)).state));

    await desk.open(undefined, "/registers/court-orders/import");
    await preview(orders, "In force");
    await press(page, words.submit(3));
    await heading(page, words.imported(3));

    await desk.open(undefined, "/registers/court-orders/records/2");
    await page.locator(".history__step").getByRole("link", { name: "Correct a mistake" }).click();
    await follow(page, "import it again");
    await preview([...orders.with(3, "3,Cy Oakes,05/16/2090,Dismissed"), "4,Di Fir,05/16/2090,Active"], "Ended");
    await sees(page, "2 records from an earlier import can be corrected");
    await sees(page, "also imports 1 new record");
    assert.doesNotMatch(await page.locator("main").innerText(), /--[a-z]/, "the page names no option of the command");
    await fill(page, "correction-reason", "Dismissed was read as in force.");
    await look(page, "correct-import-offer");
    await press(page, "File 2 corrections");
    await heading(page, "2 records await approval");
    await heading(page, words.imported(1));
    await look(page, "correct-import-filed");
    assert.deepEqual(await readStates(), ["in force", "in force", "in force"]);

    const lines = [/Ended, instead of In force/, /Ended, instead of In force.*Cy Oakes/s];
    await approveSet([clerk, judge], lines, "correct-import-approval");
    assert.deepEqual(await readStates(), ["in force", "ended", "ended"]);
  });

  await t.test("a record whose dates need an answer does not hold up the rest of its set", async () => {
    const marriagesOn = (day: string): OldRecord[] =>
      ["1948-01-01", "1941-01-01"].map((born, index) => ({
        number: `M${index + 1}`,
        holders: [],
        fields: { "second-spouse-born": born, "date-of-marriage": day },
      }));
    await admin.proposeOfficials("marriages", { officer: [officer.party], clerk: [clerk.party] });
    await admin.importRecords("marriages", { records: marriagesOn("1965-01-02") });
    const correct = { reason: "Day and month were swapped." };
    const { corrections } = await admin.importRecords("marriages", { records: marriagesOn("1965-02-01"), correct });
    const set = corrections?.set ?? 0;

    await phone.open(officer, `/registers/marriages/applications/${set + 1}`, await passOf(server, officer));
    await press(phone.page, "Approve all 2");
    await sees(phone.page, "dates that need your answer");
    const { applications } = await admin.applications("marriages", { with: set, party: officer.party });
    assert.deepEqual(
      applications.map(({ record }) => record),
      ["M1"],
    );
  });

  await t.test("a long set is approved one page at a time", async () => {
    await admin.importRecords("land", { source: "c".repeat(64), records: ["21", "22", "23", "24", "25"].map(titleOf) });
    const { set } = await admin.cancelImport("land", "21", { reason: "Imported twice." });
    using _ = limitPagesForTest({ pageSize: 3 });

    await desk.open(undefined, "/registers/land/work");
    await sees(page, "filed for a whole import");
    await look(page, "cancel-import-work-queue");
    await phone.open(officer, "/registers/mine", await passOf(server, officer));
    await phone.page.locator(".found__one", { hasText: "filed for a whole import" }).getByRole("link").first().click();
    await sees(phone.page, "More follow after these.");
    await press(phone.page, "Approve all 3");
    await press(phone.page, "Approve all 2");
    await phone.page.locator(".together").waitFor({ state: "detached" });
    assert.deepEqual((await admin.applications("land", { with: set ?? 0, party: officer.party })).applications, []);
  });
});
