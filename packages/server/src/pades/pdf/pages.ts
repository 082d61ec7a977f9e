/** The first page of a PDF (ISO 32000-1 §7.7.3). */
import type { Node, PdfEditor } from "./editor.ts";
import { damaged } from "./refusal.ts";
import type { Value } from "./syntax.ts";

export interface Page extends Node {
  /** An attribute of the page, or of the nearest ancestor that has it (§7.7.3.4). */
  inherited(key: string): Value | undefined;
}

/** The most nodes of the page tree that are visited, so that a cycle cannot make the search endless. */
const mostNodes = 1000;

/** @throws USAGE_FILE */
export function firstPage(pdf: PdfEditor): Page {
  let visited = 0;
  function search(reference: Value | undefined, ancestors: readonly Node[]): Page | undefined {
    if (++visited > mostNodes) throw damaged("its tree of pages does not end");
    const node = pdf.open(reference);
    const path = [node, ...ancestors];
    const kids = pdf.resolve(node.entries.get("/Kids"));
    if (!Array.isArray(kids))
      return { ...node, inherited: (key) => path.map(({ entries }) => pdf.resolve(entries.get(key))).find(Boolean) };
    for (const kid of kids) {
      const page = search(kid, path);
      if (page !== undefined) return page;
    }
    return undefined;
  }
  const page = search(pdf.catalog.entries.get("/Pages"), []);
  if (page === undefined) throw damaged("it has no pages");
  return page;
}
