// A registrar imports a county from a workbook and a map; a stranger then walks from parcel to parcel.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";
import { testFile } from "../../../../test-kit/records.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";
import { words } from "../../../words/en/register-import.ts";

const sample = (name: string): string => join(import.meta.dirname, "../../../../../intake/samples", name);

test("a registrar previews and imports a county, and its parcels are on the index map", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const notary = createRegisterClient({ url: server.url, token: server.token });
  const page = await openPage(t, `${server.url}/registers/land/work`, await sessionOf(server, "Rita", "registrar"));
  assert.ok(page);
  await page.getByRole("link", { name: words.title }).click();
  const [table, parcels] = [page.locator("input[type=file]").first(), page.locator("input[type=file]").nth(1)];
  const heading = (name: string): Promise<void> => page.getByRole("heading", { name }).waitFor();
  await table.setInputFiles(testFile("titles.xlsx", new TextEncoder().encode("%PDF-1.7")));
  await page.getByRole("alert").getByText("This is a PDF document.").waitFor();
  await table.setInputFiles(testFile("lots.csv", new TextEncoder().encode("APN,OWNER,AREA\n1-1,Al Ash,1000")));
  const answer = (question: string, name: string): Promise<void> =>
    page.getByRole("group", { name: question }).getByRole("button", { name, exact: true }).click();
  await answer(words.questionTexts.unit("AREA"), words.areaUnits["sq ft"]);
  await page.getByText("1-1, 1,000 sq ft").waitFor();

  const couples = "Book entry,OWNER,Clerk\n1,MILLER JOHN A & MARY B,Jo\n2,ASH AL ET UX,Jo";
  await table.setInputFiles(testFile("couples.csv", new TextEncoder().encode(couples)));
  const choose = (label: string, option: string): Promise<unknown> =>
    page.getByLabel(label, { exact: true }).selectOption({ label: option });
  const decideRest = async (use: "Keep" | "Ignore"): Promise<void> => {
    await choose(words.parts.state, words.noColumn);
    await page.getByRole("button", { name: `${use} the remaining` }).click();
  };
  await heading(words.openChoices.heading);
  await page
    .getByRole("row", { name: /^Clerk/ })
    .getByText("Jo")
    .waitFor();
  await look(page, "register-import-columns");
  await choose(words.parts.number, "Book entry");
  await choose(words.parts.parcel, words.noColumn);
  await decideRest("Keep");
  const couple = words.questionTexts.names("MILLER JOHN A & MARY B");
  await page.getByRole("group", { name: couple }).getByText("Row 2").waitFor();
  await look(page, "register-import-questions");
  assert.doesNotMatch((await page.locator("main").textContent()) ?? "", /[[{]|":/, "the page shows no JSON");
  await answer(couple, "2 owners: MILLER JOHN A + MILLER MARY B");
  await page.getByText("MILLER MARY B, 1/2, jointly").waitFor();
  await page.getByLabel(words.otherNames.label).fill("Al Ash; Bo Ash");
  await answer(words.questionTexts.names("ASH AL ET UX"), words.otherNames.submit);
  await page.getByText("Bo Ash, 1/2, jointly").waitFor();
  await page.getByLabel(words.rowPrefix.label).fill("B2-");
  await page.keyboard.press("Tab");
  await heading(words.record("B2-2"));
  await choose(`${words.columnTable.headings[2]}: Clerk`, words.columnTable.options.ignore);
  await page.getByText(words.leftOut("Clerk")).waitFor();

  const bare = "Deal,Di,Fir,,,,none,none\nDeal,Al,Ash,Bo Elm (deceased),1/4,3/4,Kent Bank,80000\nDeal,Cy,Oak,,1/1,,,";
  await table.setInputFiles(testFile("bare.csv", new TextEncoder().encode(bare)));
  await page.getByText(words.mayBeData).waitFor();
  await page.getByLabel(words.noHeader).check();
  await page.getByText(words.header({ rows: [], skipped: [] })).waitFor();
  await choose(words.parts.holder, "(column B)");
  await page.getByRole("button", { name: `${words.addColumn}: ${words.parts.holder}` }).click();
  await choose(words.nthColumn(words.parts.holder, 2), "(column C)");
  await choose(words.parts.number, words.byRow);
  await choose(words.parts.parcel, words.noColumn);
  await decideRest("Ignore");
  await page.getByText("Di Fir, 1/1").waitFor();
  await choose(words.nthHolder(2), "(column D)");
  await choose(words.doubtfulNames.label, words.doubtfulNames.options["a holder in each cell"]);
  await page.getByText("Al Ash, 1/2, jointly").waitFor();
  await page.getByText(`${words.warnings.deceased} Bo Elm (deceased)`).waitFor();
  await choose(words.parts.share, "(column E)");
  await choose(words.nthShare(2), "(column F)");
  await choose(words.parts.entryHolder, "(column G)");
  await choose(words.parts.amount, "(column H)");
  await choose(words.parts.rank, words.byRowOrder);
  await page.getByText("does not say which currency").waitFor();
  await choose(words.parts.currency, "GBP · British Pound");
  await page.getByLabel(words.rowPrefix.label).fill("DEAL-");
  await page.keyboard.press("Tab");
  await heading(words.record("DEAL-2"));
  await page.getByText("Bo Elm (deceased), 3/4").waitFor();
  await page.getByText("Kent Bank, GBP 80,000").waitFor();
  assert.doesNotMatch((await page.locator("option").allTextContents()).join(), /[[{]/, "no choice is shown as JSON");
  await look(page, "register-import-mapping");

  await table.setInputFiles(sample("owners.xlsx"));
  await page.getByText(words.mustChoose).waitFor();
  const sheet = page.getByLabel(words.settings.sheet.label, { exact: true });
  assert.deepEqual(await sheet.locator("option").allTextContents(), [words.notChosen, "About", "Owners"]);
  await sheet.selectOption("Owners");
  await page.getByText("Header: row 3. Skipped above it: row 1.").waitFor();
  await page.getByText(words.moreSettings).click();
  await page.getByLabel(words.settings.headerRows.label).fill("9-3");
  await page.getByRole("button", { name: words.previewAgain }).click();
  await page.getByRole("alert").getByText("“Header rows” takes a row such as 5").waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /--[a-z]/, "the page names no option of the command");
  await page.getByLabel(words.settings.headerRows.label).fill("3");
  await page.getByRole("button", { name: words.previewAgain }).click();
  await decideRest("Keep");
  await heading(words.importable(5));

  await parcels.setInputFiles(sample("geopackage.zip"));
  await decideRest("Keep");
  await heading(words.importable(4));
  await parcels.setInputFiles(sample("shapefile.zip"));
  await page.getByText("shapefile.zip, or").waitFor();
  await decideRest("Keep");
  await heading(words.importable(4));
  await page.getByText('the file of parcels has no APN "02-022-009"').waitFor();
  await page.getByText("its outline overlaps that of 4713").waitFor();
  await page.getByText("02-022-001, 1.234 acres").waitFor();
  await page.getByLabel(words.parts.address, { exact: true }).selectOption("ADDRESS");
  await page
    .locator("dt", { hasText: /^Address$/ })
    .first()
    .waitFor();
  await look(page, "register-import");
  await assert.rejects(notary.record("land", "4711"), { code: "NOT_FOUND" }, "a preview changes nothing");

  await page.locator("#on").fill("APN");
  assert.ok(
    await page.getByRole("button", { name: words.submit(4) }).isDisabled(),
    "only what was previewed is imported",
  );
  await page.getByRole("button", { name: words.previewAgain }).click();
  await page.getByRole("button", { name: words.submit(4) }).click();
  await heading(words.imported(4));
  const record = await notary.record("land", "4711");
  assert.deepEqual(record.holders.map(({ name }) => name).sort(), ["Ana Moreau", "José Müller"]);
  assert.equal(record.fields.find(({ name }) => name === "address")?.value, "1 Cañada Road");

  await page.goto(`${server.url}/registers/births/import`);
  await table.setInputFiles(testFile("births.csv", new TextEncoder().encode("No,Name,Born\nB1,Al Ash,01/02/1990")));
  await page.getByText("does not tell whether the day or the month comes first").waitFor();
  await look(page, "register-import-dates");
  await answer(words.questionTexts.order("Born"), "The day");
  await page.getByRole("button", { name: words.submit(1) }).click();
  await heading(words.imported(1));
  assert.ok((await notary.record("births", "B1")).fields.some(({ value }) => value === "1990-02-01"));

  await page.goto(`${server.url}/registers/births/import?lang=es`);
  await table.setInputFiles(testFile("births.pdf", new TextEncoder().encode("%PDF-1.7")));
  await page.getByRole("alert").getByText("Este tipo de archivo no se puede importar. Pida la tabla").waitFor();
  const refused =
    "number,name,date-of-birth\nB1,Bo Ash,1990-02-01\nB2,Cy Ash,2990-02-01\nB3,ditto,1900-01-01\nB4,Di,1900-01-01";
  await table.setInputFiles(testFile("births.csv", new TextEncoder().encode(refused)));
  for (const text of [
    "ya consta en el registro",
    "está en el futuro",
    "remite a otra fila",
    "Revise la fecha de nacimiento",
  ])
    await page.getByText(text).waitFor();
  await look(page, "register-import-es");

  const stranger = await openPage(t, `${server.url}/registers/land/records/4711`);
  assert.ok(stranger);
  const neighbour = stranger
    .getByRole("group", { name: "Map of parcel 02-022-001" })
    .getByRole("link", { name: "Neighboring parcel: record 4712" });
  await neighbour.waitFor();
  await look(stranger, "index-map");
  await neighbour.click();
  await stranger.getByText("Record 4712 · Version 1").waitFor();

  const auditor = await openPage(t, `${server.url}/registers/land/import`, await sessionOf(server, "Al", "auditor"));
  await auditor?.getByRole("heading", { name: words.forbidden.heading }).waitFor();
});

test("a clerk says which columns have an order's status, last day and seal, and sees how many will be in force", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const session = await sessionOf(server, "Rita", "registrar");
  const page = await openPage(t, `${server.url}/registers/court-orders/import`, session);
  assert.ok(page);
  const orders = [
    "number,Respondent,Ends,Outcome,Public",
    "1,Al Ash,03/14/2020,Active,Y",
    "2,Bo Elm,11/25/2090,Active,N",
    "3,Cy Oak,05/16/2090,Dismissed,Y",
  ];
  const file = testFile("orders.csv", new TextEncoder().encode(orders.join("\n")));
  await page.locator("input[type=file]").first().setInputFiles(file);
  const answer = (question: string, name: string): Promise<void> =>
    page.getByRole("group", { name: question }).getByRole("button", { name, exact: true }).click();

  await page.getByLabel(words.parts.state, { exact: true }).selectOption("Outcome");
  await page.locator("#column-field-last-day").selectOption("Ends");
  await page.locator("#column-field-confidential").selectOption("Public");
  await answer(words.questionTexts.seal("Y"), words.answerTexts.seal(["no"]));
  await answer(words.questionTexts.seal("N"), words.answerTexts.seal(["existence"]));
  await answer(words.questionTexts.state("Active"), "In force");
  await answer(words.questionTexts.state("Dismissed"), "In force");
  await page.getByText(words.inForceCount(2, 1)).waitFor();
  await page.getByLabel(words.questionTexts.state("Dismissed")).selectOption("Ended");
  await page.getByText(words.inForceCount(1, 2)).waitFor();
  await page.getByText(`${words.warnings.expired} 2020-03-14`).waitFor();
  await look(page, "register-import-standing");

  await page.getByRole("button", { name: words.submit(3) }).click();
  await page.getByRole("heading", { name: words.imported(3) }).waitFor();
  const notary = createRegisterClient({ url: server.url, token: server.token });
  const records = await Promise.all(["1", "2", "3"].map((number) => notary.record("court-orders", number)));
  assert.deepEqual(
    records.map(({ state }) => state),
    ["expired", "in force", "ended"],
  );
  await assert.rejects(createRegisterClient({ url: server.url }).record("court-orders", "2"), { code: "NOT_FOUND" });
});
