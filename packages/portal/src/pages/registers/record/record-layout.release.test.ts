// A record's page says what it is, and shows it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { checkAccessibility, checkNoSideways, screenshot } from "../../../../test-kit/browser.ts";
import { openBrowser } from "../../../../test-kit/launch.ts";
import { startBusyCounty } from "../../../../test-kit/walk/busy-county.ts";

const heading = (page: Page, name: string) => page.getByRole("heading", { level: 1, name, exact: true }).waitFor();

async function seesScan(page: Page, name: string): Promise<void> {
  await page.locator(".scan-viewer img").evaluate((image: HTMLImageElement) => image.decode());
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, name);
}

test("an instrument is called by its kind and number, and shows its scan", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const county = await startBusyCounty(t);
  const { instrument } = county;
  const title = `Mortgage ${instrument}`;

  await t.test("to a citizen, who finds it in an index with labels", async () => {
    const page = await county.open("/registers?in=instruments&q=abbott&lang=es", [], "phone");
    assert.match(await page.locator(".index-lines").innerText(), /^\S+\s+ABBOTT, ADA\s+\S+\s+LARKSPUR SAVINGS/);
    await screenshot(page, "index-results-es");
    await page.getByRole("link", { name: instrument }).click();
    await heading(page, `Hipoteca ${instrument}`);
    await seesScan(page, "instrument-phone-es");
  });

  await t.test("to a clerk", async () => {
    const page = await county.open(`/registers/instruments/records/${instrument}`, ["registrar"]);
    await heading(page, title);
    await seesScan(page, "instrument-clerk");
    assert.equal(await page.title(), `${title} | Recorded instruments | Larkspur County`);
  });

  await t.test("to a custodian, in the vault", async () => {
    const page = await county.open("/vault", ["custodian"]);
    await page.getByRole("link", { name: title }).click();
    await heading(page, title);
    await page.getByLabel("What do you need it for?").fill("review");
    await page.keyboard.press("Enter");
    await seesScan(page, "vault-scan");
    assert.doesNotMatch(await page.locator("main").innerText(), /rfc822|[0-9a-f]{32}/);
    assert.match(await page.locator("[data-retention]").innerText(), /kept as long as its record/);
    assert.doesNotMatch(await page.getByRole("region", { name: "What it is" }).innerText(), /Record class/);
    assert.equal(await page.getByText("also its registrar can erase it").count(), 1);
  });
});
