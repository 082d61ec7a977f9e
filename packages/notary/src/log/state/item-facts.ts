/**
 * The fact of an item (docs/format/map.md). It holds the hash of the item's value, so a row that was edited, deleted or
 * rolled back no longer matches.
 */
import { encodeHex, equalBytes, sha256 } from "@attestry/core";
import type { Fact } from "../map/notary-state.ts";

export interface ItemId<K extends string = string> {
  readonly kind: K;
  readonly register: string;
  readonly id: string;
}

export function factNameOf({ kind, register, id }: ItemId): string {
  return `${kind} ${register}/${id}`;
}

/** The value of an item that does not exist, or of an empty list. */
const emptyDigest = new Uint8Array(32);

export function digestOf(value: unknown): Uint8Array {
  const isEmpty = value === undefined || (Array.isArray(value) && value.length === 0);
  return isEmpty ? emptyDigest : sha256(Buffer.from(toCanonicalJson(value)));
}

export function isEmptyFact({ value = emptyDigest }: Pick<Fact, "value">): boolean {
  return equalBytes(value, emptyDigest);
}

export function matchesFact({ value = emptyDigest }: Pick<Fact, "value">, stored: unknown): boolean {
  return equalBytes(value, digestOf(stored));
}

/** Canonical JSON: members are sorted, undefined ones are omitted, and bytes are written as `x` followed by hex. */
function toCanonicalJson(value: unknown): string {
  if (typeof value === "string") return quoteString(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? "null";
  if (value instanceof Uint8Array) return `x${encodeHex(value)}`;
  let text = "";
  if (Array.isArray(value)) {
    for (const item of value) text += text === "" ? toCanonicalJson(item) : `,${toCanonicalJson(item)}`;
    return `[${text}]`;
  }
  for (const { name, quotedKey } of membersOf(Object.keys(value))) {
    const member = (value as Record<string, unknown>)[name];
    if (member !== undefined) text += (text === "" ? quotedKey : `,${quotedKey}`) + toCanonicalJson(member);
  }
  return `{${text}}`;
}

interface JsonMember {
  readonly name: string;
  /** The quoted name and its colon. */
  readonly quotedKey: string;
}

/** A cache of sorted, quoted member names. Items have few shapes, and sorting and quoting cost more than hashing. */
const shapes: { readonly names: readonly string[]; readonly members: readonly JsonMember[] }[] = [];
const maxShapes = 64;

function membersOf(names: readonly string[]): readonly JsonMember[] {
  for (const shape of shapes)
    if (shape.names.length === names.length && shape.names.every((name, index) => name === names[index]))
      return shape.members;
  const members = names.toSorted().map((name) => ({ name, quotedKey: `${JSON.stringify(name)}:` }));
  if (shapes.push({ names, members }) > maxShapes) shapes.shift();
  return members;
}

/** The text as a database stores it, as a JSON string. Text that needs no escapes skips the slower `JSON.stringify`. */
function quoteString(text: string): string {
  return /[^ !#-[\]-~]/.test(text) ? JSON.stringify(text.toWellFormed()) : `"${text}"`;
}
