/** Puts a copy together from pages that were drawn anew, and pages of the scan. */
import { createPdfReader, pagesOf } from "@attestry/core/internal/pdf";
import { createPageImporter } from "../pades/pdf/import-page.ts";
import { createPdfEditor } from "../pades/pdf/pdf-editor.ts";
import { createPdfFromImages, type PicturePage } from "./picture-pdf.ts";

/**
 * A new PDF, in which nothing is left of the replaced pages, and no text, metadata, attachment or earlier revision.
 * @param pictures for each page; undefined keeps the scan's, which is only safe if `ParsedScan.hasSeparatePages`
 */
export async function replacePages(
  scan: Uint8Array,
  pictures: readonly (PicturePage | undefined)[],
): Promise<Uint8Array> {
  const redrawn = await createPdfFromImages(pictures.filter((picture) => picture !== undefined));
  if (!pictures.includes(undefined)) return redrawn;
  const source = createPdfReader(scan);
  const editor = createPdfEditor(redrawn);
  const importPage = createPageImporter(source, editor);
  const redrawnPages = pagesOf(editor);
  const pages = [...pagesOf(source)].map((page, index) =>
    pictures[index] === undefined ? importPage(page) : redrawnPages.next().value,
  );
  const root = editor.resolveNode(editor.catalog.entries.get("/Pages"));
  editor.set(
    root,
    "/Kids",
    pages.map(({ ownerReference }) => ownerReference),
  );
  editor.set(root, "/Count", String(pages.length));
  editor.save();
  return Buffer.concat(editor.chunks);
}
