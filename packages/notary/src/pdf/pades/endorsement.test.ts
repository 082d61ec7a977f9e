// What a screen reader gets from a stamped or certified document.
import assert from "node:assert/strict";
import { test } from "node:test";
import PDFDocument from "pdfkit";
import { noTagReader, readTags } from "../../../test-kit/pdf-tags.ts";
import { finishDocument } from "../pdf-document.ts";
import { compressGreyImage, createPdfFromImages } from "../scan/picture-pdf.ts";
import { type Endorsement, stampEndorsement } from "./endorsement.ts";
import { createPdfEditor } from "./pdf/pdf-editor.ts";

const endorsement: Endorsement = { corner: "top-right", width: 216, height: 72, linesByPage: [["Instrument 7"]] };
const stamp = async (pdf: Uint8Array): Promise<Uint8Array> =>
  stampEndorsement(pdf, endorsement) ?? assert.fail("not stamped");

function draw(content: (doc: PDFKit.PDFDocument) => unknown, options: PDFKit.PDFDocumentOptions = {}) {
  const doc = new PDFDocument(options);
  content(doc);
  return finishDocument(doc);
}

/** A white letter. */
function scanned(): Promise<Uint8Array> {
  const pixels = { width: 102, height: 132 };
  const samples = new Uint8Array(pixels.width * pixels.height).fill(255);
  const bands = [compressGreyImage(pixels.width, pixels.height, samples)];
  return createPdfFromImages([{ width: 612, height: 792, pixels, bands }]);
}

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
    assert.match(await outlineOf(await scanned()), /Instrument 7.* Figure/);
    assert.match(readTags(await stamp(await scanned())).figures.join(), /^Page 1 of 1 .* It is a picture/);
  });
  await t.test("text stays text", async () =>
    assert.match(await outlineOf(await draw((doc) => doc.text("DEED"))), /Instrument 7.* P \(block\) "DEED"/),
  );
  await t.test("its own tags and language are kept", async () => {
    assert.match(await outlineOf(tagged), /Instrument 7.* H1 \(block\) "ESCRITURA"/);
    assert.equal(readTags(await stamp(tagged)).language, "es");
  });
  await t.test("a parent tree that contains itself does not stop the stamp", async () => {
    const editor = createPdfEditor(await scanned());
    const root = editor.getOrAddChild(editor.catalog, "/StructTreeRoot");
    const parentTree = editor.getOrAddChild(root, "/ParentTree");
    editor.set(parentTree, "/Kids", [parentTree.ownerReference]);
    editor.save();
    assert.match(await outlineOf(Buffer.concat(editor.chunks)), /Instrument 7.* Figure/);
  });
});
