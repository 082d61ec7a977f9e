/** Makes a certified copy of a PDF: a certificate, then the stamped pages, each with a line at its foot. */
import {
  createPdfReader,
  damagedPdfError,
  decodePdfText,
  firstPage,
  type PdfPage,
  pagesOf,
} from "@attestry/core/internal/pdf";
import { pageSize } from "../pdf-document.ts";
import { addStamps, type Endorsement, openForStamping } from "./endorsement.ts";
import { addStrip, type Box, fitPage, formatNumbers, visibleBoxOf } from "./page-strip.ts";
import { createPageImporter } from "./pdf/import-page.ts";
import type { PdfEditor } from "./pdf/pdf-editor.ts";
import { openStructureTree, type StructureTree } from "./pdf/structure-tree.ts";
import { searchableText } from "./searchable-text.ts";
import { importTags, setTitle } from "./tag-pages.ts";

export interface CopyCertificate {
  /** A PDF of our own, whose pages go first. The copy gets its tags and its title. */
  readonly cover: Uint8Array;
  readonly footersByPage: readonly string[];
}

/** Points. The margin is wider than the edge that printers leave blank. */
const margin = 18;
const textSize = 9;
/** A certificate is not printed smaller than this share of a letter, so that its QR code can still be read. */
const minCoverScale = 0.9;

/**
 * As `stampEndorsement`, but each page keeps its size: its content shrinks to make room.
 * @param pdf one that we built, since annotations and patterns would not shrink along (ISO 32000-1 §8.7.2, §12.5.2)
 * @throws USAGE_FILE
 */
export function certifyCopy(
  pdf: Uint8Array,
  endorsement: Endorsement,
  { cover, footersByPage }: CopyCertificate,
): Uint8Array | undefined {
  const editor = openForStamping(pdf);
  if (editor === undefined) return undefined;
  const pages = [...pagesOf(editor)];
  const originalBoxes = pages.map((page) => visibleBoxOf(editor, page));
  const coverBox = coverBoxFor(visibleBoxOf(editor, firstPage(editor)));
  const tree = openStructureTree(editor);
  addStamps(editor, tree, endorsement);
  for (const [index, page] of [...pagesOf(editor)].entries()) {
    addFooter(editor, page, footersByPage[index] ?? "");
    fitPage(editor, page, originalBoxes[index] as Box);
  }
  prependCover(editor, tree, cover, coverBox);
  tree.finish();
  editor.save();
  return Buffer.concat(editor.chunks);
}

function addFooter(pdf: PdfEditor, page: PdfPage, text: string): void {
  const { operators, length } = searchableText(text);
  const draw = (width: number): string => {
    const size = Math.min(textSize, (width - 2 * margin) / length);
    const rule = formatNumbers([margin, margin + textSize + 3, width - 2 * margin, 0.4]);
    return `${rule} re f q ${formatNumbers([size, 0, 0, size, (width - size * length) / 2, margin])} cm\n${operators} Q`;
  };
  addStrip(pdf, page, { height: margin + textSize + 6, draw });
}

/** The original's paper, upright. */
function coverBoxFor([left, bottom, right, top]: Box): Box {
  const width = Math.min(right - left, top - bottom);
  const height = Math.max(right - left, top - bottom);
  const isLargeEnough = Math.min(width / pageSize.width, height / pageSize.height) >= minCoverScale;
  return isLargeEnough ? [0, 0, width, height] : [0, 0, pageSize.width, pageSize.height];
}

function prependCover(pdf: PdfEditor, tree: StructureTree, cover: Uint8Array, box: Box): void {
  const root = pdf.resolveNode(pdf.catalog.entries.get("/Pages"));
  const kids = pdf.resolve(root.entries.get("/Kids"));
  if (!Array.isArray(kids)) throw damagedPdfError("it has no tree of pages");
  const pageCount = [...pagesOf(pdf)].length;
  const source = createPdfReader(cover);
  const importPage = createPageImporter(source, pdf);
  const copyByNumber = new Map(pagesOf(source).map((page) => [page.ownerReference.number, importPage(page)]));
  const coverPages = [...copyByNumber.values()];
  importTags(source, tree, copyByNumber);
  setTitle(pdf, decodePdfText(source.resolve(source.resolveNode(source.trailer.get("/Info")).entries.get("/Title"))));
  for (const page of coverPages) fitPage(pdf, page, box);
  pdf.set(root, "/Kids", [...coverPages.map(({ ownerReference }) => ownerReference), ...kids]);
  pdf.set(root, "/Count", String(pageCount + coverPages.length));
}
