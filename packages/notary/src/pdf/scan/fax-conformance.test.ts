// Only a strip that keeps to the letter of the fax standards may go into a PDF as it is.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as fc from "fast-check";
import { runs } from "../../../../core/test-kit/runs.ts";
import { packBits, writeTiff } from "../../../test-kit/write-tiff.ts";
import { type FaxCoding, isStrictFax } from "./fax-conformance.ts";
import { loadLibtiff } from "./libtiff.ts";
import { parseTiffDirectories, type TiffDirectory } from "./tiff-directories.ts";

const [white0, white4, white8, black0, black4, black8] = ["00110101", "1011", "10011", "0000110111", "011", "000101"];
const [horizontal, pass, same, right1, endOfLine] = ["001", "0001", "1", "011", "000000000001"];
const half = white4 + black4;

/** Each has two rows of eight dots. */
const cases: readonly [string, FaxCoding, string, boolean][] = [
  ["a row and its repetition", "group4", horizontal + half + same + same, true],
  ["a row that begins black", "group4", horizontal + white0 + black8 + same + same, true],
  ["an empty run at the row's end", "group4", horizontal + white8 + black0 + same, true],
  ["a pass", "group4", `${horizontal}${white0}${black4}${same}${pass}${same}`, true],
  ["an empty second run inside the row", "group4", horizontal + white4 + black0 + same + same + same + same, false],
  [
    "an empty first run inside the row",
    "group4",
    horizontal + white0 + black4 + horizontal + white0 + black4 + same + same + same,
    false,
  ],
  ["a pass to the row's end", "group4", pass + same, false],
  ["a change beyond the row", "group4", right1 + same, false],
  ["runs beyond the row", "group4", horizontal + white4 + black8 + same + same, false],
  ["a missing row", "group4", same + endOfLine + endOfLine, false],
  ["rows after their codes", "group3", `${endOfLine}${half}000${endOfLine}${white8}`, true],
  ["rows without their codes", "group3", half + half, false],
  ["something between rows", "group3", `${endOfLine}${half}01${endOfLine}${half}`, false],
  ["an empty run", "group3", endOfLine + white4 + black0 + white4 + endOfLine + half, false],
  ["a plain and a relative row", "group3-2d", `${endOfLine}1${half}${endOfLine}0${same}${same}`, true],
  ["rows that begin at bytes", "huffman", `${half}0${half}`, true],
  ["padding that is not zero", "huffman", `${half}1${half}`, false],
  ["a word that is cut", "huffman", `${half}0${white0}`, false],
];

for (const [name, coding, bits, isStrict] of cases)
  test(`${coding}: ${name}`, () => assert.equal(isStrictFax(packBits(bits), coding, 8, 2), isStrict));

test("libtiff finds no fault in a changed strip that is still strict", async () => {
  const { isClean } = await loadLibtiff();
  const samples = { huffman: "huffman", group3: "group3-fax", "group3-2d": "group3-2d", group4: "group4" };
  for (const [coding, name] of Object.entries(samples)) {
    const file = readFileSync(new URL(`../../../test-kit/tiff/${name}.tif`, import.meta.url));
    const { value, values } = parseTiffDirectories(file)[0] as TiffDirectory;
    const [width, height] = [value("width", 0), value("height", 0)];
    const tags = {
      width,
      height,
      photometric: 0,
      compression: values("compression"),
      ...(coding === "group3-2d" && { group3Options: 1 }),
    };
    const original = file.subarray(value("stripOffsets", 0)).subarray(0, value("stripLengths", 0));
    assert.ok(isStrictFax(original, coding as FaxCoding, width, height), coding);
    const change = fc.noBias(fc.tuple(fc.nat(original.length - 1), fc.nat(255)));
    for (const [at, byte] of await fc.sample(change, { seed: 1, numRuns: runs(400) })) {
      const strip = Uint8Array.from(original).with(at, byte);
      if (isStrictFax(strip, coding as FaxCoding, width, height))
        assert.ok(isClean(writeTiff({ tags, strip })), `${coding} with ${byte} at ${at}`);
    }
  }
});
