// Scans as libtiff writes them come out upright and whole, and what cannot be read is refused, never left blank.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { deflateSync, inflateSync } from "node:zlib";
import { isAttestryError } from "@attestry/core";
import * as fc from "fast-check";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { runs } from "../../../../core/test-kit/runs.ts";
import { createLongScan } from "../../../test-kit/long-scan.ts";
import { packBits, type TiffPicture, writeTiff } from "../../../test-kit/write-tiff.ts";
import { countPages } from "../copy/check-pages.ts";
import { redrawPage, renderPagePng } from "./render-pages.ts";
import { replacePages } from "./replace-pages.ts";
import { convertTiffToPdf, isTiff } from "./tiff.ts";
import { parseTiffDirectories } from "./tiff-directories.ts";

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

const size = { width: 17, height: 22, xResolution: 2, yResolution: 2 };

/** The samples' page in other dots. `dot` gives the bytes of a black or a white one. */
function grayPage(
  tags: TiffPicture["tags"] = {},
  dot = (isBlack: boolean): number[] => [isBlack ? 0 : 255],
): TiffPicture {
  const isBlack = (x: number, y: number): boolean => (x < 9 && y < 5) || (x > 5 && x < 11 && y > 8 && y < 14);
  const dots = Array.from({ length: size.width * size.height }, (_, n) =>
    dot(isBlack(n % size.width, Math.floor(n / size.width))),
  );
  return { tags: { ...size, bits: 8, photometric: 1, ...tags }, strip: Uint8Array.from(dots.flat()) };
}

test("every usual encoding of TIFF gives the same page", async () => {
  const names = readdirSync(folder).filter((name) => name.endsWith(".tif"));
  const seen: Record<string, string> = {};
  for (const name of names) seen[name] = await sketch((await convertTiffToPdf(sample(name))).pdf);
  assert.equal(names.length, 26);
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
  const unknownKinds = [
    { photometric: 8 },
    { sampleFormat: 3 },
    { compression: 34712 },
    { compression: 4 },
    { bits: 12 },
  ];
  for (const tags of unknownKinds)
    await assert.rejects(convertTiffToPdf(writeTiff(grayPage(tags))), { data: { fault: "encoding" } });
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

test("many pages of Group 4 are embedded as they are", async () => {
  const pageCount = Math.max(20, runs(500));
  const tiff = createLongScan(pageCount, { markOf: (page) => `mark ${page};` });
  const { pdf, pages } = await convertTiffToPdf(tiff);
  assert.deepEqual(
    [pages, await countPages(pdf), Buffer.from(pdf).includes(`mark ${pageCount};`)],
    [pageCount, pageCount, true],
  );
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

test("a strip that ends early is refused, whatever its compression", async () => {
  const names = [
    "group4",
    "group3-fax",
    "group3-2d",
    "huffman",
    "plain",
    "packbits",
    "lzw-grey",
    "deflate-colour",
    "jpeg-grey",
  ];
  for (const name of names.map((base) => `${base}.tif`)) {
    const length = parseTiffDirectories(sample(name))[0]?.value("stripLengths", 0) as number;
    const file = withTag(name, 279, { value: length >> 1 });
    await assert.rejects(convertTiffToPdf(file), { data: { fault: "damaged" }, message: /Scan the paper again/ }, name);
  }
});

test("a strip with wrong code words is refused", async () => {
  const fills = {
    "lzw-grey": 0xff,
    "deflate-colour": 0xff,
    packbits: 0,
    group4: 2,
    "group3-fax": 2,
    "old-jpeg-tags": 0xff,
  };
  for (const [name, byte] of Object.entries(fills)) {
    const file = sample(`${name}.tif`);
    const start = (parseTiffDirectories(file)[0]?.value("stripOffsets", 0) as number) + 20;
    await assert.rejects(
      convertTiffToPdf(file.fill(byte, start, start + 100 / (name === "group4" ? 5 : 1))),
      { data: { fault: "damaged" } },
      name,
    );
  }
});

test("a strip of Deflate that fails its checksum is refused, though libtiff stops reading before that", async () => {
  for (const bits of [8, 16]) {
    const tags = { width: 16, height: 16, bits, photometric: 1, compression: 8 };
    // Damage often makes the data longer. A last strip that is filled up is longer too, and whole.
    const strip = deflateSync(Buffer.alloc(600, "scan"), { level: 0 });
    assert.equal((await convertTiffToPdf(writeTiff({ tags, strip }))).pages, 1);
    strip.fill(0, 50, 100);
    await assert.rejects(convertTiffToPdf(writeTiff({ tags, strip })), { data: { fault: "damaged" } });
  }
});

test("old dialects give the same page", async () => {
  const eightBitMap = Array.from({ length: 768 }, (_, index) => index % 256);
  const onBlack = (isBlack: boolean): number[] => [0, isBlack ? 255 : 0];
  const files = {
    "a strip without a length": withTag("group4-white-is-zero.tif", 279, { value: 0 }),
    "a palette of 8 bits": writeTiff(grayPage({ photometric: 3, colourMap: eightBitMap })),
    "colors without a model": writeTiff(
      grayPage({ photometric: [], samples: 3 }, (isBlack) => Array(3).fill(isBlack ? 0 : 255)),
    ),
    "gray with opacity": writeTiff(grayPage({ samples: 2, extraSamples: 2 }, onBlack)),
    "an unknown tag, and one that leads ImageMagick elsewhere": writeTiff(grayPage({ 40000: 1, 50706: [1, 4, 0, 0] })),
    "a thumbnail and a mask": writeTiff(
      grayPage({ subfile: 1 }, () => [0]),
      grayPage(),
      grayPage({ subfile: 4, photometric: 4, bits: 1 }),
    ),
  };
  for (const [name, file] of Object.entries(files)) {
    const { pdf, pages } = await convertTiffToPdf(file);
    assert.deepEqual([pages, await sketch(pdf)], [1, "8.5x11 #...#"], name);
  }
});

test("Group 4 with empty runs, which libtiff reads and PDF readers do not, is compressed anew", async () => {
  // The first row has 4 white dots, no black one, 4 white and 9 black ones. The others turn black at the empty run.
  const strip = packBits(`001 1011 0000110111 001 1011 000100 ${"11".repeat(size.height - 1)}`);
  const { pdf } = await convertTiffToPdf(writeTiff({ tags: { ...size, compression: 4, photometric: 0 }, strip }));
  assert.equal(await sketch(pdf), "8.5x11 ##.##");
  assert.deepEqual(
    [Buffer.from(pdf).includes(Buffer.from(strip)), Buffer.from(pdf).includes("CCITTFax")],
    [false, true],
  );
});

test("LZW that lets its table overflow, which libtiff reads and PDF readers do not, is compressed anew", async () => {
  const convert = async (width: number): Promise<boolean> => {
    const codes = Array.from({ length: width }, (_, n) => "0".repeat(Math.min(12, 32 - Math.clz32(258 + n))));
    const strip = packBits(`100000000${codes.join("")}`);
    const { pdf } = await convertTiffToPdf(writeTiff({ tags: { width, height: 1, bits: 8, compression: 5 }, strip }));
    return Buffer.from(pdf).includes("LZWDecode");
  };
  assert.deepEqual([await convert(3800), await convert(3900)], [true, false]);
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
  const property = fc.property(
    fc.constantFrom(...scans),
    fc.array(change, { minLength: 1, maxLength: 3 }),
    readChanged,
  );
  await fc.assert(property, { numRuns: runs(2000), seed: 1 });
});
