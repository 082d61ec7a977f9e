/** The page with the browser's own cryptography, and without it: over plain HTTP, as in an office's network. */
import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { openPage, plainHost, startPortal } from "../test-kit/browser.ts";
import { onDisk } from "../test-kit/on-disk.ts";
import { flipByte, register, type TestFile, testFile } from "../test-kit/records.ts";
import { startWire } from "../test-kit/wire.ts";

const longestAtOnce = 16 * 1024 * 1024;
const fallbacks = /\/(noble|hash-blob)-/;

async function drop(page: Page, ...files: TestFile[] | string[]): Promise<void> {
  const again = page.getByRole("button", { name: "Start over" });
  if (await again.isVisible()) await again.click();
  await page.locator(".verify > .file-drop input").setInputFiles(files as never);
}

async function outcomeOf(page: Page, ...files: TestFile[] | string[]): Promise<string | null> {
  await drop(page, ...files);
  return page.locator(".verdict").getAttribute("data-outcome");
}

for (const isSecure of [true, false]) {
  const where = isSecure ? "a secure page" : "a page over plain HTTP";
  test(`${where} distinguishes a file from a changed one and a forged proof, and loads only the code that it needs`, async (t) => {
    const server = await startPortal(t);
    const { file, proof } = await register(server);
    const wire = await startWire(t, server.url);
    const url = new URL(wire.url);
    if (!isSecure) url.hostname = plainHost;
    const page = await openPage(t, url.href);
    if (page === undefined) return;
    assert.equal(await page.evaluate(() => isSecureContext), isSecure);
    assert.equal(await outcomeOf(page, file, proof), "verified");
    assert.equal(await outcomeOf(page, flipByte(file, 0), proof), "altered");
    assert.equal(await outcomeOf(page, file, flipByte(proof, proof.buffer.length - 1)), "invalid");
    const loaded = new Set(wire.transfers.flatMap(({ path }) => fallbacks.exec(path)?.[1] ?? []));
    assert.deepEqual([...loaded].sort(), isSecure ? [] : ["hash-blob", "noble"]);
  });
}

test("files get the same hash just below and above the size limit for Web Crypto", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  for (const length of [1, longestAtOnce, longestAtOnce + 1]) {
    const content = randomBytes(length);
    await outcomeOf(page, ...onDisk(t, testFile("scan.tif", content)));
    const hash = createHash("sha256").update(content).digest("hex");
    assert.equal(await page.locator(".compared .hash").textContent(), hash, `${length} bytes`);
  }
});

for (const code of ["hash-blob", "noble"]) {
  test(`when ${code} cannot be downloaded there is no verdict, and a reload fixes it`, async (t) => {
    const server = await startPortal(t);
    const { file, proof } = await register(server);
    const url = new URL(server.url);
    url.hostname = plainHost;
    const page = await openPage(t, `${url.origin}/status`);
    if (page === undefined) return;
    await page.context().route(`**/${code}-*`, (route) => route.abort());
    await page.goto(url.origin);
    await drop(page, file, proof);
    assert.match(await page.getByRole("alert").innerText(), /could not be started/);
    assert.equal(await page.locator(".verdict").count(), 0);
    await page.context().unrouteAll();
    await page.reload();
    assert.equal(await outcomeOf(page, file, proof), "verified");
  });
}
