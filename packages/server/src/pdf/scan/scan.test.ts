// Scans as libtiff writes them come out upright and whole, and what cannot be read is refused, never left blank.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { inflateSync } from "node:zlib";
import { createLongScan } from "../../../test-kit/long-scan.ts";
import { countPages, redrawPage, renderPagePng } from "./render-pages.ts";
import { replacePages } from "./replace-pages.ts";
import { convertTiffToPdf } from "./tiff.ts";

const folder = new URL("../../../test-kit/tiff/", import.meta.url);
const sample = (name: string): Buffer => readFileSync(new URL(name, folder));

/** The page's size in pixels, and whether it is black at its four corners and in its middle. */
async function sketch(pdf: Uint8Array, page = 1): Promise<string> {
  const png = Buffer.from((await renderPagePng(pdf, page)) ?? []);
  const [width, height, rows] = [png.readUInt32BE(16), png.readUInt32BE(20), inflateSync(png.subarray(41, -16))];
  const at = ([x = 0, y = 0]: number[]): number =>
    rows[Math.floor(y * height) * (width + 1) + 1 + Math.floor(x * width)] ?? -1;
  const points = [
    [0.4, 0.1],
    [0.9, 0.1],
    [0.1, 0.9],
    [0.9, 0.9],
    [0.5, 0.5],
  ];
  return `${Math.round((width / 120) * 2) / 2}x${Math.round(height / 120)} ${points.map((point) => (at(point) < 40 ? "#" : at(point) > 215 ? "." : "?")).join("")}`;
}

test("every usual encoding of TIFF gives the same page", async () => {
  const names = readdirSync(folder).filter((name) => /^(?!refused).*\.tif$/.test(name));
  const seen: Record<string, string> = {};
  for (const name of names) seen[name] = await sketch((await convertTiffToPdf(sample(name))).pdf);
  assert.equal(names.length, 19);
  assert.deepEqual(seen, Object.fromEntries(names.map((name) => [name, "8.5x11 #...#"])));
});

test("a TIFF that is cut, endless or of an unknown kind is refused", async () => {
  const pages = sample("group4.tif");
  assert.equal(await countPages((await convertTiffToPdf(pages)).pdf), 3);
  const endless = Buffer.from(pages);
  const first = endless.readUInt32LE(4);
  endless.writeUInt32LE(first, first + 2 + 12 * endless.readUInt16LE(first));
  for (const file of [pages.subarray(0, pages.length / 2), sample("plain.tif").subarray(0, -9), endless])
    await assert.rejects(convertTiffToPdf(file), { data: { fault: "damaged" } });
  await assert.rejects(convertTiffToPdf(sample("refused-cmyk.tif")), { data: { fault: "encoding" } });
});

test("an area is blacked out on its own page alone", async () => {
  const hidden = [{ page: 2, left: 0.8, top: 0.8, width: 0.2, height: 0.2 }];
  const { pdf: scan } = await convertTiffToPdf(sample("group4.tif"));
  const pdf = await replacePages(scan, [
    undefined,
    await redrawPage(scan, 2, hidden),
    await redrawPage(scan, 3, hidden),
  ]);
  const sketches = await Array.fromAsync([1, 2, 3], (page) => sketch(pdf, page));
  assert.deepEqual(sketches, ["8.5x11 #...#", "8.5x11 #..##", "8.5x11 #...#"]);
});

test("500 pages of Group 4 are embedded as they are", async () => {
  const tiff = createLongScan(500, { markOf: (page) => `mark ${page};` });
  const { pdf, pages } = await convertTiffToPdf(tiff);
  assert.deepEqual([pages, await countPages(pdf), Buffer.from(pdf).includes("mark 500;")], [500, 500, true]);
});
