/** The verify page's costs: bytes transferred, time until it can be used, and memory for a large file. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { maxProofFileLength } from "@attestry/core";
import type { Page } from "playwright-core";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { openPage, screenshot, startPortal } from "../../../test-kit/browser.ts";
import { peakMemory } from "../../../test-kit/memory.ts";
import { sparseHash, writeSparse } from "../../../test-kit/sparse.ts";
import { startWire } from "../../../test-kit/wire.ts";
import { maxProofLength } from "./classify-files.ts";

/** The size limit in bytes for compressed script and style on the first load of the verify page. */
const budget = 120_000;

test("the first load of the verify page is at most 120 kB of script and style, the verifier included", async (t) => {
  const server = await startPortal(t);
  const wire = await startWire(t, server.url);
  const page = await openPage(t, wire.url, { isMeasured: true });
  if (page === undefined) return;
  const ready = await page.evaluate(() => Math.round(performance.now()));
  const painted = await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0]?.startTime);
  // The workers are fetched when the browser is idle. Waiting for a verdict makes sure that they were, even on a busy
  // machine.
  await page.locator(".file-drop input").first().setInputFiles(sparseFile(t, 1).path);
  await page.locator(".verdict").waitFor();
  const weighed = wire.transfers.filter(({ type }) => /javascript|css/.test(type));
  const sum = weighed.reduce((bytes, transfer) => bytes + transfer.bytes, 0);
  assert.ok(weighed.some(({ path }) => path.endsWith(".css")) && weighed.length > 4, "scripts and style were seen");
  t.diagnostic(`${sum} bytes of script and style in ${weighed.length} files`);
  t.diagnostic(`with a cold cache: painted after ${Math.round(painted ?? 0)} ms, ready for a file before ${ready} ms`);
  assert.ok(sum <= budget, `${sum} bytes: ${weighed.map(({ path, bytes }) => `${path} ${bytes}`).join(", ")}`);
});

const mebibyte = 1024 * 1024;

function sparseFile(t: TestContext, length: number): { readonly path: string; readonly hash: string } {
  const path = join(temporaryFolder(t), "recording.mp4");
  writeSparse(path, length);
  return { path, hash: sparseHash(length) };
}

interface Told {
  readonly shown: readonly string[];
  readonly heard: readonly string[];
}

/** Makes the page record its own progress messages, which may be gone before the test can read them. */
async function noteProgress(page: Page): Promise<() => Promise<Told>> {
  await page.evaluate(() => {
    const told = { shown: new Set<string>(), heard: new Set<string>() };
    Object.assign(globalThis, { told });
    new MutationObserver(() => {
      const progress = document.querySelector<HTMLElement>(".progress");
      if (progress === null) return;
      told.shown.add(progress.innerText);
      told.heard.add(progress.querySelector('[role="status"]')?.textContent ?? "");
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
  });
  return () =>
    page.evaluate(() => {
      const { told } = globalThis as unknown as { told: { shown: Set<string>; heard: Set<string> } };
      return { shown: [...told.shown], heard: [...told.heard] };
    });
}

/** Forces garbage collections, with this pause between them however long they take. Runs in a page or a worker. */
function collectEvery(milliseconds: number): void {
  setTimeout(function collect() {
    (globalThis as unknown as { gc(): void }).gc();
    setTimeout(collect, milliseconds);
  }, milliseconds);
}

test("a large file is hashed with accessible progress and constant memory", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url, { isMeasured: true });
  if (page === undefined) return;
  const length = 4096 * mebibyte + 7;
  // The hash from `sha256sum`, so that the test need not hash four gigabytes a second time.
  const hash = "325aa8e820be09bf0e3049cabe35d97bc3aab25d6c387042665a068b900a7409";
  const path = join(temporaryFolder(t), "recording.mp4");
  writeSparse(path, length);
  await page
    .locator(".file-drop input")
    .first()
    .setInputFiles(sparseFile(t, 2 * mebibyte).path);
  await page.locator(".verdict").waitFor(); // the page has now allocated what it needs for any file
  await page.getByRole("button", { name: "Start over" }).click();
  const told = await noteProgress(page);
  // Only retained memory is measured here. Uncollected garbage depends on the machine's load; the benchmark measures
  // that.
  await page.evaluate(collectEvery, 500);
  await Promise.all(page.workers().map((worker) => worker.evaluate(collectEvery, 500)));
  const peak = peakMemory(page, page.locator(".verdict").waitFor({ timeout: 600_000 }));
  await page.locator(".file-drop input").first().setInputFiles(path);
  const grown = await peak;
  const { shown, heard } = await told();
  assert.match(shown.join("\n"), /4\.29 GB|4\.3 GB/);
  assert.match(heard.join("\n"), /(25|50|75) %/);
  t.diagnostic(`memory grew by ${Math.round((grown ?? 0) / mebibyte)} MiB`);
  if (grown !== undefined) assert.ok(grown < 128 * mebibyte, `${grown} bytes more for a file of ${length}`);
  assert.equal(await page.locator(".compared .hash").textContent(), hash);
});

test("garbage collection does not interrupt hashing", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  page.on("worker", (worker) => worker.evaluate(collectEvery, 10));
  await Promise.all(page.workers().map((worker) => worker.evaluate(collectEvery, 10)));
  const { path, hash } = sparseFile(t, 512 * mebibyte);
  await page.locator(".file-drop input").first().setInputFiles(path);
  await page.locator(".verdict").waitFor();
  assert.equal(await page.locator(".compared .hash").textContent(), hash);
});

test("cancelling stops hashing at once, and the next file verifies", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  const folder = temporaryFolder(t);
  const large = join(folder, "endless.mp4");
  writeSparse(large, 50_000 * mebibyte); // hashing this takes minutes, so it is still running when it is cancelled
  await page.locator(".file-drop input").first().setInputFiles(large);
  await page.locator("progress").waitFor();
  await screenshot(page, "verify-hashing");
  await page.getByRole("button", { name: "Cancel" }).click();
  await page.getByText("Canceled. Nothing was checked.").waitFor();
  assert.equal(await page.locator("progress").count(), 0);
  const small = sparseFile(t, 2 * mebibyte);
  await page.locator(".file-drop input").first().setInputFiles(small.path);
  await page.locator(".verdict").waitFor();
  assert.equal(await page.locator(".compared .hash").textContent(), small.hash);
});

test("the page's size limit for proofs is core's", () => {
  assert.equal(maxProofLength, maxProofFileLength);
});
