// The portal shows what this office does, in the office's time zone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { countyAt, createPeople, populate } from "../../registers/test-kit/county.ts";
import { localLedger } from "../../server/src/index.ts";
import { temporaryFolder } from "../../server/test-kit/notary.ts";
import { look, openBrowser, openPage, startPortal } from "../test-kit/browser.ts";

const agency = { name: "Kent County", phone: "(616) 555-0100" };

test("an office without registers offers none, and its own chain is not called independent", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const anchoring = [localLedger({ folder: temporaryFolder(t) })];
  const server = await startPortal(t, { agency: { name: "Kent Police" }, registers: [], anchoring });
  const page = await openPage(t, server.url, { width: "phone" });
  assert.ok(page);
  for (const path of ["/", "/help", "/privacy", "/registers"]) {
    await page.goto(server.url + path);
    await page
      .locator("main")
      .getByText(path === "/registers" ? "keeps no registers" : path === "/" ? "For staff" : "Ask a person")
      .waitFor();
    assert.equal(await page.locator('a[href^="/registers"]').count(), 0, path);
    assert.doesNotMatch(await page.locator("main").innerText(), /birth|propert|mortgage/i, path);
    if (path === "/") await look(page, "police-front-phone");
  }
  await server.batch([await server.issuer.statement()]);
  await page.goto(`${server.url}/status`);
  await page.getByText("No independent ledger or authority confirms its age.").waitFor();
  const anchored = page.locator(".figures__one", { hasText: "Registrations anchored externally" });
  assert.equal(await anchored.locator("dd").innerText(), "0");
  await look(page, "police-status-phone");
});

test("a register without officers is not offered, and says so above its form", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { agency });
  const page = await openPage(t, `${server.url}/registers`, { width: "phone" });
  assert.ok(page);
  await page.getByText("Not accepting applications yet").first().waitFor();
  assert.equal(await page.locator('a[href*="declare"]').count(), 0);
  await page.goto(`${server.url}/registers/births/apply?step=declare`);
  await page.locator(".usa-alert:has(+ form)").getByText("cannot decide this application yet").waitFor();
  await look(page, "unstaffed-phone");
  await populate(countyAt(server), createPeople());
  await page.goto(server.url);
  await page.getByRole("link", { name: "Declare a birth" }).click();
  await page.locator("form.apply").waitFor();
  assert.equal(await page.getByText("cannot decide this application yet").count(), 0);
});

test("the search lists documents in words, by the agency's days, and its bookkeeping only on request", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const clock = (): number => Date.parse("2025-12-29T06:04:00Z");
  const server = await startPortal(t, { agency, timeZone: "America/Los_Angeles", clock });
  const county = countyAt(server);
  await populate(county, createPeople());
  await county.admin.extract("land", "1");
  const page = await openPage(t, `${server.url}/search?issuer=kent&from=2025-12-28&to=2025-12-28`, {
    timezoneId: "Asia/Tokyo",
  });
  assert.ok(page);
  await page.getByText("2 documents on this page").waitFor(); // the extract, without and with its proof
  assert.match(
    await page.locator(".results__one").first().innerText(),
    /^Land register, record 1\s+.*Certified extract.*\s+Registered December 28, 2025 at 10:04:00\sPM PST, by Kent County$/,
  );
  await page.locator("footer").getByText("Dates and times are in Pacific Time.").waitFor();
  await look(page, "search-in-words");
  await page.getByLabel("own bookkeeping").check();
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByText("Change in a register").first().waitFor();
  assert.doesNotMatch(await page.locator(".results").innerText(), /urn:|vnd\./);
  await page.goto(`${server.url}/search?from=2025-12-29`);
  await page.getByText("Nothing was found.").waitFor();
});
