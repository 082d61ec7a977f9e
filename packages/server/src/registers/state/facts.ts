/**
 * Names and encodes facts: the name-value pairs that the log holds about registers (docs/format/map.md). The fact for
 * a stored item holds the item's hash, so a row that was edited, deleted or rolled back no longer matches.
 */
import { encodeHex, encodeUtf8, equalBytes, sha256 } from "@attestry/core";
import { type Hash, isByName, type RecordState } from "@attestry/core/register";
import type { Fact } from "../../log/map/own-state.ts";
import { describeStored, type StoredItem } from "../../log/map/stored-item.ts";
import type { ItemKind, ItemValues } from "../store.ts";

/** The content type of entries that only state facts. They all have one subject, so they do not say what changed. */
export const stateContentType = "application/vnd.attestry.register-state";
export const stateSubject = "register:*";

/** An additional subject that every rule file's entry has, so that looking it up proves which registers exist. */
export const registersSubject = "register names";

/**
 * An additional subject of the log entry that ends the upgrade of old subscriptions. Once the log has this entry, a
 * subscription to alerts is valid only if its rows are sealed or it has a fact in the log.
 */
export const sealedSubscriptionsSubject = "subscriptions sealed";

export interface ItemId<K extends ItemKind = ItemKind> {
  readonly kind: K;
  readonly register: string;
  readonly id: string;
}

export function nameOf({ kind, register, id }: ItemId): string {
  return `${kind} ${register}/${id}`;
}

/** Something of the registers that can differ from the log: an item, or what is checked along with one. */
export type RegisterData = Omit<StoredItem, "part">;

/** Its name among all stored data. An empty id stands for the whole register. */
export function storedItem({ kind, register, id }: RegisterData): StoredItem {
  return { part: "registers", kind, register, id: id === "" ? undefined : id };
}

/** Describes it for messages, such as `record 4711 of the register "land"`. */
export const describeItem = (item: RegisterData): string => describeStored(storedItem(item));

/** The value of an item that does not exist, or of an empty list. */
const nothing = new Uint8Array(32);

/** The value of an item that could not be derived from the log. No row matches it. */
export const unknown: Uint8Array = new Uint8Array(32).fill(255);

export function digestOf(value: ItemValues[ItemKind] | undefined): Uint8Array {
  const isEmpty = value === undefined || (Array.isArray(value) && value.length === 0);
  return isEmpty ? nothing : sha256(encodeUtf8(canonical(value)));
}

export function isNothing({ value = nothing }: Pick<Fact, "value">): boolean {
  return equalBytes(value, nothing);
}

export function fits({ value = nothing }: Pick<Fact, "value">, stored: ItemValues[ItemKind] | undefined): boolean {
  return equalBytes(value, digestOf(stored));
}

/** Canonical JSON: members are sorted, undefined ones are omitted, and bytes are written as `x` followed by hex. */
function canonical(value: unknown): string {
  if (typeof value === "string") return quoted(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? "null";
  if (value instanceof Uint8Array) return `x${encodeHex(value)}`;
  let text = "";
  if (Array.isArray(value)) {
    for (const item of value) text += text === "" ? canonical(item) : `,${canonical(item)}`;
    return `[${text}]`;
  }
  for (const { name, label } of membersOf(Object.keys(value))) {
    const member = (value as Record<string, unknown>)[name];
    if (member !== undefined) text += (text === "" ? label : `,${label}`) + canonical(member);
  }
  return `{${text}}`;
}

interface Member {
  readonly name: string;
  /** The quoted name and its colon. */
  readonly label: string;
}

/** A cache of sorted, quoted member names. Items have few shapes, and sorting and quoting cost more than hashing. */
const shapes: { readonly names: readonly string[]; readonly members: readonly Member[] }[] = [];
const mostShapes = 64;

function membersOf(names: readonly string[]): readonly Member[] {
  for (const shape of shapes)
    if (shape.names.length === names.length && shape.names.every((name, at) => name === names[at]))
      return shape.members;
  const members = names.toSorted().map((name) => ({ name, label: `${JSON.stringify(name)}:` }));
  if (shapes.push({ names, members }) > mostShapes) shapes.shift();
  return members;
}

/** The text as a database stores it, as a JSON string. Text that needs no escapes skips the slower `JSON.stringify`. */
function quoted(text: string): string {
  return /[^ !#-[\]-~]/.test(text) ? JSON.stringify(text.toWellFormed()) : `"${text}"`;
}

/** A register's counters, which are stored as a fact. */
export interface Tally {
  readonly records: number;
  /** The highest application number that the log knows. */
  readonly lastNumber: number;
}

export function tallyName(register: string): string {
  return `tally ${register}`;
}

export function encodeTally({ records, lastNumber }: Tally): Uint8Array {
  const view = new DataView(new ArrayBuffer(32));
  view.setBigUint64(0, BigInt(records));
  view.setBigUint64(8, BigInt(lastNumber));
  return new Uint8Array(view.buffer);
}

export function parseTally({ value = nothing }: Pick<Fact, "value">): Tally {
  const view = new DataView(value.buffer, value.byteOffset);
  return { records: Number(view.getBigUint64(0)), lastNumber: Number(view.getBigUint64(8)) };
}

/**
 * The name of the fact that holds the hash of a register's rule file. Each new rule file states the fact's next
 * version, and each version can be stated only once. So a delayed entry for an older file cannot replace a newer one.
 */
export function rulesName(register: string): string {
  return `rules ${register}`;
}

/**
 * What the log says about the name or value behind a hash:
 * - `usual`: the default. The value must be stored if `hashesWithValues` returns the hash for some record.
 * - `stored`: the value must be stored, even if `hashesWithValues` does not return the hash.
 * - `withheld`: nobody supplied the value.
 * - `erased`: the value was erased, and must not be shown.
 */
export type ValueMark = "usual" | "stored" | "withheld" | "erased";

const marks: readonly ValueMark[] = ["usual", "stored", "withheld", "erased"];

export function valueName(hash: Hash): string {
  return `value ${hash}`;
}

/**
 * Encodes a mark as the value of a fact.
 * @param tag only for the name of a party with a key: the random tag that is stored with the name. Such a party's hash
 *   does not depend on its name, so the tag identifies which name is current.
 */
export function encodeValueMark(mark: ValueMark, tag: Uint8Array = new Uint8Array()): Uint8Array {
  const value = nothing.with(0, marks.indexOf(mark));
  value.set(tag, 16);
  return value;
}

/**
 * Whether a stored value's tag is the one in the logged mark. It is not if a party's earlier name was put back. A mark
 * without a tag accepts any value.
 */
export function fitsTag({ value = nothing }: Pick<Fact, "value">, tag: Uint8Array = new Uint8Array()): boolean {
  const logged = value.subarray(16);
  return logged.every((byte) => byte === 0) || equalBytes(logged, tag);
}

export function parseValueMark({ value = nothing }: Pick<Fact, "value">): ValueMark {
  return marks[value[0] as number] ?? "erased";
}

/** The hashes in a record that stand for a name or value. A party with a key need not have a name. */
export function hashesWithValues({ holders, entries, fields, links }: RecordState): Hash[] {
  const parties = [...holders, ...entries].flatMap(({ party }) =>
    party !== undefined && isByName(party) ? party : [],
  );
  return [...parties, ...[...entries, ...fields, ...links].flatMap(({ digest }) => digest ?? [])];
}

/** The parties with a key in a record. If such a party's name is stored, its `ValueMark` is `stored`. */
export function partiesWithKeys({ holders, entries }: RecordState): Hash[] {
  return [...holders, ...entries].flatMap(({ party }) => (party === undefined || isByName(party) ? [] : party));
}
