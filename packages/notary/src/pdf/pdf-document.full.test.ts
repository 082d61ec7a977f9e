// What a screen reader gets from a paragraph does not depend on where the lines break.
import assert from "node:assert/strict";
import { test } from "node:test";
import { noTagReader, readTags } from "../../test-kit/pdf-tags.ts";
import { createPdfDocument, createTaggedWriter, finishDocument, pageSize } from "./pdf-document.ts";

async function readAloud(text: string, options: object) {
  const metadata = { title: "Title", language: "en", subject: "Subject", author: "Author", createdAt: new Date() };
  const doc = await createPdfDocument(metadata);
  const root = doc.struct("Document");
  doc.addStructure(root);
  createTaggedWriter(doc).drawTagged(root, "P", () => doc.font("regular").text(text, pageSize.left, doc.y, options));
  root.end();

  const { outline } = readTags(await finishDocument(doc));
  return [...outline.matchAll(/^ *"(.*)"$/gm)].map(([, part]) => part).join("");
}

test("the words at a line break stay apart", { skip: noTagReader }, async () => {
  const text = "Issued on January 8, 2027 at 1:23 PM, without a review.";
  for (const align of ["left", "center"]) assert.equal(await readAloud(text, { width: 90, align }), text);
});
