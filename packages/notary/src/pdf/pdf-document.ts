/**
 * Accessible, archivable pages with pdfkit: tagged, with language and title, every font embedded, a colour profile
 * and XMP metadata, as PDF/A-2a (ISO 19005-2) and PDF/UA-1 (ISO 14289-1) require; `npm run interop` validates both with
 * veraPDF. Letter size, with margins that also fit A4 paper.
 */
import { fileURLToPath } from "node:url";
import { loadFontsAddOn } from "./type/fonts-add-on.ts";
import { createMultiscriptDocument } from "./type/multiscript-document.ts";

export type PdfKitDocument = PDFKit.PDFDocument;
export type StructureElement = PDFKit.PDFStructureElement;

/** Colours of the U.S. Web Design System; every text has a contrast of at least 4.5 : 1. */
export const colour = {
  ink: "#1b1b1b",
  muted: "#565c65",
  line: "#c6cace",
  navy: "#162e51",
  navyLine: "#3a5f95",
  blue: "#005ea2",
  plain: { edge: "#565c65", background: "#f0f0f0", text: "#1b1b1b" },
  good: { edge: "#008817", background: "#ecf3ec", text: "#19311e" },
  warn: { edge: "#936f38", background: "#faf3d1", text: "#422d19" },
  bad: { edge: "#b50909", background: "#f4e3db", text: "#6f3331" },
} as const;

export type Tone = "good" | "warn" | "bad" | "plain";

export const pageSize = { width: 612, height: 792, left: 54, right: 54, top: 50, bottom: 62 } as const;
/** Width between the margins, in points. */
export const contentWidth: number = pageSize.width - pageSize.left - pageSize.right;

const fonts = {
  regular: import.meta.resolve("@uswds/uswds/fonts/public-sans/PublicSans-Regular.ttf"),
  bold: import.meta.resolve("@uswds/uswds/fonts/public-sans/PublicSans-Bold.ttf"),
  mono: import.meta.resolve("@uswds/uswds/fonts/roboto-mono/roboto-mono-v5-latin-regular.ttf"),
};

/** The file's metadata. */
export interface PdfMetadata {
  readonly title: string;
  readonly language: string;
  readonly subject: string;
  readonly author: string;
  readonly createdAt: Date;
}

/** Draws content under tags, for screen readers. */
export interface TaggedPdfWriter {
  readonly doc: PdfKitDocument;
  /** Draws decoration, which screen readers skip. */
  drawArtifact(draw: () => void): void;
  /** Draws content under a tag at once. */
  drawTagged(
    parent: StructureElement,
    tag: string,
    draw: () => void,
    attributes?: { readonly alt?: string; readonly scope?: string },
  ): void;
  /** Opens a tag that accepts further tags until it is ended. */
  beginGroup(parent: StructureElement, tag: string): StructureElement;
  /** Starts a new page if less than `height` points are left on this one. */
  ensureSpace(height: number): void;
}

export function createTaggedWriter(doc: PdfKitDocument): TaggedPdfWriter {
  const drawArtifact = (draw: () => void): void => {
    doc.markContent("Artifact", { type: "Layout" });
    draw();
    doc.endMarkedContent();
  };
  return {
    doc,
    drawArtifact,
    drawTagged(parent, tag, draw, attributes = {}) {
      const element = doc.struct(tag, attributes, draw);
      parent.add(element);
    },
    beginGroup(parent, tag) {
      const element = doc.struct(tag);
      parent.add(element);
      return element;
    },
    ensureSpace(height) {
      if (doc.y + height > doc.page.maxY()) doc.addPage();
    },
  };
}

/** A line between the margins, at the document's current position. */
export function drawRule({ doc, drawArtifact }: TaggedPdfWriter, lineColour: string, lineWidth: number): void {
  const { y } = doc;
  drawArtifact(() =>
    doc
      .moveTo(pageSize.left, y)
      .lineTo(pageSize.left + contentWidth, y)
      .lineWidth(lineWidth)
      .stroke(lineColour),
  );
}

export async function createPdfDocument({
  title,
  language,
  subject,
  author,
  createdAt,
}: PdfMetadata): Promise<PdfKitDocument> {
  const options: PDFKit.PDFDocumentOptions = {
    pdfVersion: "1.7",
    subset: "PDF/A-2a",
    tagged: true,
    lang: language,
    displayTitle: true,
    size: [pageSize.width, pageSize.height],
    margins: { top: pageSize.top, bottom: pageSize.bottom, left: pageSize.left, right: pageSize.right },
    bufferPages: true,
    font: "", // no default font: pdfkit's own would not be embedded
    info: {
      Title: title,
      Subject: subject,
      Author: author,
      Creator: "Attestry",
      Producer: "PDFKit",
      CreationDate: createdAt,
    },
  };
  const doc = createMultiscriptDocument(options, await loadFontsAddOn());
  (doc as DocumentWithMetadata).appendXML(uaIdentification);
  for (const [name, address] of Object.entries(fonts)) doc.registerFont(name, fileURLToPath(address));
  return doc;
}

/** A member of pdfkit that is missing from its type declarations. */
type DocumentWithMetadata = PdfKitDocument & { appendXML(xml: string): void };

/**
 * XMP metadata that declares the file to be PDF/UA-1 (ISO 14289-1 clause 5). It also describes the property that it
 * uses for this, as PDF/A requires (ISO 19005-2 clause 6.6.2.3.3).
 */
const uaIdentification = `
<rdf:Description rdf:about="" xmlns:pdfuaid="http://www.aiim.org/pdfua/ns/id/"><pdfuaid:part>1</pdfuaid:part></rdf:Description>
<rdf:Description rdf:about="" xmlns:pdfaExtension="http://www.aiim.org/pdfa/ns/extension/"
    xmlns:pdfaSchema="http://www.aiim.org/pdfa/ns/schema#" xmlns:pdfaProperty="http://www.aiim.org/pdfa/ns/property#">
  <pdfaExtension:schemas><rdf:Bag><rdf:li rdf:parseType="Resource">
    <pdfaSchema:schema>PDF/UA identification</pdfaSchema:schema>
    <pdfaSchema:namespaceURI>http://www.aiim.org/pdfua/ns/id/</pdfaSchema:namespaceURI>
    <pdfaSchema:prefix>pdfuaid</pdfaSchema:prefix>
    <pdfaSchema:property><rdf:Seq><rdf:li rdf:parseType="Resource">
      <pdfaProperty:name>part</pdfaProperty:name>
      <pdfaProperty:valueType>Integer</pdfaProperty:valueType>
      <pdfaProperty:category>internal</pdfaProperty:category>
      <pdfaProperty:description>The part of ISO 14289 that the file follows</pdfaProperty:description>
    </rdf:li></rdf:Seq></pdfaSchema:property>
  </rdf:li></rdf:Bag></pdfaExtension:schemas>
</rdf:Description>`;

/** Returns the file, once everything is drawn. */
export function finishDocument(doc: PdfKitDocument): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  return new Promise((resolve, reject) => {
    doc.on("data", (chunk: Uint8Array) => chunks.push(chunk));
    doc.on("error", reject);
    doc.on("end", () => resolve(Buffer.concat(chunks)));
    doc.end();
  });
}
