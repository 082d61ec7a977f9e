// People who know only their errand get their papers on a phone, and a page in Spanish does not choose the paper's language.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { noScanner, scan } from "../../../../../notary/test-kit/scan.ts";
import { officeAt, paper, textOf } from "../../../../../registers/test-kit/counter.ts";
import { countyAt } from "../../../../../registers/test-kit/county.ts";
import { look, openBrowser } from "../../../../test-kit/browser.ts";
import { follow, heading, press, save, sees } from "../../../../test-kit/office/day.ts";
import { openDevice } from "../../../../test-kit/office/device.ts";
import { openOffice } from "../../../../test-kit/office/office.ts";
import { testFile } from "../../../../test-kit/records.ts";

test("a citizen starts from the errand", { skip: noScanner }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, site, people, home } = await openOffice(t, { isOnLedger: false });
  const { mother, clerk } = people;
  const county = countyAt(server);
  const holders = [{ name: "Inés Díaz", key: mother.party, share: [1, 1] as const }];
  await county.admin.importRecords("land", {
    records: [{ number: "7", holders, parcels: [{ number: "P-7" }], fields: { place: "3 Mill Lane" } }],
  });
  const entries = [{ kind: "entitled", key: mother.party }];
  await county.admin.importRecords("births", {
    records: [{ number: "B-100", holders: [], entries, fields: { name: "Lucía Díaz" } }],
  });
  const phone = await openDevice(t, site);
  const { page } = phone;
  const pdfTextOf = async (button: string): Promise<string> =>
    textOf((await save(page.getByRole("button", { name: button, exact: true }))).buffer);

  await t.test("somebody whom the office does not know learns what to do, and nothing else", async () => {
    await phone.open(people.officer, "/");
    await look(page, "errand-home");
    await follow(page, "Choose a certificate or copy");
    await sees(page, "Marriage Certificate");
    await look(page, "errand-choose");
    await follow(page, "Marriage Certificate");
    await heading(page, "If this is your first time, or your record is not shown");
    await look(page, "errand-start");
    await press(page, "Start now");
    await sees(page, "No record of this kind is linked to your passkey");
    await look(page, "errand-unknown");
    await phone.open(undefined, "/apply");
    await sees(page, "Birth Certificate");
    await look(page, "errand-apply");
    await follow(page, "Certified copy: Register of court orders");
    await sees(page, "Only the agency’s staff issue this document");
  });

  await t.test("an owner's house page gives the extract, and anybody else's leads to the errand", async () => {
    await phone.open(undefined, "/registers/land/records/7");
    await follow(page, "Get a certified extract");
    await heading(page, "Extract from the land register");
    await phone.open(mother, "/registers/land/records/7");
    assert.match(await pdfTextOf("Get an extract (PDF)"), /Inés Díaz/);
    await look(page, "errand-house");
    await phone.open(mother, "/registers/land/get-copy");
    await press(page, "Start now");
    await heading(page, "3 Mill Lane");
  });

  await t.test("a visitor gets the copy of a deed", async () => {
    const counter = officeAt(server.url, readFileSync(join(home, "registrar.token"), "utf8"));
    const { number } = await counter.record(await paper("DEED", "", 1), "deed", "WREN, OTTO", "LARK, IDA", {
      price: 100_000,
    });
    await phone.open(undefined, "/search?q=copy+of+my+deed");
    await follow(page, "Copy of a recorded document (deed, mortgage, …)");
    await press(page, "Find the record");
    await sees(page, "Enter a name or a number.");
    await page.getByLabel("Name or number on the record").fill("Nobody");
    await press(page, "Find the record");
    await sees(page, "No record was found");
    assert.doesNotMatch(await page.locator("main").innerText(), /can search by name/);
    await page.goBack();
    await page.getByLabel("Name or number on the record").fill("Lark");
    await look(page, "errand-deed");
    await press(page, "Find the record");
    await page.getByRole("link", { name: number }).click();
    assert.match(await pdfTextOf("Save a certified copy"), /Certified Copy/);
    await look(page, "errand-instrument");
  });

  await t.test("a parent on a Spanish page gets the certificate in English, or in both languages", async () => {
    const start = async (): Promise<void> => {
      await phone.open(mother, "/search?q=acta+de+nacimiento&lang=es");
      await sees(page, "Certificado de nacimiento");
      await look(page, "errand-search-es");
      await follow(page, "Certificado de nacimiento");
      await press(page, "Comenzar");
    };
    await start();
    await page.getByRole("link", { name: "Pedir un certificado de nacimiento" }).waitFor();
    assert.doesNotMatch(await page.locator("main").innerText(), /Lucía/);
    await look(page, "errand-order-es");
    await follow(page, "Pedir un certificado de nacimiento");
    await page.locator("input[type=file]").setInputFiles(testFile("id.txt", new TextEncoder().encode("ID")));
    await heading(page, "Quién debe aprobarlo");
    assert.equal(await page.locator(".compared-records").count(), 0);
    await page.locator(".site-header__languages [lang=en]").click();
    await county.apply({ about: ["births", "B-100", "certify"] }, mother, clerk);
    await start();
    await heading(page, "Lucía Díaz");
    const button = "Obtener: Certificado de nacimiento (PDF)";
    assert.ok(await page.getByLabel("Agregar una traducción al español").isChecked());
    await page.getByLabel("Agregar una traducción al español").uncheck();
    const certificate = (await save(page.getByRole("button", { name: button, exact: true }))).buffer;
    assert.doesNotMatch(textOf(certificate), /nacimiento/);
    await page.getByLabel("Agregar una traducción al español").check();
    await look(page, "errand-ready-es");
    assert.match(await pdfTextOf(button), /Birth Certificate.*Certificado de nacimiento/s);
    const { pathname, search, hash } = new URL(scan(certificate));
    await phone.open(undefined, `${pathname}${search}&lang=es${hash}`);
    await heading(page, "Certificado de nacimiento, inscripción B-100");
    await heading(page, "Este certificado sigue vigente");
  });
});
