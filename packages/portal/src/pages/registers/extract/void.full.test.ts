import assert from "node:assert/strict";
import { test } from "node:test";
import { officeAt, paper, startInstruments } from "../../../../../server/test-kit/registers/counter.ts";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";
import { words } from "../../../words/en/register-extract.ts";

test("the page behind the QR code of a struck lien's extract says that it is void", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const { record, clerk } = officeAt(server.url, await startInstruments(server));
  const { number } = await record(await paper("LIEN"), "lien", "PINE, JO", "ACME");
  await clerk.correct(number, { version: 1, note: "Struck", voidedBy: "77", refersOutside: true });
  const page = (await openPage(t, `${server.url}/registers/instruments/extracts/${number}?version=2`)) ?? assert.fail();
  await page.getByText(words.current.heading).waitFor();
  assert.match(await page.locator("main").innerText(), /Void\s.*order, 77.*still current/s);
  await look(page, "extract-void");
});
