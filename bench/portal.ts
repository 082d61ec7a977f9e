/**
 * The portal: hashing a file in the page compared with hash-wasm alone in a worker, the memory for a large file, and
 * the size and time of the first load. Without Chromium it measures nothing and says so.
 *
 * Hashing shares the cores with the browser's reading of the file. On two busy cores the ratio falls to 0.65.
 */
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type Browser, chromium, type Page } from "playwright-core";
import { buildIfNeeded } from "../packages/portal/build.ts";
import { chromiumPath } from "../packages/portal/test-kit/chromium.ts";
import { peakMemory } from "../packages/portal/test-kit/memory.ts";
import { writeSparse } from "../packages/portal/test-kit/sparse.ts";
import { startWire } from "../packages/portal/test-kit/wire.ts";
import { type Bench, type Figure, median } from "./figure.ts";
import { startNotary } from "./notary-process.ts";

const mebibyte = 1024 * 1024;

export const benchPortal: Bench = async ({ folder, quick }) => {
  const executablePath = chromiumPath();
  if (executablePath === undefined) {
    console.error("bench: the portal needs Chromium (Debian's package `chromium`, or CHROMIUM_PATH); not measured");
    return [];
  }
  await buildIfNeeded();
  const args = process.getuid?.() === 0 ? ["--no-sandbox"] : [];
  const notary = await startNotary(join(folder, "portal"), ["--no-ledger"]);
  const browser = await chromium.launch({ executablePath, args });
  try {
    return [
      ...(await measureFirstLoads(browser, notary.url, quick)),
      ...(await measureHashing(browser, notary.url, folder, quick)),
    ];
  } finally {
    await browser.close();
    await notary.stop();
  }
};

/** Time until the page accepts a file, each time with an empty cache. */
async function measureFirstLoads(browser: Browser, url: string, quick: boolean): Promise<Figure[]> {
  const times: number[] = [];
  for (let round = 0; round < (quick ? 3 : 7); round++) {
    const context = await browser.newContext();
    const page = await context.newPage();
    await page.goto(url);
    await page.locator(":is(.verify, .next) > .file-drop input").waitFor({ state: "attached" });
    times.push(await page.evaluate(() => performance.now()));
    await context.close();
  }
  const target = { of: "value", atMost: 1000 } as const;
  return [
    { name: "portal: ready for a file, cold cache", value: median(times), unit: "ms", target },
    await measureFirstLoadSize(browser, url),
  ];
}

/** Measures the transferred size of the page's scripts and style sheets, including preloaded files. */
async function measureFirstLoadSize(browser: Browser, url: string): Promise<Figure> {
  const cleanups: (() => unknown)[] = [];
  const proxy = await startWire({ after: (cleanup) => cleanups.push(cleanup as () => unknown) }, url);
  const context = await browser.newContext({ serviceWorkers: "block" });
  await (await context.newPage()).goto(proxy.url, { waitUntil: "networkidle" });
  await context.close();
  for (const cleanup of cleanups) cleanup();
  const assets = proxy.transfers.filter(({ type }) => /javascript|css/.test(type));
  const value = assets.reduce((sum, { bytes }) => sum + bytes, 0) / 1000;
  return {
    name: "portal: script and style of the first load",
    value,
    unit: "kB",
    target: { of: "value", atMost: 120 },
  };
}

async function measureHashing(browser: Browser, url: string, folder: string, quick: boolean): Promise<Figure[]> {
  const length = (quick ? 256 : 1024) * mebibyte;
  const path = join(folder, "recording.mp4");
  writeSparse(path, length);
  const page = await (await browser.newContext()).newPage();
  await page.goto(url);
  const baseline = await startHashBaseline(browser);
  const pageRates: number[] = [];
  const baselineRates: number[] = [];
  for (let round = 0; round < (quick ? 3 : 5); round++) {
    baselineRates.push(await baseline.measureRate(length));
    pageRates.push(length / mebibyte / (await measureSecondsInPage(page, path)));
  }
  await baseline.close();
  const hugeBytes = 4096 * mebibyte;
  writeSparse(path, hugeBytes);
  const peak = await peakMemory(page, measureSecondsInPage(page, path));
  const limit = { name: "hash-wasm alone", value: median(baselineRates) };
  return [
    {
      name: `portal: hash a file of ${length / mebibyte} MiB in the page`,
      row: "check a large file in the browser",
      value: median(pageRates),
      unit: "MiB/s",
      limit,
      target: { of: "ratio", atLeast: 0.9 },
    },
    ...(peak === undefined
      ? []
      : [
          {
            name: "portal: memory above idle while a file of 4096 MiB is hashed",
            value: peak / mebibyte,
            unit: "MiB",
            target: { of: "value", atMost: 256 } as const,
          },
        ]),
  ];
}

/** Measures the seconds from choosing the file until the page shows the verdict. */
async function measureSecondsInPage(page: Page, path: string): Promise<number> {
  await page.evaluate(() => {
    addEventListener("change", () => performance.mark("chosen"), { capture: true, once: true });
  });
  await page.locator(":is(.verify, .next) > .file-drop input").setInputFiles(path);
  await page.locator("progress").waitFor();
  await page.locator(".verdict").waitFor({ timeout: 600_000 });
  const milliseconds = await page.evaluate(
    () => performance.now() - (performance.getEntriesByName("chosen").at(-1)?.startTime ?? 0),
  );
  return milliseconds / 1000;
}

interface HashBaseline {
  /** Hashes `length` bytes in memory, and returns the rate in MiB/s. */
  measureRate(length: number): Promise<number>;
  close(): Promise<void>;
}

/** The upper limit for hashing in a browser: hash-wasm alone in a worker, fed from memory. */
async function startHashBaseline(browser: Browser): Promise<HashBaseline> {
  const library = readFileSync(createRequire(import.meta.url).resolve("hash-wasm/dist/sha256.umd.min.js"));
  const script = `importScripts("/sha256.js");
onmessage = async ({ data }) => {
  const hasher = await hashwasm.createSHA256();
  hasher.init();
  const piece = new Uint8Array(${4 * mebibyte});
  const start = performance.now();
  for (let done = 0; done < data; done += piece.length) hasher.update(piece);
  hasher.digest("hex");
  postMessage((performance.now() - start) / 1000);
};`;
  const files: Record<string, string | Buffer> = {
    "/": "<!doctype html>",
    "/sha256.js": library,
    "/worker.js": script,
  };
  const server = createServer(({ url = "/" }, response) => {
    response.setHeader("content-type", url.endsWith(".js") ? "text/javascript" : "text/html");
    response.end(files[url] ?? "");
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  return {
    async measureRate(length: number): Promise<number> {
      const elapsedSeconds = await page.evaluate((bytes) => {
        const worker = new Worker("/worker.js");
        worker.postMessage(bytes);
        return new Promise<number>((resolve) => {
          worker.onmessage = ({ data }: MessageEvent<number>) => {
            worker.terminate();
            resolve(data);
          };
        });
      }, length);
      return length / mebibyte / elapsedSeconds;
    },
    async close(): Promise<void> {
      await page.close();
      server.closeAllConnections();
      server.close();
    },
  };
}
