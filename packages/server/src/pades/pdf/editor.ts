/** Adds revisions to a PDF. It can only append: the original's bytes are never written again. */
import { openReader } from "./reader.ts";
import { damaged } from "./refusal.ts";
import { type Dictionary, isReference, type Reference, type Value } from "./syntax.ts";
import { encodeUpdate, type Revision, type Written } from "./update.ts";

/** A dictionary that may be changed, and the indirect object that it is, or is a part of. */
export interface Node {
  readonly entries: Dictionary;
  readonly owner: Reference;
}

/** Every method that reads throws USAGE_FILE when the file is damaged. */
export interface PdfEditor {
  /** The original, and each revision that was added. */
  readonly parts: readonly Buffer[];
  readonly catalog: Node;
  /** Follows a reference. Undefined for null. */
  resolve(value: Value | undefined): Value | undefined;
  /** The dictionary that a reference points to. */
  open(reference: Value | undefined): Node;
  /** The dictionary under that key, which is added if it is missing. */
  child(parent: Node, key: string): Node;
  set(node: Node, key: string, value: Value): void;
  /** Adds to the array under that key, which may be missing. */
  append(node: Node, key: string, items: readonly Value[]): void;
  add(value: Value): Reference;
  addStream(data: Uint8Array, entries?: Dictionary): Reference;
  /** Appends the changes as one revision, and returns its bytes, which are the last of `parts`. */
  save(): Buffer;
}

/** The most indirect objects that a PDF may have (ISO 32000-1 annex C). */
const mostObjects = 8_388_607;

/** @throws USAGE_FILE when the file is damaged or encrypted */
export function openEditor(pdf: Uint8Array): PdfEditor {
  const original = Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length);
  const { read, ...last } = openReader(original);
  if (last.size > mostObjects) throw damaged("it claims more objects than a PDF may have");
  let revision: Revision = { ...last, length: pdf.length };
  const parts: Buffer[] = [original];
  const known = new Map<number, Value>();
  const changed = new Map<number, Written>();

  function load(reference: Reference): Value {
    const value = known.get(reference.number) ?? read(reference);
    known.set(reference.number, value);
    return value;
  }

  function resolve(given: Value | undefined): Value | undefined {
    const value = isReference(given) ? load(given) : given;
    return value === "null" ? undefined : value;
  }

  function open(owner: Value | undefined): Node {
    const entries = resolve(owner);
    if (isReference(owner) && entries instanceof Map) return { entries, owner };
    throw damaged("its catalog, form or a page is missing");
  }

  function touch(reference: Reference): void {
    changed.set(reference.number, { reference, value: load(reference) });
  }

  function set({ entries, owner }: Node, key: string, value: Value): void {
    entries.set(key, value);
    touch(owner);
  }

  function add(value: Value, data?: Uint8Array): Reference {
    const reference = { number: revision.size, generation: 0 };
    revision = { ...revision, size: revision.size + 1 };
    known.set(reference.number, value);
    changed.set(reference.number, { reference, value, ...(data && { data }) });
    return reference;
  }

  return {
    parts,
    catalog: open(last.trailer.get("/Root")),
    resolve,
    open,
    set,
    add: (value) => add(value),
    addStream: (data, entries = new Map()) => add(new Map([...entries, ["/Length", String(data.length)]]), data),
    child(parent, key) {
      if (resolve(parent.entries.get(key)) === undefined) set(parent, key, add(new Map()));
      const value = parent.entries.get(key);
      return value instanceof Map ? { entries: value, owner: parent.owner } : open(value);
    },
    append(node, key, items) {
      const value = node.entries.get(key);
      const array = resolve(value);
      if (array === undefined) return set(node, key, [...items]);
      if (!Array.isArray(array)) throw damaged(`${key} is not an array`);
      array.push(...items);
      touch(isReference(value) ? value : node.owner);
    },
    save() {
      const { bytes, after } = encodeUpdate(revision, [...changed.values()]);
      revision = after;
      changed.clear();
      parts.push(bytes);
      return bytes;
    },
  };
}
