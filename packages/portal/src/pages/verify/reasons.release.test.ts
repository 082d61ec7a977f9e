/** The verify page gives the true reason for its answer, once, and in the reader's language. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import type { Page } from "playwright-core";
import { run } from "../../../../cli/test-kit/program.ts";
import { noScanner, scan } from "../../../../notary/test-kit/scan.ts";
import { officeAt, paper, startInstruments } from "../../../../registers/test-kit/counter.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { look, openPage, startPortal } from "../../../test-kit/browser.ts";
import { register, type TestFile, testFile } from "../../../test-kit/records.ts";

/** Drops the file, and returns the page's text once it has the verdict on that file. */
async function check(page: Page, file: TestFile): Promise<string> {
  await page.locator(":is(.verify, .next) > .file-drop input").setInputFiles(file);
  await page.locator(".compared", { hasText: file.name }).waitFor({ state: "attached" });
  return page.locator("main").innerText();
}

test("a certificate's link is compared with one file, and does not survive “Start over”", async (t) => {
  const server = await startPortal(t);
  const linked = await register(server);
  const other = await register(server, { name: "other.pdf", claims: { subject: "deed 4712" } });
  const page = await openPage(t, `${server.url}/?entry=${linked.index}`);
  if (page === undefined) return;
  const outcome = () => page.locator(".verdict").getAttribute("data-outcome");

  assert.equal(await outcome(), "registered");
  await check(page, linked.file);
  await check(page, other.file);
  assert.equal(await outcome(), "verified");

  await page.reload();
  assert.equal(await outcome(), "registered");
  await page.getByRole("button", { name: "Start over" }).click();
  await page.waitForURL(`${server.url}/`);
  assert.equal(await page.getByText("You followed a link").count(), 0);
  await page.locator(".verify > .file-drop input").setInputFiles(other.file);
  assert.equal(await outcome(), "verified");

  await page.goto(`${server.url}/?entry=999`);
  assert.equal(await outcome(), "not_found");
  await check(page, other.file);
  assert.equal(await outcome(), "verified");
});

test("an extract that a lien has outdated names the lien, and a Spanish page is Spanish", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, `${server.url}/?lang=es`, { width: "phone" });
  if (page === undefined) return;
  const admin = createRegisterClient({ url: server.url, token: server.token });
  const holders = [{ name: "Ida Owner", share: [1, 1] as const }];
  await admin.importRecords("land", { records: [{ number: "1", holders, parcels: [{ number: "P-1003" }] }] });
  const office = officeAt(server.url, await startInstruments(server));
  const { pdf } = await admin.extract("land", "1");

  await check(page, testFile("current.pdf", pdf));
  assert.doesNotMatch((await page.locator("main").textContent()) ?? "", /\(Land/);
  assert.match(await page.locator(".verdict").innerText(), /1 \(Registro de la propiedad\)/i);
  await look(page, "extract-current-es");

  const lines = [
    { role: "grantor", name: "WREN, OTTO" },
    { role: "grantee", name: "FIRST BANK" },
    { role: "parcel", name: "P-1003" },
  ];
  const lien = await office.record(await paper("A lien"), "lien", "", "", { lines, publicNames: ["P-1003"] });
  await check(page, testFile("outdated.pdf", pdf));
  await page.getByRole("link", { name: `Gravamen ${lien.number}` }).waitFor();
  await look(page, "extract-outdated-es");

  await t.test("the page behind its QR code", { skip: noScanner }, async () => {
    await page.goto(scan(pdf).replace("#", "&lang=en#"));
    await page.getByRole("heading", { name: "Out of date" }).waitFor();
    const link = page.locator(".verdict").getByRole("link", { name: `Lien ${lien.number}` });
    assert.equal(await link.getAttribute("href"), `/registers/instruments/records/${lien.number}`);
    await look(page, "extract-outdated");
  });

  const home = temporaryFolder(t);
  writeFileSync(join(home, "extract.pdf"), pdf);
  const { stdout } = await run(["verify", "extract.pdf", "--server", server.url], { home });
  assert.match(stdout, new RegExp(`It is out of date.*Lien ${lien.number}`, "s"));

  await page.goto(`${server.url}/registers/instruments/records/${lien.number}?lang=es`);
  assert.ok(await page.getByLabel("Agregar una traducción al español").isChecked());
  await page.locator(".site-header__languages [lang=en]").click();
  assert.ok(!(await page.getByLabel("Add a Spanish translation").isChecked()));
});

test("a revoked PDF with a printed address, and its original, each give the revocation once", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url, { width: "phone" });
  if (page === undefined) return;
  const home = temporaryFolder(t);
  const attestry = (...args: string[]) => run([...args, "--server", server.url], { home });
  writeFileSync(join(home, "permit.pdf"), await paper("A permit"));
  await attestry("seal", "permit.pdf", "--print-address", server.url, "--data", server.data);
  await attestry("revoke", "permit.sealed.pdf", "--reason", "issued in error", "--data", server.data);

  for (const name of ["permit.sealed.pdf", "permit.pdf"])
    await t.test(name, async () => {
      await page.goto(server.url);
      await page.locator(".verify > .file-drop input").setInputFiles(testFile(name, readFileSync(join(home, name))));
      await page.locator(".verdict").waitFor();
      const text = await page.locator("main").innerText();
      const { stdout } = await attestry("verify", name);
      assert.equal(text.match(/Revoked by the signer, .* Reason: issued in error/g)?.length, 1, text);
      // Only the sealed PDF has an entry from before the revocation.
      assert.equal((await page.locator("main").textContent())?.includes("Existed by"), name !== "permit.pdf");
      assert.match(stdout, /REVOKED\. .* revoked by .*: issued in error/);
      await look(page, `revoked-${name}`);
    });
});
