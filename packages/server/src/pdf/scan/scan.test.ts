// Scans as libtiff writes them come out upright and whole, and what cannot be read is refused, never left blank.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { inflateSync } from "node:zlib";
import { isAttestryError } from "@attestry/core";
import fc from "fast-check";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { runs } from "../../../../core/test-kit/runs.ts";
import { createLongScan } from "../../../test-kit/long-scan.ts";
import { countPages, redrawPage, renderPagePng } from "./render-pages.ts";
import { replacePages } from "./replace-pages.ts";
import { convertTiffToPdf, isTiff } from "./tiff.ts";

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
  assert.equal(names.length, 25);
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

/** The sample, with the count or the value of one tag of its first page changed. */
function withTag(name: string, tag: number, change: { count?: number; value?: number }): Buffer {
  const file = sample(name);
  const directory = file.readUInt32LE(4);
  const entries = Array.from({ length: file.readUInt16LE(directory) }, (_, index) => directory + 2 + 12 * index);
  const entry = entries.find((offset) => file.readUInt16LE(offset) === tag) as number;
  if (change.count !== undefined) file.writeUInt32LE(change.count, entry + 4);
  if (change.value !== undefined) file.writeUInt32LE(change.value, entry + 8);
  return file;
}

test("a tag that does not fit into its file is refused", async () => {
  for (const tag of [256, 273, 282])
    await assert.rejects(convertTiffToPdf(withTag("group4.tif", tag, { count: 1000 })), { data: { fault: "damaged" } });
});

test("a strip that does not give its rows is refused, unless the scan was accepted earlier", async () => {
  for (const name of ["lzw-grey.tif", "deflate-colour.tif", "packbits.tif"]) {
    const file = sample(name).fill(name === "packbits.tif" ? 0 : 0xff, 120, 220);
    await assert.rejects(convertTiffToPdf(file), { data: { fault: "damaged" } }, name);
    assert.equal(await countPages((await convertTiffToPdf(file, { isRecorded: true })).pdf), 1);
  }
});

test("a page in one strip of LZW, Deflate or Group 3 is embedded as it is", async () => {
  for (const name of ["lzw-grey.tif", "deflate-colour.tif", "group3-2d.tif"]) {
    const { pdf } = await convertTiffToPdf(sample(name));
    assert.ok(Buffer.from(pdf).includes(sample(name).subarray(8, 200)), name);
  }
});

test("a refusal for size names the limit", async () => {
  const tall = withTag("group4.tif", 257, { value: 65_000 });
  const wide = tall.readUInt32LE(4) + 2 + 8; // the width is the first tag
  tall.writeUInt16LE(65_000, wide);
  await assert.rejects(convertTiffToPdf(tall), { data: { fault: "too_large" }, message: /100 million dots/ });
  await assert.rejects(convertTiffToPdf(createLongScan(501)), { data: { fault: "too_large" }, message: /500 pages/ });
});

test("a changed scan is read or refused: it gives no other error, and no large file", async () => {
  const scans = [
    ...readdirSync(folder)
      .filter((name) => name.endsWith(".tif"))
      .map(sample),
    testPdf("A deed"),
  ];
  const change = fc.record({ at: fc.nat(), length: fc.constantFrom(1, 1, 1, 100), byte: fc.nat(255) });
  const readChanged = async (scan: Uint8Array, changes: { at: number; length: number; byte: number }[]) => {
    const file = Uint8Array.from(scan);
    // Counted from the end, where the directory is, since small numbers are drawn most often.
    for (const { at, length, byte } of changes)
      file.subarray(file.length - 1 - (at % file.length)).fill(byte, 0, length);
    try {
      const pdf = isTiff(file) ? (await convertTiffToPdf(file)).pdf : file;
      assert.ok(pdf.length < 1_000_000);
      assert.ok(await renderPagePng(pdf, 1));
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "MALFORMED_REQUEST") throw error;
    }
  };
  const property = fc.asyncProperty(
    fc.constantFrom(...scans),
    fc.array(change, { minLength: 1, maxLength: 3 }),
    readChanged,
  );
  await fc.assert(property, { numRuns: runs(2000), seed: 1 });
});
