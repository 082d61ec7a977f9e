/**
 * Tags a document that we stamp or certify. We cannot know another's headings and tables, and read no text from a
 * picture. So a page without tags becomes one paragraph if it has text, and otherwise a figure that says what it lacks.
 */

import { escapeMarkup } from "@attestry/core/internal/markup";
import { dictionaryOf, type PdfNode, type PdfObjects, type PdfPage, type PdfValue } from "@attestry/core/internal/pdf";
import { officeLanguage } from "../localization.ts";
import { encloseContent } from "./page-strip.ts";
import type { PdfEditor } from "./pdf/pdf-editor.ts";
import { childrenOf, encodePdfText, type StructureTree } from "./pdf/structure-tree.ts";
import { searchableFontName } from "./searchable-text.ts";

/** For an element whose words are ours, in a document that may have another language. */
export const inOfficeLanguage: { readonly Lang: string } = { Lang: `(${officeLanguage})` };

const describePicture = (page: number, pages: number): string =>
  `Page ${page} of ${pages} of the document. It is a picture, and has no text that can be read aloud. ` +
  "Ask the office if you need it in another form.";

/** Call it before anything else is drawn on the pages. */
export function tagPages(pdf: PdfEditor, tree: StructureTree, pages: readonly PdfPage[]): void {
  if (!pdf.catalog.entries.has("/Lang")) pdf.set(pdf.catalog, "/Lang", inOfficeLanguage.Lang);
  for (const [index, page] of pages.entries()) {
    if (tree.isTagged(page)) continue;
    const attributes = hasFont(pdf, page.inheritedAttribute("/Resources"))
      ? { S: "/P" }
      : { S: "/Figure", Alt: encodePdfText(describePicture(index + 1, pages.length)), ...inOfficeLanguage };
    const id = tree.addContent(tree.addElement(attributes, "last"), page);
    encloseContent(pdf, page, `${attributes.S} <</MCID ${id}>> BDC\n`, "\nEMC\n");
  }
}

/** Also looks into the forms that the page draws. The font of an earlier stamp does not count. */
function hasFont(pdf: PdfEditor, pageResources: PdfValue | undefined): boolean {
  const memberOf = (value: PdfValue | undefined, key: string): PdfValue | undefined =>
    value instanceof Map ? pdf.resolve(value.get(key)) : undefined;
  const allResources = new Set([pageResources]);
  // The loop also reaches what is added meanwhile.
  for (const resources of allResources) {
    const fonts = memberOf(resources, "/Font");
    if (fonts instanceof Map && fonts.keys().some((name) => name !== searchableFontName)) return true;
    const forms = memberOf(resources, "/XObject");
    if (forms instanceof Map)
      for (const form of forms.values()) allResources.add(memberOf(pdf.resolve(form), "/Resources"));
  }
  return false;
}

/**
 * Copies the tags of imported pages, and puts them before all others.
 * @param source a PDF that we made
 * @param copyByNumber the imported pages, by the number of their object in `source`
 */
export function importTags(source: PdfObjects, tree: StructureTree, copyByNumber: ReadonlyMap<number, PdfNode>): void {
  function copyElement({ entries }: PdfNode, place: PdfNode | "first"): void {
    const attributes: Record<string, PdfValue> = place === "first" ? { ...inOfficeLanguage } : {};
    for (const key of ["S", "Alt", "Lang", "A"]) {
      const value = source.resolve(entries.get(`/${key}`));
      if (value !== undefined) attributes[key] = value;
    }
    if (attributes["S"] === "/Document") attributes["S"] = "/Part";
    // Annotations are not imported, so a link is only its text.
    const element = tree.addElement(attributes["S"] === "/Link" ? { S: "/Span" } : attributes, place);
    for (const child of childrenOf(source, { entries })) {
      const value = source.resolve(child);
      const members = value instanceof Map ? value : dictionaryOf({ MCID: child });
      if (members.has("/S")) copyElement(source.resolveNode(child), element);
      if (!members.has("/MCID")) continue;
      const { ownerReference } = source.resolveNode(members.get("/Pg") ?? entries.get("/Pg"));
      tree.addContent(element, copyByNumber.get(ownerReference.number) as PdfNode, Number(members.get("/MCID")));
    }
  }
  const root = source.resolveNode(source.catalog.entries.get("/StructTreeRoot"));
  for (const child of childrenOf(source, root).reverse()) copyElement(source.resolveNode(child), "first");
}

/** Replaces the document's metadata by a title, which viewers then show in place of the file's name. */
export function setTitle(pdf: PdfEditor, title: string): void {
  const xmp = `<?xpacket begin="\ufeff" id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/">
<dc:title><rdf:Alt><rdf:li xml:lang="x-default">${escapeMarkup(title)}</rdf:li></rdf:Alt></dc:title>
</rdf:Description></rdf:RDF></x:xmpmeta>
<?xpacket end="w"?>`;
  const metadata = pdf.addStream(Buffer.from(xmp), dictionaryOf({ Type: "/Metadata", Subtype: "/XML" }));
  const preferences = pdf.resolve(pdf.catalog.entries.get("/ViewerPreferences"));
  pdf.set(pdf.catalog, "/Metadata", metadata);
  pdf.set(
    pdf.catalog,
    "/ViewerPreferences",
    new Map(preferences instanceof Map ? preferences : []).set("/DisplayDocTitle", "true"),
  );
  pdf.replaceInfo(dictionaryOf({ Title: encodePdfText(title) }));
}
