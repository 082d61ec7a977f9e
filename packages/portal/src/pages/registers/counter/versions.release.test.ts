// A clerk mends a scan and a price, and a buyer finds the lien on a house.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { noScanner, scan } from "../../../../../notary/test-kit/scan.ts";
import { officeAt, paper, startInstruments } from "../../../../../registers/test-kit/counter.ts";
import { findingsOf } from "../../../../../server/test-kit/backup.ts";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";
import { testFile } from "../../../../test-kit/records.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";
import { words as terms } from "../../../words/en/counter-terms.ts";
import { words as parcelWords } from "../../../words/en/parcel-instruments.ts";
import { words } from "../../../words/en/register-counter.ts";

test("a parcel's instruments, and their new versions", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { agency: { name: "Larkspur County" } });
  const { url, token } = server;
  const office = officeAt(url, await startInstruments(server));
  const admin = createRegisterClient({ url, token });
  const { version, text } = await admin.profile("instruments");
  const { fees } = JSON.parse(text);
  const rate = { unit: 50_000, rounding: "up", brackets: [{ amount: 50 }] };
  fees.items.push({ label: { en: "Transfer tax" }, for: ["record"], when: { kind: ["deed"] }, amount: 0, rate });
  await officeAt(url, token).clerk.changeTerms({ version, fees, access: {} });
  const at = `${url}/registers/instruments`;

  await t.test("the recorder sets a fee by parcel, and tries one by reference", async () => {
    const page = await openPage(t, `${at}/fees`, await sessionOf(server, "Ada", "administrator"));
    assert.ok(page);
    async function addFee(label: string, basis: string, amount: string) {
      await page?.getByText("Transfer tax").first().waitFor();
      await page?.getByRole("button", { name: terms.table.addFee }).click();
      await page?.getByRole("group", { name: terms.fee.unnamed }).getByLabel(terms.fee.label).fill(label);
      const form = page?.getByRole("group", { name: label, exact: true }) ?? assert.fail();
      await form.getByLabel(terms.fee.basis).selectOption(basis);
      await form.getByLabel(terms.fee.amount, { exact: true }).fill(amount);
      return form;
    }
    await addFee("Parcels", "parcel", "5");
    const references = await addFee("References", "reference", "2");
    await references.getByLabel(terms.fee.after.reference).fill("1");
    await page.locator("#example-kind").selectOption("release");
    await page.locator("#example-parcels").fill("2");
    await page.locator("#example-references").fill("4");
    await page.getByRole("row", { name: /References.*\$6\.00/ }).waitFor();
    await page.getByRole("row", { name: /Parcels.*\$10\.00/ }).waitFor();
    await look(page, "fees-by-parcel");
    await Promise.all([
      page.waitForResponse(/counter-terms$/),
      page.getByRole("button", { name: terms.save, exact: true }).click(),
    ]);
  });

  const house = { number: "7", parcels: [{ number: "P-1003" }], fields: { place: "12 Hill Road" } };
  await admin.importRecords("land", { records: [{ ...house, holders: [{ name: "Ida Wren", share: [1, 1] }] }] });
  async function record(kind: string, parcels: string[], more = {}): Promise<string> {
    const [grantor, grantee] = kind === "release" ? ["FIRST BANK", "WREN, IDA"] : ["WREN, IDA", "FIRST BANK"];
    const parties = Object.entries({ grantor, grantee }).map(([role, name]) => ({ role, name }));
    const lines = [...parties, ...parcels.map((name) => ({ role: "parcel", name }))];
    return (await office.record(await paper(kind.toUpperCase()), kind, "", "", { lines, ...more })).number;
  }
  const deed = await record("deed", ["1003", "1004", "1005"], { price: 200_000_000 });
  const mortgage = await record("mortgage", ["P-1003"]);
  const release = await record("release", ["1003"], { refers: [mortgage] });
  const { pdf: extract } = await admin.extract("land", "7");
  const lien = await record("lien", ["01003"]);
  const clerk = await openPage(t, `${at}/records/${deed}`, await sessionOf(server, "Rita", "registrar"));
  const buyer = await openPage(t, `${url}/registers/land/records/7`, { width: "phone" });
  assert.ok(clerk && buyer);
  const { versions } = words;

  await t.test("the house lists its lien, and its mortgage as released", async () => {
    await buyer.getByRole("link", { name: lien }).waitFor();
    assert.match(
      await buyer.locator("main").innerText(),
      new RegExp(`${mortgage} · ${parcelWords.released} ${release}`),
    );
    await look(buyer, "parcel-instruments");
    await buyer.getByRole("link", { name: mortgage }).click();
    await buyer.getByRole("link", { name: words.releasing.open(release) }).waitFor();
    await look(buyer, "released-mortgage");
  });

  await t.test(
    "the code of an extract from before the lien says that it is out of date",
    { skip: noScanner },
    async () => {
      const { pathname, search, hash } = new URL(scan(extract));
      await buyer.goto(url + pathname + search + hash);
      assert.equal(await buyer.locator("[data-standing]").first().getAttribute("data-standing"), "ended");
      await look(buyer, "outdated-extract");
    },
  );

  await t.test("a clerk scans the deed again", async () => {
    await clerk.getByText(versions.rescan, { exact: true }).click();
    await clerk.locator("input[type=file]").setInputFiles(testFile("deed.pdf", await paper("DEED, FLAT", "", 2)));
    await clerk.getByRole("button", { name: versions.submitRescan }).click();
    await clerk.getByText(words.faults.reason).first().waitFor();
    await clerk.getByLabel(versions.rescanReason).fill("Page 2 was missing");
    await look(clerk, "rescan");
    await clerk.getByRole("button", { name: versions.submitRescan }).click();
    await clerk.getByText(versions.rescannedOn).waitFor();
    await clerk.getByText(versions.due("$8.50")).waitFor();
    await look(clerk, "rescanned");
  });

  await t.test("she corrects its price, and the daily report has the difference", async () => {
    await clerk.getByText(versions.correctFee, { exact: true }).click();
    await clerk.getByLabel(words.charge.price).fill("200,000");
    await clerk.getByText(versions.refund("$1,800.00")).waitFor();
    await clerk.getByLabel(versions.feeReason).fill("A zero too many");
    await clerk.getByRole("button", { name: versions.submitFee }).click();
    await clerk.getByText(versions.feeCorrected).waitFor();
    await clerk.getByText(versions.earlier).click();
    await clerk.getByText("A zero too many").last().waitFor();
    await clerk.getByText("$2,025.00").waitFor();
    await look(clerk, "earlier-versions");
    await clerk.goto(`${at}/day-book`);
    const balance = clerk.getByRole("region", { name: words.balance.title });
    assert.match(await balance.innerText(), /-\$1,800\.00.*Transfer tax\s+\$200\.00\s+Parcels\s+\$30\.00.*\$278\.50/s);
    await look(clerk, "corrected-day");
  });

  await t.test("she corrects a lien to a deed, and is asked for its price", async () => {
    await clerk.goto(`${at}/records/${lien}`);
    await clerk.getByText(words.correct, { exact: true }).click();
    await clerk.locator("#field-kind").selectOption("deed");
    await clerk.locator("#note").fill("Misread");
    await clerk.getByRole("button", { name: words.submitCorrection }).click();
    await clerk.getByLabel(words.charge.price).fill("100,000");
    await look(clerk, "index-price");
    await clerk.getByRole("button", { name: words.submitCorrection }).click();
    await clerk.getByText(versions.due("$100.00")).waitFor();
  });

  await t.test("an audit finds nothing wrong with the new versions", async () => {
    await server.close();
    assert.deepEqual(await findingsOf({ data: server.data }), []);
  });
});
