/** Adds to a PDF's tags, from which screen readers take its content and order (ISO 32000-1 §14.7). */
import { ifValid } from "@attestry/core/internal/fallback";
import { dictionaryOf, isReference, type PdfNode, type PdfValue } from "@attestry/core/internal/pdf";
import type { PdfEditor } from "./pdf-editor.ts";

export interface StructureTree {
  /** Whether the page has tags. */
  isTagged(page: PdfNode): boolean;
  /**
   * @param attributes without their slashes; `S` is the tag
   * @param place as the last child of an element, or before or after all that the document has so far
   */
  addElement(attributes: Readonly<Record<string, PdfValue>>, place: PdfNode | "first" | "last"): PdfNode;
  /** Gives marked content of a page to the element. Returns its id, by default the page's next free one. */
  addContent(element: PdfNode, page: PdfNode, id?: number): number;
  /** Call it once, before the revision is saved. */
  finish(): void;
}

/** A PDF string for any text (§7.9.2.2). */
export function encodePdfText(text: string): string {
  return `<${Buffer.from(`\ufeff${text}`, "utf16le").swap16().toString("hex")}>`;
}

/** The children of an element or of the root, which may have a single one in place of a list. */
export function childrenOf(pdf: Pick<PdfEditor, "resolve">, { entries }: Pick<PdfNode, "entries">): PdfValue[] {
  const children = pdf.resolve(entries.get("/K"));
  if (children === undefined) return [];
  return Array.isArray(children) ? [...children] : [entries.get("/K") ?? children];
}

/** The document's own tags are kept. If it has none, or they cannot be read, it gets a new tree. */
export function openStructureTree(pdf: PdfEditor): StructureTree {
  const { root, children, parentsByKey } = ifValid(() => readTree(pdf)) ?? createTree(pdf);
  // The root may have only one child (§14.8.4.2), so a new one takes the earlier children and ours.
  const top = pdf.resolveNode(pdf.add(dictionaryOf({ Type: "/StructElem", S: "/Document", P: root.ownerReference })));
  for (const child of children) pdf.set(pdf.resolveNode(child), "/P", top.ownerReference);
  let nextKey = parentsByKey.keys().reduce((highest, key) => Math.max(highest, key), -1) + 1;
  const ownKeys = new Set(parentsByKey.keys());
  /** For each page that was added to, the element of each marked content. */
  const ownersByPage = new Map<number, PdfValue[]>();
  const keyOf = (page: PdfNode): number => Number(pdf.resolve(page.entries.get("/StructParents")));

  function ownersOf(page: PdfNode): PdfValue[] {
    const known = ownersByPage.get(page.ownerReference.number);
    if (known !== undefined) return known;
    const key = ownKeys.has(keyOf(page)) ? keyOf(page) : nextKey++;
    const earlier = pdf.resolve(parentsByKey.get(key));
    const owners = Array.isArray(earlier) ? [...earlier] : [];
    pdf.set(page, "/StructParents", String(key));
    parentsByKey.set(key, owners);
    ownersByPage.set(page.ownerReference.number, owners);
    return owners;
  }

  return {
    isTagged: (page) => ownKeys.has(keyOf(page)),
    addElement(attributes, place) {
      const parent = typeof place === "string" ? top : place;
      const reference = pdf.add(dictionaryOf({ Type: "/StructElem", ...attributes, P: parent.ownerReference }));
      if (place === "first") children.unshift(reference);
      else if (place === "last") children.push(reference);
      else pdf.append(place, "/K", [reference]);
      return pdf.resolveNode(reference);
    },
    addContent(element, page, givenId) {
      const owners = ownersOf(page);
      const id = givenId ?? owners.length;
      while (owners.length < id) owners.push("null");
      owners[id] = element.ownerReference;
      pdf.append(element, "/K", [dictionaryOf({ Type: "/MCR", Pg: page.ownerReference, MCID: String(id) })]);
      return id;
    },
    finish() {
      const Nums = [...parentsByKey].sort(([a], [b]) => a - b).flatMap(([key, value]) => [String(key), value]);
      pdf.set(root, "/Type", "/StructTreeRoot");
      pdf.set(top, "/K", children);
      pdf.set(root, "/K", top.ownerReference);
      pdf.set(root, "/ParentTree", pdf.add(dictionaryOf({ Nums })));
      pdf.set(root, "/ParentTreeNextKey", String(nextKey));
      pdf.set(pdf.catalog, "/MarkInfo", dictionaryOf({ Marked: "true" }));
    },
  };
}

interface TreeParts {
  readonly root: PdfNode;
  readonly children: PdfValue[];
  /** The parent tree (§14.7.4.4), which leads from content back to its elements. */
  readonly parentsByKey: Map<number, PdfValue>;
}

function createTree(pdf: PdfEditor): TreeParts {
  const reference = pdf.add(new Map());
  pdf.set(pdf.catalog, "/StructTreeRoot", reference);
  return { root: pdf.resolveNode(reference), children: [], parentsByKey: new Map() };
}

/** @throws USAGE_FILE if there is none, or it is damaged */
function readTree(pdf: PdfEditor): TreeParts {
  const root = pdf.resolveNode(pdf.catalog.entries.get("/StructTreeRoot"));
  const parentsByKey = new Map<number, PdfValue>();
  const seen = new Set<PdfValue>();
  const listOf = (value: PdfValue | undefined): PdfValue[] => {
    const list = pdf.resolve(value);
    if (!Array.isArray(list) || seen.has(list)) return [];
    seen.add(list);
    return list;
  };
  const pending = [root.entries.get("/ParentTree")];
  // The loop also reaches what is added meanwhile.
  for (const reference of pending) {
    const node = pdf.resolve(reference);
    if (!(node instanceof Map)) continue;
    for (const kid of listOf(node.get("/Kids"))) if (isReference(kid)) pending.push(kid);
    const pairs = listOf(node.get("/Nums"));
    for (let index = 0; index + 1 < pairs.length; index += 2) {
      const key = Number(pdf.resolve(pairs[index]));
      if (Number.isInteger(key) && key >= 0 && key < 2 ** 30) parentsByKey.set(key, pairs[index + 1] as PdfValue);
    }
  }
  const children = childrenOf(pdf, root).map((child) => pdf.resolveNode(child).ownerReference);
  return { root, children, parentsByKey };
}
