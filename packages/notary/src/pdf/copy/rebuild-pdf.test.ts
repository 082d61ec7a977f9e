import assert from "node:assert/strict";
import { test } from "node:test";
import {
  createDeed,
  createDeedWithFont,
  createJpeg2000,
  pictured,
  streamOf,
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
  "in another font": [shown("Lot") + hidden("078", "F1"), true],
  "in the same font": [shown("Lot") + hidden("078"), false],
  // The pages may have been moved since the font was cut.
  "whose letters are shown before it": [shown("Lot 780") + hidden("078"), false],
  "in a font of size zero": [shown("Lot") + hidden("078").replace("12 Tf", "0 Tf"), false],
  "without a size": [`${shown("Lot")} 0 Tz ${hidden("078")}`, false],
};
for (const [name, [firstPage, isFontCopied]] of Object.entries(fontCases))
  test(`after a hidden word ${name}, the next page ${isFontCopied ? "stays text" : "becomes a picture"}`, async () => {
    const { pdf, picturePages, hasUnseenContent } = await rebuild(createDeedWithFont(firstPage));
    assert.ok(hasUnseenContent);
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

/** How many words are kept of a page whose four words all lie under a picture of stripes in two shades. */
async function countRecognized(shades: string, [bottom, height]: number[], mode = ""): Promise<number | undefined> {
  const head = "/Subtype/Image/Width 764/Height 1/BitsPerComponent 8/ColorSpace/DeviceGray";
  const content = `${mode} ${textAt(72, 500, "Informant Roe")} q 612 0 0 ${height} 0 ${bottom} cm /P Do Q`;
  const [survey] = await surveyPages(createDeed(pictured([streamOf(head, shades.repeat(382))], content)), 0, 1);
  return survey?.recognizedWords.length;
}
const [print, palePrint, photograph] = ["\0\xff", "\x8c\xeb", "\x50\xa0"];
const [wholePage, partOfPage] = [
  [0, 792],
  [450, 300],
];

test("painted text under a picture is kept only if the picture is a scan of the whole page", async () => {
  assert.equal(await countRecognized(print, wholePage), 4);
  assert.equal(await countRecognized(palePrint, wholePage), 4);
  assert.equal(await countRecognized(print, partOfPage), 0);
  assert.equal(await countRecognized(photograph, wholePage), 0);
});

test("the two invisible words are kept on a scan that was pasted into the page, and not on a photograph", async () => {
  assert.equal(await countRecognized(print, partOfPage, "3 Tr"), 2);
  assert.equal(await countRecognized(photograph, partOfPage, "3 Tr"), 0);
});

test("a black bar hides a name in a font that only other viewers have", async () => {
  const letters = "<</Subtype/CIDFontType0/BaseFont/STSong-Light/CIDSystemInfo<</Registry(Adobe)/Ordering(GB1)>>>>";
  const objects = [
    `<</Type/Font/Subtype/Type0/BaseFont/STSong-Light/Encoding/UniGB-UCS2-H/DescendantFonts[${letters}]>>`,
  ];
  async function isShown(cover: string) {
    const content = `BT /F2 12 Tf 72 600 Td <738b5c0f660e> Tj ET ${cover}`;
    const [survey] = await surveyPages(
      createDeed({ resources: "/Font<</F1 5 0 R/F2 6 0 R>>", content, objects }),
      0,
      1,
    );
    return survey?.shownWords.some(({ text }) => text === "王小明");
  }
  assert.deepEqual([await isShown(""), await isShown("70 595 120 20 re f")], [true, false]);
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
