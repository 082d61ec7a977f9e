/**
 * Adds revisions to a PDF. It can only append: the original's bytes are never written again.
 *
 * The library `@libpdf/core` 0.5 loads the whole file for each revision. It also rewrites a damaged file, which
 * destroys earlier signatures. The price of only appending is that encrypted and damaged files are refused.
 */
import {
  createPdfReader,
  damagedPdfError,
  isReference,
  type PdfDictionary,
  type PdfNode,
  type PdfObjects,
  type PdfReference,
  type PdfValue,
} from "@attestry/core/internal/pdf";
import { encodeUpdate, type PdfRevision, type UpdatedObject } from "./incremental-update.ts";

/** Every method that reads throws USAGE_FILE when the file is damaged. */
export interface PdfEditor extends PdfObjects {
  /** The original, and each revision that was added. */
  readonly chunks: readonly Buffer[];
  /** The dictionary under that key, which is added if it is missing. */
  getOrAddChild(parent: PdfNode, key: string): PdfNode;
  set(node: PdfNode, key: string, value: PdfValue): void;
  /** Adds to the array under that key, which may be missing. */
  append(node: PdfNode, key: string, items: readonly PdfValue[]): void;
  add(value: PdfValue): PdfReference;
  addStream(data: Uint8Array, entries?: PdfDictionary): PdfReference;
  /** Replaces the document information dictionary (ISO 32000-1 §14.3.3). */
  replaceInfo(entries: PdfDictionary): void;
  /** Appends the changes as one revision, and returns its bytes, which are the last of `chunks`. */
  save(): Buffer;
}

/** The most indirect objects that a PDF may have (ISO 32000-1 annex C). */
const maxObjects = 8_388_607;

/** @throws USAGE_FILE when the file is damaged or encrypted */
export function createPdfEditor(pdf: Uint8Array): PdfEditor {
  const original = Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length);
  const { objectCache, catalog, resolve, resolveNode, headerOffset, ...lastRevision } = createPdfReader(original);
  if (lastRevision.nextObjectNumber > maxObjects) throw damagedPdfError("it claims more objects than a PDF may have");
  let revision: PdfRevision = { ...lastRevision, fileLength: pdf.length - headerOffset };
  const chunks: Buffer[] = [original];
  const changedObjects = new Map<number, UpdatedObject>();

  function markAsChanged(reference: PdfReference): void {
    changedObjects.set(reference.number, { reference, value: resolve(reference) ?? "null" });
  }

  function set({ entries, ownerReference }: PdfNode, key: string, value: PdfValue): void {
    entries.set(key, value);
    markAsChanged(ownerReference);
  }

  function add(value: PdfValue, data?: Uint8Array): PdfReference {
    const reference = { number: revision.nextObjectNumber, generation: 0 };
    revision = { ...revision, nextObjectNumber: revision.nextObjectNumber + 1 };
    objectCache.set(reference.number, value);
    changedObjects.set(reference.number, { reference, value, ...(data && { data }) });
    return reference;
  }

  return {
    chunks,
    catalog,
    resolve,
    resolveNode,
    set,
    add: (value) => add(value),
    addStream: (data, entries = new Map()) => add(new Map([...entries, ["/Length", String(data.length)]]), data),
    getOrAddChild(parent, key) {
      if (resolve(parent.entries.get(key)) === undefined) set(parent, key, add(new Map()));
      const value = parent.entries.get(key);
      return value instanceof Map ? { entries: value, ownerReference: parent.ownerReference } : resolveNode(value);
    },
    append(node, key, items) {
      const value = node.entries.get(key);
      const array = resolve(value);
      if (array === undefined) return set(node, key, [...items]);
      if (!Array.isArray(array)) throw damagedPdfError(`${key} is not an array`);
      array.push(...items);
      markAsChanged(isReference(value) ? value : node.ownerReference);
    },
    replaceInfo(entries) {
      const info = add(entries);
      revision = { ...revision, trailer: new Map(revision.trailer).set("/Info", info) };
    },
    save() {
      const { bytes, nextRevision } = encodeUpdate(revision, [...changedObjects.values()]);
      revision = nextRevision;
      changedObjects.clear();
      chunks.push(bytes);
      return bytes;
    },
  };
}
