/** The portal in the oldest supported browsers, and in older ones. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import type { Page } from "playwright-core";
import { startDiscloser, wishFor } from "../../../evidence/test-kit/disclosure.ts";
import { builtPortal, openBrowser, openPage, plainHost, startPortal } from "../../test-kit/browser.ts";
import { checkFolder, openFromDisk, unzip } from "../../test-kit/disclosure.ts";
import { copyPortalForOldBrowser, deleteNewBuiltIns } from "../../test-kit/old-browser.ts";
import { flipByte, register, type TestFile } from "../../test-kit/records.ts";

async function outcomeOf(page: Page, ...files: TestFile[]): Promise<string | null> {
  const again = page.getByRole("button", { name: "Start over" });
  if (await again.isVisible()) await again.click();
  await page.locator(".verify > .file-drop input").setInputFiles(files);
  return page.locator(".verdict").getAttribute("data-outcome");
}

for (const hostname of ["localhost", plainHost]) {
  test(`a phone without the newest built-ins verifies a file, at ${hostname}`, async (t) => {
    const server = await startPortal(t, { portal: await copyPortalForOldBrowser(t) });
    const { file, proof } = await register(server);
    const page = await openPage(t, Object.assign(new URL(server.url), { hostname }).href, { width: "phone" });
    if (page === undefined) return;

    assert.equal(await outcomeOf(page, file, proof), "verified");
    assert.equal(await outcomeOf(page, file), "verified");
    assert.equal(await outcomeOf(page, flipByte(file, 0), proof), "altered");
    assert.equal(await page.locator("#old-browser").isVisible(), false);

    // Neither the hashing worker nor the verifier had a built-in to fall back on.
    const inWorkers = page.workers().map((worker) => worker.evaluate(() => ["try" in Promise, typeof Temporal]));
    assert.deepEqual(await Promise.all(inWorkers), [
      [false, "object"],
      [false, "object"],
    ]);
  });
}

test("a phone without the newest built-ins verifies offline, from the service worker's cache", async (t) => {
  const server = await startPortal(t, { portal: await copyPortalForOldBrowser(t) });
  const { file, proof } = await register(server);
  const page = await openPage(t, server.url, { width: "phone", serviceWorker: true });
  if (page === undefined) return;
  assert.equal(await outcomeOf(page, file, proof), "verified");
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);

  await server.close();
  await page.reload();
  assert.equal(await outcomeOf(page, file, proof), "verified");
});

test("the page in a package works without the newest built-ins", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startDiscloser(t, { portal: await builtPortal() });
  const { id } = await server.store(encodeUtf8("the statement"), { subject: "statement", type: "text/plain" });
  const { key, exhibits, purpose } = wishFor([id]);
  const made = await server.sender.export({ key, exhibits, purpose });
  const folder = unzip(t, await (await server.ask("GET", `/v1/packages/${made.id}`)).bytes());
  const page = await openFromDisk(t, folder);
  await page.addInitScript(deleteNewBuiltIns);

  assert.deepEqual(await checkFolder(page, folder), ["whole"]);
  assert.equal(await page.evaluate(() => "try" in Promise), false);
  assert.equal(await page.locator("#old-browser").isVisible(), false);
});

test("a browser that is too old says so in English and Spanish, even if it cannot run the scripts", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url, { width: "phone" });
  if (page === undefined) return;
  await page.route("**/assets/*.css", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll("light-dark(", "unknown(") });
  });
  await page.route("**/assets/*.js", (route) => route.abort());
  await page.reload();

  assert.equal(await page.getByText("This browser is too old").isVisible(), true);
  assert.equal(await page.getByText("Este navegador es demasiado antiguo").isVisible(), true);
});
