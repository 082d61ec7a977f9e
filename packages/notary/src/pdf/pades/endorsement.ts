/** Prints an office's stamp on every page of a PDF, on strips that cover nothing. Every copy of a document must look alike. */
import { randomBytes } from "node:crypto";
import { checkSealable } from "@attestry/core";
import { addressKey, pagesOf } from "@attestry/core/internal/pdf";
import { addStrip, formatNumbers } from "./page-strip.ts";
import { createPdfEditor, type PdfEditor } from "./pdf/pdf-editor.ts";
import { openStructureTree, type StructureTree } from "./pdf/structure-tree.ts";
import { addSearchableFont, searchableText } from "./searchable-text.ts";
import { isSigned } from "./signature-field.ts";
import { inOfficeLanguage, setTitle, tagPages } from "./tag-pages.ts";

export interface Endorsement {
  readonly corner: "top-left" | "top-right";
  /** The least size of the frame on the first page, in points. */
  readonly width: number;
  readonly height: number;
  /** The lines on each page. */
  readonly linesByPage: readonly (readonly string[])[];
  readonly title?: string;
  /** The page that checks the paper. It is not printed, but a verifier finds it even in a rewritten copy. */
  readonly address?: string | undefined;
  /** Facts of the recording, for programs. They are not printed. */
  readonly recording?: Uint8Array | undefined;
}

/** A key in the dictionary of a stamp's stream. Such a dictionary is never compressed, so it can be searched for. */
export const recordingKey = "/AttestryRecording";

/** Points. The margin is wider than the edge that printers leave blank. */
const margin = 14;
const clearance = 2;
const padding = 6;
const textSize = 9;
const leading = 12;

/**
 * Returns the PDF, followed by a revision with the stamps. That has a random salt, so that the hash of the stamped file
 * confirms no guess at its content. Undefined if a stamp
 * would break a signature.
 * @throws USAGE_FILE
 */
export function stampEndorsement(pdf: Uint8Array, endorsement: Endorsement): Uint8Array | undefined {
  const editor = openForStamping(pdf);
  if (editor === undefined) return undefined;
  const tree = openStructureTree(editor);
  addStamps(editor, tree, endorsement);
  tree.finish();
  if (endorsement.title !== undefined) setTitle(editor, endorsement.title);
  editor.save();
  return Buffer.concat(editor.chunks);
}

/** Undefined if a stamp would break a signature. @throws USAGE_FILE */
export function openForStamping(pdf: Uint8Array): PdfEditor | undefined {
  checkSealable(pdf);
  const editor = createPdfEditor(pdf);
  return isSigned(editor) ? undefined : editor;
}

/**
 * Also tags the pages. The first page's stamp is read before them; the later ones are running heads, which screen readers
 * skip. The caller finishes the tree, and saves the revision.
 * @throws USAGE_FILE
 */
export function addStamps(editor: PdfEditor, tree: StructureTree, endorsement: Endorsement): void {
  const pages = [...pagesOf(editor)];
  tagPages(editor, tree, pages);
  addSearchableFont(editor, pages);
  const streamEntries = {
    "/AttestrySalt": `<${randomBytes(16).toString("hex")}>`,
    ...(endorsement.address && { [addressKey]: `<${Buffer.from(endorsement.address).toString("hex")}>` }),
    ...(endorsement.recording && { [recordingKey]: `<${Buffer.from(endorsement.recording).toString("hex")}>` }),
  };
  for (const [pageIndex, page] of pages.entries()) {
    const texts = endorsement.linesByPage[pageIndex] ?? [];
    if (texts.length === 0) continue;
    const lines = texts.map(searchableText);
    const minSize = pageIndex === 0 ? endorsement : { width: 0, height: 0 };
    const height = Math.max(minSize.height, lines.length * leading + 2 * padding);
    const maxLineLength = Math.max(...lines.map(({ length }) => length));
    const draw = (pageWidth: number): string => {
      const width = Math.min(pageWidth - 2 * margin, Math.max(minSize.width, maxLineLength * textSize + 2 * padding));
      const x = endorsement.corner === "top-left" ? margin : pageWidth - margin - width;
      const size = Math.min(textSize, (width - 2 * padding) / maxLineLength);
      const y = clearance;
      const text = lines.map(({ operators }, lineIndex) => {
        const baseline = y + height - padding - textSize - lineIndex * leading;
        return `q ${formatNumbers([size, 0, 0, size, x + padding, baseline])} cm\n${operators} Q`;
      });
      return [`0 G 0.8 w ${formatNumbers([x, y, width, height])} re S`, ...text].join("\n");
    };
    const paragraph = { S: "/P", ...inOfficeLanguage };
    const contentId = pageIndex === 0 ? tree.addContent(tree.addElement(paragraph, "first"), page) : undefined;
    const stripHeight = height + margin + clearance;
    addStrip(editor, page, { height: stripHeight, isOnTop: true, draw, contentId, streamEntries });
  }
}
