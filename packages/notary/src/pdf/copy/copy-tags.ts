/** Copies a document's headings, lists and tables for screen readers, without any text of their own (ISO 32000-1 §14.7). */
import { decodePdfText, isReference, type PdfNode, type PdfReader, type PdfValue } from "@attestry/core/internal/pdf";
import type { PdfEditor } from "../pades/pdf/pdf-editor.ts";
import { encodePdfText, openStructureTree } from "../pades/pdf/structure-tree.ts";
import { inOfficeLanguage } from "../pades/tag-pages.ts";
import { isNumber } from "./copy-state.ts";
import { listOf, memberOf } from "./source-pdf.ts";

const standardTags = new Set(
  `Document Part Art Sect Div BlockQuote Caption TOC TOCI Index P H H1 H2 H3 H4 H5 H6 L LI Lbl LBody Table TR TH TD
   THead TBody TFoot Span Quote Note Reference BibEntry Code Figure`
    .split(/\s+/)
    .map((tag) => `/${tag}`),
);
const figureText = encodePdfText("A picture. Ask the office if you need a description of it.");
const [maxDepth, maxContentId] = [64, 100_000];

/** A language such as `en-US`, as a PDF string. */
export function copyLanguage(source: PdfReader, owner: PdfValue): string | undefined {
  const language = decodePdfText(memberOf(source, owner, "/Lang"));
  return /^[a-z]{2,3}(-[a-z\d]{2,4}){0,2}$/i.test(language) ? `(${language})` : undefined;
}

/** @param copyByNumber the pages that keep their tags, by the number of their object in `source` */
export function copyTags(source: PdfReader, target: PdfEditor, copyByNumber: ReadonlyMap<number, PdfNode>): void {
  const root = memberOf(source, source.catalog.entries, "/StructTreeRoot");
  const tree = openStructureTree(target);
  const seen = new Set<PdfValue>();

  /** An element is added only once it turns out to have content. */
  function visit(kid: PdfValue, outerPage: PdfValue | undefined, parent: () => PdfNode | "last", depth: number): void {
    const value = source.resolve(kid);
    const page = (value instanceof Map && value.get("/Pg")) || outerPage;
    const id = value instanceof Map ? memberOf(source, value, "/MCID") : value;
    if (isNumber(id)) {
      const copy = isReference(page) && !memberOf(source, value, "/Stm") ? copyByNumber.get(page.number) : undefined;
      const element = copy && /^\d+$/.test(id) && Number(id) < maxContentId ? parent() : "last";
      if (copy !== undefined && element !== "last") tree.addContent(element, copy, Number(id));
    } else if (value instanceof Map && !seen.has(value) && depth < maxDepth) {
      seen.add(value);
      let element: PdfNode | undefined;
      const add = (): PdfNode => (element ??= tree.addElement(describeElement(source, root, value), parent()));
      // An empty cell keeps the later ones in their columns.
      if (["/TD", "/TH"].includes(String(value.get("/S")))) add();
      for (const child of listOf(source, value.get("/K"))) visit(child, page, add, depth + 1);
    }
  }

  for (const kid of listOf(source, root instanceof Map ? root.get("/K") : undefined))
    visit(kid, undefined, () => "last", 0);
  tree.finish();
}

function describeElement(source: PdfReader, root: PdfValue | undefined, element: PdfValue): Record<string, PdfValue> {
  const name = String(memberOf(source, element, "/S"));
  const role = standardTags.has(name) ? name : String(memberOf(source, memberOf(source, root, "/RoleMap"), name));
  const language = copyLanguage(source, element);
  const cell = listOf(source, memberOf(source, element, "/A")).flatMap((attributes) =>
    ["/RowSpan", "/ColSpan", "/Scope"]
      .map((key): [string, string] => [key, String(memberOf(source, attributes, key))])
      .filter(([, value]) => /^(\d{1,4}|\/Row|\/Column|\/Both)$/.test(value)),
  );
  return {
    S: standardTags.has(role) ? role : "/NonStruct",
    ...(language !== undefined && { Lang: language }),
    ...(role === "/Figure" && { Alt: figureText, ...inOfficeLanguage }),
    ...(cell.length > 0 && { A: new Map([["/O", "/Table"], ...cell]) }),
  };
}
