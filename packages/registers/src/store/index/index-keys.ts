/**
 * The keys of the search index, and the ranges that each query reads. A key begins with the register and the part
 * of a record that it comes from, so a search never reads the words of a part that its user may not see.
 */
import type { KeyRange } from "./segment-list.ts";

/** Words that differ only after this many characters are one word in the index. */
export const maxWordLength = 48;

/**
 * - `number`: a record's or parcel's, as from `compact`; `key`: a party with a key; `name`: one of `nameKeysOf` a party
 * - `field NAME`: a word of a field; `private NAME`: of a place that is not that of land
 * - `role`, `kind`, `day`, `state`: what the filters ask for
 * - `entry`: the kind of an entry that the record has now
 * - `past`: the steps whose records were indexed again with a later one
 */
export type IndexSection =
  | `field ${string}`
  | `private ${string}`
  | ("number" | "key" | "name" | "role" | "kind" | "day" | "state" | "entry" | "past");

export const indexKeyOf = (register: string, section: IndexSection, word = ""): string =>
  `${register}\0${section}\0${word.slice(0, maxWordLength)}`;

export const exactRange = (key: string): KeyRange => [key, key];
export const prefixRange = (key: string): KeyRange => [key, `${key}\uffff`];

/** Of a step that has this document. @param hash SHA-256, in hexadecimal */
export const documentKey = (register: string, hash: string): string => `${register}\0paper\0${hash.slice(0, 24)}`;

/** Of a step that links to this record. @param target `REGISTER/NUMBER` */
export const linkKey = (target: string): string => `\0link\0${target}`;

/** Of a step whose keys were made with this name or value, so that an erasure finds them. */
export const valueKey = (hash: string): string => `\0value\0${hash.slice(0, 12)}`;

/** Of an entry whose row was missing, or was not what the log has. */
export const lostRowKey = (kind: "step" | "erasure"): string => `\0lost\0${kind}`;

/** A day begins at a full quarter of an hour in every time zone, so the index does not depend on the agency's. */
const quarterHourSeconds = 900;

const periodKey = (register: string, time: number): string =>
  `${register}\0time\0${String(Math.max(0, Math.floor(time / quarterHourSeconds))).padStart(10, "0")}\0`;

/** A step as the day book and the counts know it. */
export interface TimedStep {
  /** When it was registered, in seconds of Unix time. */
  readonly time: number;
  readonly name: string;
  /** The value that it gave the field `kind`. */
  readonly kind: string | undefined;
}

export const timeKey = (register: string, { time, name, kind }: TimedStep): string =>
  periodKey(register, time) + JSON.stringify([name, kind?.slice(0, 128)]);

/** @returns the time rounded down to a quarter of an hour */
export function parseTimeKey(key: string): TimedStep {
  const [, , period, rest = ""] = key.split("\0");
  const [name, kind] = JSON.parse(rest) as [string, string | null];
  return { time: Number(period) * quarterHourSeconds, name, kind: kind ?? undefined };
}

/** The steps that were registered between these times. */
export const timeRange = (register: string, from: number, to: number): KeyRange => [
  periodKey(register, from),
  `${periodKey(register, to)}\uffff`,
];
