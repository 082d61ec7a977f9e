import assert from "node:assert/strict";
import { test } from "node:test";
import {
  createDeed,
  createDeedWithFont,
  createJpeg2000,
  pictured,
  scannedPage,
  textAt,
} from "../../../test-kit/hiding-places.ts";
import { countPages } from "./check-pages.ts";
import { parseOperations } from "./parse-content.ts";
import { rebuildPdf } from "./rebuild-pdf.ts";
import { surveyPages } from "./survey-page.ts";

const rebuild = async (pdf: Buffer) => rebuildPdf(pdf, await surveyPages(pdf, 0, await countPages(pdf)));
const shown = (text: string) => `0 g BT /F2 12 Tf 72 600 Td (${text}) Tj ET `;
const hidden = (text: string, font = "F2") => `1 g BT /${font} 12 Tf 72 500 Td (${text}) Tj ET `;

const fontCases: Record<string, [firstPage: string, isFontCopied: boolean]> = {
  "whose letters were shown before": [shown("Lot 780") + hidden("078"), true],
  "in another font": [shown("Lot") + hidden("078", "F1"), true],
  "with one new letter": [shown("Lot 78") + hidden("078"), false],
  "whose letters are shown only later": [hidden("078") + shown("Lot 780"), false],
  "whose letters were shown in another font": [shown("780").replace("F2", "F1") + hidden("078"), false],
  "without a size": [`${shown("Lot")} 0 Tz ${hidden("078")}`, false],
};
for (const [name, [firstPage, isFontCopied]] of Object.entries(fontCases))
  test(`after a hidden word ${name}, the next page ${isFontCopied ? "stays text" : "becomes a picture"}`, async () => {
    const { pdf, picturePages } = await rebuild(createDeedWithFont(firstPage));
    assert.deepEqual(picturePages, isFontCopied ? [1] : [1, 2]);
    assert.equal(Buffer.from(pdf).includes("/FontFile2"), isFontCopied);
  });

test("a letter whose stem is at its edge shows, wherever it falls among the pixels", async () => {
  const lines = Array.from(
    { length: 5 },
    (_, row) => `BT /F2 12 Tf 72 ${600 - 20 * row} Td (${"r L ".repeat(15)}) Tj ET`,
  );
  const { picturePages, hasUnseenContent } = await rebuild(createDeedWithFont(lines.join("\n")));
  assert.deepEqual([picturePages, hasUnseenContent], [[], false]);
});

test("a JPEG 2000 scan that names its own colors is not coded anew", async () => {
  const { pdf, picturePages } = await rebuild(createDeed(pictured([createJpeg2000("")])));
  assert.deepEqual([picturePages, Buffer.from(pdf).includes("/JPXDecode")], [[], true]);
});

test("a scan that was pasted into an empty page stays searchable", async () => {
  const scan = scannedPage(`3 Tr ${textAt(72, 500, "Recognized")}`);
  const content = String(scan.content).replace("612 0 0 680 0 0", "306 0 0 400 50 200");
  const pdf = createDeed({ ...scan, content, page: "/CropBox[0 0 612 690]" });
  const [survey] = await surveyPages(pdf, 0, 1);
  assert.deepEqual(
    survey?.recognizedWords.map(({ text }) => text),
    ["Recognized"],
  );
});

test("the clerk hears of a drawn comment that only other viewers show", async () => {
  const page = "/Annots[<</Subtype/Polygon/Rect[9 9 99 99]/Vertices[9 9 99 9 50 99]/C[0 0 1]>>]";
  assert.equal((await rebuild(createDeed({ page }))).hasUnseenContent, true);
});

test("common and rare ways to write an operation are read alike", () => {
  const read = (content: string) => [...parseOperations(Buffer.from(content, "latin1"))];
  const long = `(${"a".repeat(2000)})`;
  assert.deepEqual(
    read(`1 -.5 Td(a\\)\xe9)Tj%note\n(a(b))Tj<4 1>' ${long}Tj[(a)-2<41>]TJ[(a(b))%note\n3]TJ[1]0 d T*`),
    [
      { operator: "Td", operands: ["1", "-.5"] },
      { operator: "Tj", operands: ["(a\\)\xe9)"] },
      { operator: "Tj", operands: ["(a(b))"] },
      { operator: "'", operands: ["<4 1>"] },
      { operator: "Tj", operands: [long] },
      { operator: "TJ", operands: ["[(a)-2<41>]"] },
      { operator: "TJ", operands: [["(a(b))", "3"]] },
      { operator: "d", operands: [["1"], "0"] },
      { operator: "T*", operands: [] },
    ],
  );
  for (const content of ["[(a)/Secret]TJ", "[(a)]0 d", "[(a)]TJx", "(a) 1 Tj", "1 2"])
    assert.throws(() => read(content), /operator/, content);
});
