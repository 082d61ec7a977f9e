/** Adds an invisible signature field to a PDF, and fills it (ISO 32000-1 §12.7.4.5, §12.8.1). */
import { createHash } from "node:crypto";
import { AttestryError } from "@attestry/core";
import {
  dictionaryOf,
  firstPage,
  isReference,
  type PdfReference,
  type PdfValue,
  pagesOf,
} from "@attestry/core/internal/pdf";
import type { PdfEditor } from "./pdf/pdf-editor.ts";

export interface SignatureRequest {
  /** The field's name for people: ASCII, without parentheses. */
  readonly label: string;
  /** The entries of the signature dictionary that tell its kind. */
  readonly entries: Readonly<Record<string, PdfValue>>;
  /** From `addAppearance`. */
  readonly appearance: PdfReference;
  readonly hash: "SHA-256" | "SHA-384";
  /** The most bytes that `sign` returns. */
  readonly maxBytes: number;
  /** @param digest of the whole file, except the signature itself */
  sign(digest: Uint8Array): Promise<Uint8Array>;
}

const blankByteRange = `[0${" ".repeat(33)}]`;
const emptyRect = ["0", "0", "0", "0"];

/** Whether somebody has signed the PDF. A signature's dictionary is never compressed, so it can be searched for. */
export function isSigned({ chunks }: PdfEditor): boolean {
  return chunks.some((part) => part.includes("/ByteRange"));
}

/** Whether its only signature is the one with which Adobe grants usage rights (§12.8.2.3). */
export function hasOnlyUsageRights({ chunks: [original], catalog, resolve }: PdfEditor): boolean {
  const permissions = resolve(catalog.entries.get("/Perms"));
  const hasRights = permissions instanceof Map && (permissions.has("/UR3") || permissions.has("/UR"));
  return hasRights && original?.indexOf("/ByteRange") === original?.lastIndexOf("/ByteRange");
}

/**
 * Makes an object of each annotation that is written into its page's list. Validators cannot compare such lists, and so
 * reject a signature once another field follows it.
 * @throws USAGE_FILE with the reason `breaks_signature` if the PDF is signed
 */
export function separateAnnotations(pdf: PdfEditor): void {
  for (const page of pagesOf(pdf)) {
    const annotations = pdf.resolve(page.entries.get("/Annots"));
    if (!Array.isArray(annotations) || annotations.every(isReference)) continue;
    if (isSigned(pdf) && !hasOnlyUsageRights(pdf)) {
      const message =
        "It is signed, and its links or comments are written in a way that makes validators reject that signature if another follows. Seal it without the certificate.";
      throw new AttestryError("USAGE_FILE", message, { data: { reason: "breaks_signature" } });
    }
    pdf.set(
      page,
      "/Annots",
      annotations.map((annotation) => (isReference(annotation) ? annotation : pdf.add(annotation))),
    );
  }
}

/**
 * Adds an empty appearance stream, which PDF/A-1 requires even for an invisible field. A time stamp's field reuses the
 * signature's appearance, since validators would mistake a new one for a form that was filled in after signing.
 */
export function addAppearance(pdf: PdfEditor): PdfReference {
  return pdf.addStream(new Uint8Array(), dictionaryOf({ Subtype: "/Form", BBox: emptyRect }));
}

/** Appends a revision with the signature and all unsaved changes. @throws USAGE_FILE, and the errors of `sign` */
export async function addSignature(pdf: PdfEditor, request: SignatureRequest): Promise<void> {
  const { entries, hash, maxBytes, sign } = request;
  const placeholder = `<${"0".repeat(2 * maxBytes)}>`;
  addField(pdf, request, { ...entries, Filter: "/Adobe.PPKLite", ByteRange: blankByteRange, Contents: placeholder });
  const revision = pdf.save();
  const earlierChunks = pdf.chunks.slice(0, -1);
  const start = earlierChunks.reduce((sum, { length }) => sum + length, 0);
  // The last match is ours: objects of the original, which could imitate it, have lower numbers and come first.
  const byteRangeOffset = revision.lastIndexOf(`${blankByteRange} /Contents <`);
  const contentsStart = revision.indexOf("<", byteRangeOffset);
  const contentsEnd = contentsStart + placeholder.length;
  revision.write(
    `[0 ${start + contentsStart} ${start + contentsEnd} ${revision.length - contentsEnd}`,
    byteRangeOffset,
    "latin1",
  );
  const digest = createHash(hash);
  for (const part of [...earlierChunks, revision.subarray(0, contentsStart), revision.subarray(contentsEnd)])
    digest.update(part);
  const signature = await sign(digest.digest());
  if (signature.length > maxBytes)
    throw new AttestryError("USAGE", "The time stamp authority's tokens are too long for a PDF. Use another one.");
  revision.write(Buffer.from(signature).toString("hex"), contentsStart + 1, "latin1");
}

function addField(
  pdf: PdfEditor,
  { label, appearance }: SignatureRequest,
  signature: Readonly<Record<string, PdfValue>>,
): void {
  const page = firstPage(pdf);
  const form = pdf.getOrAddChild(pdf.catalog, "/AcroForm");
  // PDF/UA requires a tab order on a page with annotations, but after a signature that would be a forbidden change.
  if (!page.entries.has("/Tabs") && pdf.catalog.entries.has("/StructTreeRoot") && !isSigned(pdf))
    pdf.set(page, "/Tabs", "/S");
  const value = pdf.add(dictionaryOf(signature));
  const field = pdf.add(
    dictionaryOf({
      Type: "/Annot",
      Subtype: "/Widget",
      FT: "/Sig",
      T: `(${label} ${value.number})`,
      TU: `(${label})`,
      V: value,
      P: page.ownerReference,
      Rect: emptyRect,
      F: "132", // printed and locked
      AP: dictionaryOf({ N: appearance }),
    }),
  );
  pdf.append(page, "/Annots", [field]);
  pdf.append(form, "/Fields", [field]);
  pdf.set(form, "/SigFlags", "3"); // the PDF has signatures, and may only be appended to
}
