// Where a stamp goes, and what a screen reader gets from a stamped or certified document.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import PDFDocument from "pdfkit";
import { noTagReader, readTags } from "../../../test-kit/pdf-tags.ts";
import { finishDocument } from "../pdf-document.ts";
import { compressGreyImage, createPdfFromImages } from "../scan/picture-pdf.ts";
import { measureTopMargins } from "../scan/render-pages.ts";
import { type Endorsement, stampEndorsement } from "./endorsement.ts";
import { createPdfEditor } from "./pdf/pdf-editor.ts";

const endorsement: Endorsement = { corner: "top-right", width: 216, height: 72, linesByPage: [["Instrument 7"]] };
const stamp = async (pdf: Uint8Array): Promise<Uint8Array> =>
  stampEndorsement(pdf, endorsement, await measureTopMargins(pdf)) ?? assert.fail("not stamped");

function draw(content: (doc: PDFKit.PDFDocument) => unknown, options: PDFKit.PDFDocumentOptions = {}) {
  const doc = new PDFDocument(options);
  content(doc);
  return finishDocument(doc);
}

/** A white letter, with one gray pixel of 6 points in its top right corner if `grey` is less than 255. */
function scanned(grey: number): Promise<Uint8Array> {
  const pixels = { width: 102, height: 132 };
  const samples = new Uint8Array(pixels.width * pixels.height).fill(255);
  samples[5 * pixels.width + 90] = grey;
  const bands = [compressGreyImage(pixels.width, pixels.height, samples)];
  return createPdfFromImages([{ width: 612, height: 792, pixels, bands }]);
}

/** As Poppler draws the page: its size, and the dark pixels where the stamp belongs and elsewhere. */
function look(pdf: Uint8Array): { size: string; inCorner: number; elsewhere: number } {
  const picture = execFileSync("pdftoppm", ["-gray", "-r", "72", "-"], { input: pdf });
  const [, width = 0, height = 0] = picture.toString("latin1", 0, 20).split(/\s/).map(Number);
  const counts = { inCorner: 0, elsewhere: 0 };
  for (const [index, grey] of picture.subarray(-width * height).entries())
    if (grey < 200) counts[index % width >= width - 234 && index / width < 90 ? "inCorner" : "elsewhere"] += 1;
  return { size: `${width} x ${height}`, ...counts };
}

test("a stamp takes a blank margin, and the page keeps its size and content", { skip: noTagReader }, async (t) => {
  const turned = (Rotate: number) =>
    draw((doc) => Object.assign(doc.rect(200, 300, 200, 100).fill().page.dictionary.data, { Rotate }));
  const documents = {
    "a heading beside the stamp": draw((doc) => doc.text("DEED", 72, 40)),
    "a scan, whose white would hide the stamp": scanned(255),
    ...Object.fromEntries([90, 180, 270].map((degrees) => [`turned by ${degrees} degrees`, turned(degrees)])),
  };
  for (const [name, document] of Object.entries(documents))
    await t.test(name, async () => {
      const before = look(await document);
      const after = look(await stamp(await document));
      assert.equal(after.size, before.size);
      assert.equal(after.elsewhere, before.elsewhere);
      assert.ok(after.inCorner > 500, `the stamp has ${after.inCorner} pixels`);
    });
});

test("a page that has anything in the stamp's place gets a strip", { skip: noTagReader }, async (t) => {
  const withLayers = createPdfEditor(await scanned(255));
  withLayers.set(withLayers.catalog, "/OCProperties", new Map([["/OCGs", []]]).set("/D", []));
  withLayers.save();
  const documents = {
    "a period": draw((doc) => doc.fontSize(6).text(".", 500, 60)),
    "a line at the stamp's lower edge": draw((doc) => doc.rect(400, 87, 50, 0.5).fill()),
    "a faint pencil mark": scanned(235),
    "a link that does not show": draw((doc) => doc.link(450, 30, 50, 20, "https://example.org")),
    "layers, which may be hidden": Buffer.concat(withLayers.chunks),
  };
  for (const [name, document] of Object.entries(documents))
    await t.test(name, async () => assert.equal(look(await stamp(await document)).size, "612 x 880"));
});

test("a stamped document is tagged", { skip: noTagReader }, async (t) => {
  async function outlineOf(pdf: Uint8Array): Promise<string> {
    const { isTagged, untagged, outline } = readTags(await stamp(pdf));
    assert.deepEqual({ isTagged, untagged }, { isTagged: true, untagged: [] });
    return outline.replaceAll(/\s+/g, " ");
  }
  const tagged = await draw(
    (doc) => doc.addStructure(doc.struct("H1", {}, () => void doc.text("ESCRITURA", 72, 200))),
    { tagged: true, lang: "es", pdfVersion: "1.7" },
  );

  await t.test("a scanned page says that it is a picture", async () => {
    assert.match(await outlineOf(await scanned(255)), /Instrument 7.* Figure/);
    assert.match(readTags(await stamp(await scanned(255))).figures.join(), /^Page 1 of 1 .* It is a picture/);
  });
  await t.test("text stays text", async () =>
    assert.match(await outlineOf(await draw((doc) => doc.text("DEED"))), /Instrument 7.* P \(block\) "DEED"/),
  );
  await t.test("its own tags and language are kept", async () => {
    assert.match(await outlineOf(tagged), /Instrument 7.* H1 \(block\) "ESCRITURA"/);
    assert.equal(readTags(await stamp(tagged)).language, "es");
  });
  await t.test("a parent tree that contains itself does not stop the stamp", async () => {
    const editor = createPdfEditor(await scanned(255));
    const root = editor.getOrAddChild(editor.catalog, "/StructTreeRoot");
    const parentTree = editor.getOrAddChild(root, "/ParentTree");
    editor.set(parentTree, "/Kids", [parentTree.ownerReference]);
    editor.save();
    assert.match(await outlineOf(Buffer.concat(editor.chunks)), /Instrument 7.* Figure/);
  });
});
