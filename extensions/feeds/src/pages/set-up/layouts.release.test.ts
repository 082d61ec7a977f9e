// Fixed widths, ZIP files, date patterns and empty cells are set up without any JSON.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createFeedClient } from "@attestry/core/client";
import type { Page } from "playwright-core";
import { mappingWords as words } from "../../../../../packages/portal/src/words/en/register-mapping.ts";
import { look, openBrowser, openPage, startPortal } from "../../../../../packages/portal/test-kit/browser.ts";
import { testFile } from "../../../../../packages/portal/test-kit/records.ts";
import { sessionOf } from "../../../../../packages/portal/test-kit/staff.ts";
import { temporaryFolder } from "../../../../../packages/server/test-kit/notary.ts";
import { judici, officeLayouts } from "../../../test-kit/server/office-layouts.ts";

function filesOf(name: string) {
  const { nights } = [...officeLayouts, judici].find((layout) => layout.name.includes(name)) ?? assert.fail(name);
  return Object.entries(nights[0] ?? {}).map(([path, content]) => testFile(path, Buffer.from(content)));
}

async function chooseColumns(page: Page): Promise<void> {
  await page.getByLabel("Record’s number", { exact: true }).selectOption("No");
  await page.getByLabel("Status", { exact: true }).selectOption({ label: "None" });
  await page.getByRole("button", { name: "Ignore the remaining" }).click();
}

test("offices' layouts in the browser", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, {
    registers: ["instruments", "births", "court-orders"],
    feedsFolder: temporaryFolder(t),
  });
  const admin = await sessionOf(server, "Ana Lee", "administrator");
  async function openSetUp(register: string) {
    const page = (await openPage(t, `${server.url}/staff/feeds`, admin)) ?? assert.fail();
    await page.getByRole("link", { name: register }).click();
    return { page, sample: page.locator("input[type=file]").first() };
  }

  await t.test("XML is named, and a table in a ZIP file has its date asked about", async () => {
    const { page, sample } = await openSetUp("Recorded instruments");
    await sample.setInputFiles(filesOf("XML"));
    await page.getByText(words.tableFaults.xml).waitFor();
    await sample.setInputFiles(filesOf("ZIP"));
    await page.getByRole("heading", { name: "dly_records_12012026.exp" }).waitFor();
    const pattern = page.getByLabel(words.datePattern);
    assert.equal(await pattern.inputValue(), "");
    await pattern.selectOption("MM/DD/YY");
    await page.getByLabel(words.firstYear).waitFor();
    await pattern.selectOption("MMDDYYYY");
    await page.getByLabel(words.firstYear).waitFor({ state: "detached" });
    await look(page, "feed-set-up-zip");
  });

  await t.test("a feed of orders asks for its seal, and saves what each text means", async () => {
    const { page, sample } = await openSetUp("Court orders");
    await sample.setInputFiles([testFile("orders.csv", Buffer.from("Order No,Public Access\n1,Y\n2,N"))]);
    await page.getByLabel("No export ever has a sealed record").waitFor();
    await page.getByText("or that no record is sealed").waitFor();
    await page.getByLabel(words.whatElse).selectOption("entry seal");
    await page.getByRole("button", { name: words.add, exact: true }).click();
    const seal = page.getByRole("group", { name: "Sealed from the public" });
    await seal.getByLabel(words.column, { exact: true }).selectOption("Public Access");
    await seal.getByLabel(words.codeMeans("Y")).selectOption("not sealed");
    await seal.getByLabel(words.codeMeans("N")).selectOption("yes");
    await page.getByLabel("What does each export have?").selectOption("full");
    await look(page, "feed-set-up-seal");
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByRole("link", { name: "See the nights and alarms" }).waitFor();
    const { feeds } = await createFeedClient({ url: server.url, token: server.token }).list();
    assert.match(JSON.stringify(feeds), /"codes":\{"Y":"not sealed","N":"yes"\}\}/);
  });

  const positions = "Year 1 4\nNo 7 6\nFirst name 1001 50\nMiddle name 1051 50\nLast name 1101 50";

  await t.test("a feed of births gets its positions, and keeps the surname NA", async () => {
    const { page, sample } = await openSetUp("Births");
    await sample.setInputFiles(filesOf("IJE"));
    await page.getByLabel(words.positions.label).fill(positions);
    await page.keyboard.press("Tab");
    const choice = page.getByLabel(words.empty.choice("NA", "Last name", 1));
    assert.equal(await choice.isChecked(), false);
    await look(page, "feed-set-up-fixed-widths");
    await page.getByText("MIN JI NA").first().waitFor();
    await page.getByLabel("What does each export have?").selectOption("full");
    await page.getByLabel(/Proofs only/i).check();
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByRole("link", { name: "See the nights and alarms" }).waitFor();
    const { feeds } = await createFeedClient({ url: server.url, token: server.token }).list();
    assert.match(JSON.stringify(feeds), /"Last name":\[1101,50\]/);
  });

  await t.test("an import gets its positions, and a word is marked as empty", async () => {
    const session = await sessionOf(server, "Rita", "registrar");
    const page = (await openPage(t, `${server.url}/registers/births/import`, session)) ?? assert.fail();
    await page.locator("input[type=file]").first().setInputFiles(filesOf("IJE"));
    await page.getByLabel(words.positions.label).fill(positions);
    await page.keyboard.press("Tab");
    await chooseColumns(page);
    await page.getByRole("heading", { name: "Record 000001" }).waitFor();
    await page.getByLabel("Imported as: Last name").selectOption("keep");
    await page.getByText("NA", { exact: true }).waitFor();
    await page.getByLabel(words.empty.choice("NA", "Last name", 1)).check();
    await page.getByText("KIM", { exact: true }).waitFor();
    await page.getByText("NA", { exact: true }).waitFor({ state: "detached" });
  });

  await t.test("positions outlast a reload, and are not applied to the next file", async () => {
    const session = await sessionOf(server, "Rosa", "registrar");
    const page = (await openPage(t, `${server.url}/registers/births/import`, session)) ?? assert.fail();
    const fileField = page.locator("input[type=file]").first();
    await fileField.setInputFiles(filesOf("IJE"));
    await page.getByLabel(words.positions.label).fill(positions);
    await page.reload();
    await chooseColumns(page);
    await page.getByRole("heading", { name: "Record 000001" }).waitFor();
    await fileField.setInputFiles(testFile("other.csv", Buffer.from("Number,First name,Last name\nB-1,Ann,Miller\n")));
    await page.getByRole("heading", { name: "Record B-1" }).waitFor();
    assert.equal(await page.getByLabel(words.positions.label).inputValue(), "");
  });
});
