// A clerk mends a scan and a price, and a buyer finds the lien on a house.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { officeAt, paper, startInstruments } from "../../../../../server/test-kit/registers/counter.ts";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";
import { testFile } from "../../../../test-kit/records.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";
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
  fees.items.push(
    { label: { en: "Parcels" }, for: ["record"], amount: 500, per: "parcel" },
    { label: { en: "Transfer tax" }, for: ["record"], when: { kind: ["deed"] }, amount: 0, rate },
  );
  await officeAt(url, token).clerk.changeTerms({ version, fees, access: {} });
  const house = { number: "7", parcels: [{ number: "P-1003" }], fields: { place: "12 Hill Road" } };
  await admin.importRecords("land", { records: [{ ...house, holders: [{ name: "Ida Wren", share: [1, 1] }] }] });
  async function record(kind: string, parcels: string[], more = {}): Promise<string> {
    const lines = [{ role: "grantor", name: "WREN, IDA" }, ...parcels.map((name) => ({ role: "parcel", name }))];
    return (await office.record(await paper(kind.toUpperCase()), kind, "", "", { lines, ...more })).number;
  }
  const deed = await record("deed", ["1003", "1004", "1005"], { price: 200_000_000 });
  const mortgage = await record("mortgage", ["P-1003"]);
  const release = await record("release", ["1003"], { refers: [mortgage] });
  const lien = await record("lien", ["01003"]);
  const at = `${url}/registers/instruments`;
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

  await t.test("a clerk scans the deed again", async () => {
    await clerk.getByText(versions.rescan, { exact: true }).click();
    await clerk.locator("input[type=file]").setInputFiles(testFile("deed.pdf", await paper("DEED, FLAT", "", 2)));
    await clerk.getByRole("button", { name: versions.submitRescan }).click();
    await clerk.getByText(words.faults.reason).first().waitFor();
    await clerk.getByLabel(versions.rescanReason).fill("Page 2 was missing");
    await look(clerk, "rescan");
    await clerk.getByRole("button", { name: versions.submitRescan }).click();
    await clerk.getByText(versions.rescannedOn).waitFor();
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
    assert.match(await balance.innerText(), /-\$1,800\.00.*Parcels\s+\$30\.00\s+Transfer tax\s+\$200\.00.*\$270\.00/s);
    await look(clerk, "corrected-day");
  });
});
