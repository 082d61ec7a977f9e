/**
 * The facts that the log holds about registers, besides those of items (docs/format/map.md). Each item of
 * `tables/items.ts` has one fact. An application that no concerned party has signed has a seal instead.
 */
import { equalBytes } from "@attestry/core";
import { type Hash, isByName, type RecordState } from "@attestry/core/register";
import { describeStoredItem, type Fact, type StoredItem } from "@attestry/notary/internal/map";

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

/** Something of the registers that can differ from the log: an item, or what is checked along with one. */
export type RegisterItemRef = Omit<StoredItem, "part">;

/** Its name among all stored data. An empty id stands for the whole register. */
export function toStoredItem({ kind, register, id }: RegisterItemRef): StoredItem {
  return { part: "registers", kind, register, id: id === "" ? undefined : id };
}

/** Describes it for messages, such as `record 4711 of the register "land"`. */
export const describeItem = (item: RegisterItemRef): string => describeStoredItem(toStoredItem(item));

const emptyValue = new Uint8Array(32);

/** A register's counters, which are stored as a fact. */
export interface RegisterTally {
  readonly recordCount: number;
  /** The highest application number that the log knows. */
  readonly lastApplicationNumber: number;
}

export function tallyFactName(register: string): string {
  return `tally ${register}`;
}

export function encodeTally({ recordCount, lastApplicationNumber }: RegisterTally): Uint8Array {
  const view = new DataView(new ArrayBuffer(32));
  view.setBigUint64(0, BigInt(recordCount));
  view.setBigUint64(8, BigInt(lastApplicationNumber));
  return new Uint8Array(view.buffer);
}

export function parseTally({ value = emptyValue }: Pick<Fact, "value">): RegisterTally {
  const view = new DataView(value.buffer, value.byteOffset);
  return { recordCount: Number(view.getBigUint64(0)), lastApplicationNumber: Number(view.getBigUint64(8)) };
}

/**
 * The name of the fact that holds the hash of a register's rule file. Each new rule file states the fact's next
 * version, and each version can be stated only once. So a delayed entry for an older file cannot replace a newer one.
 */
export function rulesFactName(register: string): string {
  return `rules ${register}`;
}

/**
 * What the log says about the name or value behind a hash:
 * - `usual`: the default. The value must be stored if `hashesWithValues` returns the hash for some record.
 * - `stored`: the value must be stored, even if `hashesWithValues` does not return the hash.
 * - `withheld`: nobody supplied the value.
 * - `erased`: the value was erased, and must not be shown.
 */
export type ValueStatus = "usual" | "stored" | "withheld" | "erased";

const valueStatuses: readonly ValueStatus[] = ["usual", "stored", "withheld", "erased"];

export function valueFactName(hash: Hash): string {
  return `value ${hash}`;
}

/**
 * Encodes a status as the value of a fact.
 * @param tag only for the name of a party with a key: the random tag that is stored with the name. Such a party's hash
 *   does not depend on its name, so the tag identifies which name is current.
 */
export function encodeValueStatus(status: ValueStatus, tag: Uint8Array = new Uint8Array()): Uint8Array {
  const value = emptyValue.with(0, valueStatuses.indexOf(status));
  value.set(tag, 16);
  return value;
}

/**
 * Whether a stored value's tag is the one in the logged status. It is not if a party's earlier name was put back. A
 * status without a tag accepts any value.
 */
export function matchesTag({ value = emptyValue }: Pick<Fact, "value">, tag: Uint8Array = new Uint8Array()): boolean {
  const loggedTag = value.subarray(16);
  return loggedTag.every((byte) => byte === 0) || equalBytes(loggedTag, tag);
}

export function parseValueStatus({ value = emptyValue }: Pick<Fact, "value">): ValueStatus {
  return valueStatuses[value[0] as number] ?? "erased";
}

/** The hashes in a record that stand for a name or value. A party with a key need not have a name. */
export function hashesWithValues({ holders, entries, fields, links }: RecordState): Hash[] {
  const parties = [...holders, ...entries].flatMap(({ party }) =>
    party !== undefined && isByName(party) ? party : [],
  );
  return [...parties, ...[...entries, ...fields, ...links].flatMap(({ digest }) => digest ?? [])];
}

/** The parties with a key in a record. If such a party's name is stored, its `ValueStatus` is `stored`. */
export function partiesWithKeys({ holders, entries }: RecordState): Hash[] {
  return [...holders, ...entries].flatMap(({ party }) => (party === undefined || isByName(party) ? [] : party));
}
