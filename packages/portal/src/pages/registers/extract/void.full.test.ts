import assert from "node:assert/strict";
import { test } from "node:test";
import { openSealedPdf, parseProofFile } from "@attestry/core";
import { officeAt, paper, startInstruments } from "../../../../../registers/test-kit/counter.ts";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";
import { words } from "../../../words/en/register-extract.ts";

test("every page that checks a struck lien's paper says that it is void, and by which order", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const { record, clerk } = officeAt(server.url, await startInstruments(server));
  const { number } = await record(await paper("LIEN"), "lien", "PINE, JO", "ACME");
  await clerk.correct(number, { version: 1, note: "Struck", voidedBy: "77", refersOutside: true });
  const page = (await openPage(t, `${server.url}/registers/instruments/extracts/${number}?version=2`)) ?? assert.fail();
  await page.getByRole("heading", { name: "Not in force" }).waitFor();
  assert.match(await page.locator("main").innerText(), /Void:.*order is recorded as 77/s);
  assert.equal(await page.getByText(words.current.heading).count(), 0);
  await look(page, "extract-void");

  const buffer = Buffer.from(await clerk.paper(number, "certified-copy"));
  await page.goto(`${server.url}/registers/instruments/copies/${number}?version=2`);
  await page.getByRole("link", { name: words.verdicts.standing.order("77") }).waitFor();

  const banner = page.locator(".verdict-with-notes");
  await page.goto(server.url);
  await page
    .locator(".verify > .file-drop input")
    .setInputFiles({ name: "copy.pdf", mimeType: "application/pdf", buffer });
  assert.match(await banner.innerText(), /^Not in force\s+Void:.*order is recorded as 77/s);
  assert.equal(await banner.locator(".verdict").getAttribute("class"), "verdict verdict--bad");
  await look(page, "verify-void");

  await page.goto(
    `${server.url}/entry/${parseProofFile(openSealedPdf(buffer)?.proof ?? assert.fail()).receipts[0]?.index}`,
  );
  assert.match(await banner.innerText(), /^Not in force\s+Void:.*order is recorded as 77/s);
});
