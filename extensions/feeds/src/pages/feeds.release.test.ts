// A recorder follows its own system, whose export has Broward County's layout.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createFeedClient } from "@attestry/core/client";
import type { Locator, Page } from "playwright-core";
import { look, openBrowser, openPage, startPortal } from "../../../../packages/portal/test-kit/browser.ts";
import { dropPaths } from "../../../../packages/portal/test-kit/drag.ts";
import { acceptInvitation, appoint, goTo, invite } from "../../../../packages/portal/test-kit/people.ts";
import { sessionOf } from "../../../../packages/portal/test-kit/staff.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { type BrowardDocument, browardExport, tiffOf, writeExport } from "../../test-kit/server/feeds.ts";

const first: BrowardDocument[] = [{ number: "1001" }, { number: "1002", kind: "FJ" }, { number: "1003", kind: "D" }];
const second: BrowardDocument[] = [
  { number: "1001", grantor: "ESPARSA,MONA A", isCorrection: true },
  { number: "1002", kind: "FJ", price: "9000.00" },
  { number: "1003", kind: "D", image: "swapped" },
  { number: "1004" },
  { number: "1005", day: "13/45/1996" },
];
const narrow = { width: 320, height: 740 };

const press = (scope: Page | Locator, name: string) => scope.getByRole("button", { name, exact: true }).press("Enter");
const follow = (page: Page, name: string | RegExp) => page.locator("main").getByRole("link", { name }).first().click();
const shows = (scope: Page | Locator, text: string | RegExp) => scope.getByText(text).first().waitFor();
const chooseColumn = (page: Page, meaning: string, column: string) =>
  page.getByRole("group", { name: meaning }).getByRole("combobox").first().selectOption(column);
const repeatsFiles = "Does each export repeat the files of all its rows?";

/** The pictures of these pages, once the browser has drawn each. */
async function readPictures(images: Locator, count: number): Promise<string[]> {
  await images.nth(count - 1).waitFor();
  return images.evaluateAll((elements: HTMLImageElement[]) =>
    Promise.all(
      elements.map(async (image) => {
        await image.decode();
        return new Uint8Array(await (await fetch(image.src)).arrayBuffer()).join();
      }),
    ),
  );
}

test("a feed is set up, approved and followed in the browser", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const root = temporaryFolder(t);
  const server = await startPortal(t, { registers: ["instruments", "births"], feedsFolder: root });
  const admin = await acceptInvitation(t, (await server.inviteAdministrator()).link, { name: "Ana Lee" });
  const recorder = await acceptInvitation(
    t,
    await invite(admin, "Ben Ruiz", ["Registrar, only: Recorded instruments"]),
  );
  await appoint(admin, "Recorded instruments", [["Recorder", "Ben Ruiz"]]);
  const folderOf = (night: string): string => join(root, "instruments", night);
  let recordedPicture: string | undefined;

  await t.test("the administrator sets it up from a sample night", async () => {
    const sample = join(temporaryFolder(t), "sample");
    writeExport(sample, browardExport(first));
    await follow(admin, "Nightly exports");
    await follow(admin, "Recorded instruments");
    await dropPaths(admin.locator(".file-drop"), [sample]);
    await shows(admin, "They are named like images/1001.tif");
    await shows(admin, /cfn\.txt: Record’s number/);
    await chooseColumn(admin, "Record’s number", "1");
    await chooseColumn(admin, "ID that the tables share", "1");
    await shows(admin, "night-cfn.txt, row 2, Column 4: Its code has no meaning assigned.");
    await shows(admin, /^These columns are not imported: Column 3, .*Column 10\.$/);
    await admin.getByLabel("“FJ” means").selectOption("lien");
    await press(admin, "Choose the column that marks a correction");
    await admin.locator("select:focus").selectOption("11");
    await admin.getByLabel("The mark is", { exact: true }).fill("C");
    await shows(admin, "Records: 3. Marked as corrections: 0. Refused rows: 0.");
    assert.ok(await admin.getByRole("button", { name: "Save" }).isDisabled(), "the scope is not guessed");
    await admin.getByLabel("What does each export have?").selectOption("full");
    await admin.getByLabel("The date 01/02/2016 is").selectOption("month-day-year");
    assert.ok(await admin.getByRole("button", { name: "Save" }).isDisabled(), "nor whether files are repeated");
    await admin.getByLabel(repeatsFiles).selectOption("true");
    await admin
      .locator(".feeds__record", {
        hasText: /1001.*Mortgage.*January 2, 1996.*1000\.00.*PINE GLEN.*ESPARZA.*images\/1001\.tif/,
      })
      .waitFor();
    assert.doesNotMatch(await admin.locator("main").innerText(), /[{}]/);
    assert.ok(await admin.getByRole("radio", { name: /^Proofs only \(recommended\)/ }).isChecked());
    await admin.getByRole("radio", { name: /^The index and the images/ }).check();
    await look(admin, "feed-set-up");
    await press(admin, "Save");
    await shows(admin, "await the officers’ approval");
    await shows(admin, "into the folder “instruments”");
  });

  await t.test("the recorder reads it in words, and approves", async () => {
    await goTo(recorder, "/staff");
    await shows(recorder, "Column 11 has “C”");
    await shows(recorder, "“FJ” = Lien");
    await shows(recorder, "No owner or officer signs them.");
    assert.doesNotMatch(await recorder.locator(".rule-changes").innerText(), /feed-|[0-9a-f]{64}/);
    await shows(recorder, "What the public gets if you approve: The index and the images.");
    await look(recorder, "feed-approval");
    await press(recorder, "Approve with your passkey");
    await recorder.locator(".feeds__summary").waitFor({ state: "detached" });
    await goTo(recorder, "/registers/instruments/counter");
    await shows(recorder, "Record the document there.");
    await look(recorder, "feed-counter");
    await goTo(recorder, "/staff");
  });

  await t.test("two nights are taken", async () => {
    await follow(admin, "See the nights and alarms");
    writeExport(folderOf("night-1"), browardExport(first));
    await press(admin, "Process the exports now");
    await shows(admin, "New: 3 · Corrected: 0 · Refused: 0 · Raised an alarm: 0");
    writeExport(folderOf("night-2"), browardExport(second));
    await press(admin, "Process the exports now");
    await shows(admin, "New: 1 · Corrected: 1 · Refused: 1 · Raised an alarm: 2");
    await shows(admin, "Your role does not let you see which record it is.");
    assert.equal(await admin.getByRole("button", { name: "Accept" }).count(), 0);
  });

  await t.test("the recorder finds the alarms in the waiting work, and rejects the swap", async () => {
    await recorder.reload();
    await recorder
      .getByRole("row", { name: /nightly export alarms 2 / })
      .getByRole("link")
      .click();
    await shows(recorder, /1005: Its day cannot be read.*night-cfn\.txt, row 5, Column 2/);
    await recorder
      .getByRole("article", { name: /^1002/ })
      .getByRole("row", { name: "Price 1000.00 9000.00" })
      .waitFor();
    const swap = recorder.getByRole("article", { name: /^1003/ });
    const [before, after] = await readPictures(swap.getByRole("img"), 2);
    assert.notEqual(before, after);
    recordedPicture = before;
    await swap.locator(".feeds__marks path").nth(1).waitFor();
    await look(recorder, "feed-nights");
    await press(swap, "Reject");
    await shows(swap, "Say why");
    await recorder.keyboard.type("The paper shows the first image");
    await press(swap, "Reject");
    await shows(recorder, "The change is rejected. Open alarms: 1.");
    await recorder.setViewportSize(narrow);
    await goTo(recorder, "/staff/feeds/instruments?lang=es");
    await recorder.getByText("Rechazadas antes", { exact: true }).click();
    await shows(recorder, "The paper shows the first image");
    await readPictures(swap.getByRole("img"), 2);
    await look(recorder, "feed-nights-phone");
    await follow(recorder, "1003");
    await shows(recorder, "PINE GLEN LOT 1");
  });

  await t.test("a registrar finds the refused row in the waiting work, and dismisses it", async () => {
    const page =
      (await openPage(t, `${server.url}/staff`, await sessionOf(server, "Di Ott", "registrar"))) ?? assert.fail();
    await page
      .getByRole("row", { name: /not imported from the nightly export 1/ })
      .getByRole("link")
      .click();
    const list = page.getByRole("region", { name: "Not imported" });
    await shows(list, /1005: Its day cannot be read/);
    await list.getByText("Dismiss this one").click();
    await list.getByRole("textbox").fill("A test row");
    await look(page, "feed-refusals");
    await press(list, "Dismiss");
    await shows(list, "That is dismissed. Nothing is left to resolve.");
  });

  await t.test("the public finds the record with its first image, and sees the correction", async () => {
    const visitor = (await openPage(t, `${server.url}/registers?in=instruments&q=mona+esparza`)) ?? assert.fail();
    await shows(visitor.locator(".found__one", { hasText: "1002" }), "Under review");
    assert.doesNotMatch(await visitor.locator(".found__one", { hasText: "1002" }).innerText(), /Recorded/);
    await look(visitor, "feed-review-search");
    await follow(visitor, "1003");
    await shows(visitor, "Received from the office’s system:");
    assert.deepEqual(await readPictures(visitor.locator(".scan-viewer img"), 1), [recordedPicture]);
    await goTo(visitor, "/registers/instruments/records/1001");
    await shows(visitor.locator(".history__step", { hasText: "Correction from the office’s system" }), "ESPARSA");
    assert.equal(await visitor.getByText(/^Grantor: corrected on \w+ \d+, \d{4}/).count(), 2);
    await look(visitor, "feed-record");
    await goTo(visitor, "/registers/instruments/day-book");
    await visitor.getByRole("cell", { name: "Correction from the office’s system" }).first().waitFor();
    await goTo(visitor, "/registers/instruments/records/1002");
    await shows(visitor, "Under review");
    await shows(visitor, "There is no public image");
    await look(visitor, "feed-review");
    await goTo(recorder, "/registers/instruments/records/1002?lang=en");
    await shows(recorder, "Public copy");
    await recorder.getByRole("button", { name: /certified copy/i }).waitFor();
    for (const page of [visitor, recorder]) assert.doesNotMatch(await page.locator("main").innerText(), /Complete/);
    await goTo(visitor, "/");
    const buffer = Buffer.from(tiffOf("1003"));
    await visitor
      .locator("input[type=file]")
      .first()
      .setInputFiles({ name: "1003.tif", mimeType: "image/tiff", buffer });
    await shows(visitor, "It came from the agency’s own system on");
    await look(visitor, "feed-verify");
  });

  await t.test("a change begins from the saved choices, and can name another computer", async () => {
    await admin.setViewportSize(narrow);
    await follow(admin, "Change the settings");
    assert.equal(await admin.getByLabel("“FJ” means").inputValue(), "lien");
    assert.equal(await admin.getByLabel("What does each export have?").inputValue(), "full");
    assert.equal(await admin.getByLabel(repeatsFiles).inputValue(), "true");
    await admin.getByLabel("The export arrives").selectOption("sender");
    await admin.getByRole("radio", { name: /^Proofs only/ }).check();
    await look(admin, "feed-change-phone");
    await press(admin, "Save");
    await shows(admin, /^attestry feed send instruments EXPORT-FOLDER --server /);
    await shows(admin, "It is shown only now.");
    await look(admin, "feed-saved-phone");
  });

  await t.test("with proofs only, a visitor checks a file and cannot search; the recorder has no counter", async () => {
    await goTo(recorder, "/staff?lang=en");
    await shows(recorder, "What the public gets if you approve: Proofs only.");
    assert.equal(await recorder.locator('a[href$="/counter"]').count(), 0);
    await press(recorder, "Approve with your passkey");
    await recorder.locator(".feeds__summary").waitFor({ state: "detached" });
    await goTo(recorder, "/registers/instruments/records/1004");
    await recorder.getByRole("button", { name: /certified copy/i }).waitFor();
    assert.doesNotMatch(await recorder.locator("main").innerText(), /Complete/);
    await look(recorder, "feed-proofs-record");
    const visitor = (await openPage(t, `${server.url}/search?q=esparza`)) ?? assert.fail();
    await shows(visitor, "This register cannot be searched here");
    await goTo(visitor, "/registers?in=instruments&q=esparza");
    await shows(visitor, "This register cannot be searched here");
    await shows(visitor.locator(".intro"), "This register is not published.");
    await look(visitor, "feed-proofs-search");
    await goTo(visitor, "/");
    const file = { name: "1004.tif", mimeType: "image/tiff", buffer: Buffer.from(tiffOf("1004")) };
    await visitor.locator("input[type=file]").first().setInputFiles(file);
    await shows(visitor, "It came from the agency’s own system on");
    await look(visitor, "feed-proofs-verify");
  });

  await t.test("a camera vendor's export needs only three answers, and a custodian approves it", async () => {
    const night = join(root, "cases", "night-1");
    const table =
      "File Name,ID,Title,Owner,Recorded On\nstop.mp4,26-004711,Traffic stop,R. Diaz,2026-12-30T15:05:00-08:00";
    writeExport(night, { "export.csv": table, "stop.mp4": "a recording" });
    await goTo(admin, "/staff/feeds");
    await admin.getByRole("link", { name: "Cases and their recordings" }).waitFor();
    await look(admin, "feed-list-phone");
    await follow(admin, "Cases and their recordings");
    await admin.getByLabel("Or choose the whole folder").setInputFiles(night);
    await admin.getByLabel("What does each export have?").selectOption("changes");
    await admin.getByLabel(repeatsFiles).selectOption("false");
    await chooseColumn(admin, "Record’s number", "File Name");
    await press(admin, "Save");
    await follow(admin, "See the nights and alarms");
    const custodian =
      (await openPage(t, `${server.url}/staff/feeds/cases`, await sessionOf(server, "Cy Diaz", "custodian"))) ??
      assert.fail();
    await custodian.getByRole("region", { name: "Awaiting approval" }).getByText("Case number").waitFor();
    await look(custodian, "feed-cases");
    await press(custodian, "Approve these settings");
    await custodian.getByRole("region", { name: "Awaiting approval" }).waitFor({ state: "detached" });
    await admin.reload();
    await press(admin, "Process the exports now");
    await shows(admin, "New: 1 · Corrected: 0 · Refused: 0");
    await goTo(custodian, "/vault/cases");
    await shows(custodian, "26-004711");
  });

  await t.test("an earlier feed is asked whether it repeats files, and then reports a deleted one", async () => {
    const feeds = createFeedClient({ url: server.url, token: server.token });
    const tables = [{ file: "t.csv", number: "{no}", fields: { name: "{name}" }, files: ["{no}.tif"] }];
    const mapping = { scope: "full", tables };
    await feeds.propose("births", { target: "register", publishes: "proofs", folder: "births", mapping });
    writeExport(join(root, "births"), { "t.csv": "no,name\nB1,Ana Diaz", "B1.tif": tiffOf("B1") });
    await feeds.takeNow("births");
    rmSync(join(root, "births", "B1.tif"));
    await goTo(admin, "/staff/feeds/births");
    await shows(admin, "A deleted file may not raise an alarm.");
    await look(admin, "feed-unanswered-phone");

    await follow(admin, "Change the settings");
    await admin.getByLabel(repeatsFiles).selectOption("true");
    await press(admin, "Save");
    await follow(admin, "See the nights and alarms");
    await press(admin, "Process the exports now");
    await shows(admin, "Raised an alarm: 1");
    assert.equal(await admin.getByText("A deleted file may not raise an alarm.").count(), 0);

    const session = await sessionOf(server, "Eve Ott", "registrar");
    const registrar = (await openPage(t, `${server.url}/staff/feeds/births`, session)) ?? assert.fail();
    await shows(registrar, "The copy here is kept either way.");
    await look(registrar, "feed-missing-file");
  });
});
