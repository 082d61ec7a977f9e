/**
 * The state of one record: a title, a birth, a court order. A record is its steps replayed (docs/format/register.md).
 * Everything in it is text and numbers, so it can be kept as JSON. Names, addresses and prices are never in it.
 */
import { fieldDigest } from "./field-digest.ts";
import type { LedgerRecordState } from "./ledger-address.ts";
import type { Share } from "./share.ts";
import { describeArea, type ParcelArea } from "./stated-area.ts";

/** SHA-256: 64 lower-case hexadecimal digits. */
export type Hash = string;

/**
 * A person or body, as 64 lower-case hexadecimal digits: the thumbprint of their key (RFC 9679), or `partyByName` of
 * their name if they were imported from an older register and have no key yet. Only the former can approve.
 */
export type RegisterParty = string;

/** The prefix of parties that are known only by name. Only one key thumbprint in four billion has it by chance. */
const byNamePrefix = "00000000";

/** Whether a party is known only by name. Such a party cannot approve until it has been identified. */
export function isByName(party: RegisterParty): boolean {
  return party.startsWith(byNamePrefix);
}

/**
 * A party of an older register: eight zeros, and the first 28 bytes of the name's salted hash (`fieldDigest` of
 * "party").
 * @param salt 16 random bytes, one for each person: the same name and salt are the same party
 * @throws MALFORMED_STEP
 */
export function partyByName(salt: Uint8Array, name: string): RegisterParty {
  return byNamePrefix + fieldDigest(salt, "party", name).slice(0, 56);
}

/** A party in one of its capacities: by itself, or as a member of a joint holding. */
export interface Holding {
  readonly party: RegisterParty;
  /** The joint holding's number within the record: when a member dies, the share passes to the others. */
  readonly joint?: number | undefined;
}

/** A holder of the right that the record is about: for land, an owner. */
export interface Holder extends Holding {
  /** In a joint holding, the share that the member would get on leaving it. All shares of a record add up to one. */
  readonly share: Share;
}

/** A charge, easement, restriction, notice or other entry on a record. The rule file defines the kinds. */
export interface RecordEntry {
  /**
   * Unique in a register: the number of the application that created it, and its index in that application ("17.0").
   */
  readonly id: string;
  readonly kind: string;
  /** The entry's holder. */
  readonly party?: RegisterParty | undefined;
  /** Orders a record's charges: the lowest rank is paid first. Ranks are unique, but can have gaps. */
  readonly rank?: number | undefined;
  /** For charges whose sums are public: in the smallest unit of the currency. */
  readonly amount?: number | undefined;
  /** ISO 4217 code, such as "EUR". Undefined if the amount has no currency. */
  readonly currency?: string | undefined;
  /** When the entry expires, in seconds of Unix time. */
  readonly until?: number | undefined;
  /** A salted hash of its text. */
  readonly digest?: Hash | undefined;
}

/** A piece of land, by the number that the survey gave it. */
export interface Parcel extends ParcelArea {
  readonly number: string;
}

/** A value stored only as its salted hash (`fieldDigest`). */
export interface Field {
  readonly name: string;
  readonly digest: Hash;
}

/** A related record; given as a salted hash if the law seals the link. */
export interface RecordLink {
  readonly kind: string;
  readonly record?: string | undefined;
  readonly digest?: Hash | undefined;
}

/** A court order that a version of the record relies on, and who gained or lost by it. */
export interface Reliance {
  readonly order: string;
  /** The ordered change (`changeHash`), which is executed only once. */
  readonly change: Hash;
  readonly version: number;
  readonly parties: readonly RegisterParty[];
}

/** When an application came in. Priority follows the number. */
export interface Arrival {
  /** Increasing and unique within the register. */
  readonly number: number;
  /** Whole seconds of Unix time. */
  readonly time: number;
}

export interface RecordState {
  readonly register: string;
  readonly number: string;
  /** Starts at 1, and increases by one with each step. */
  readonly version: number;
  /** The last version that changed what an extract shows. Extracts of this and later versions are current. */
  readonly since: number;
  /**
   * The last version that changed anything other than entries that block or unblock steps. Applications made for this
   * and later versions are still valid.
   */
  readonly base: number;
  readonly state: string;
  readonly holders: readonly Holder[];
  /** Not sorted by rank: new entries are appended. `charges` gives the charges in rank order. */
  readonly entries: readonly RecordEntry[];
  readonly parcels: readonly Parcel[];
  readonly fields: readonly Field[];
  readonly links: readonly RecordLink[];
  readonly reliances: readonly Reliance[];
  /** The step that made this version. */
  readonly changed: Arrival;
  /** The record's state on the ledger; undefined before its first step there. */
  readonly ledger?: LedgerRecordState | undefined;
}

/** The record's charges, first rank first. */
export function charges({ entries }: RecordState): RecordEntry[] {
  return entries.filter(({ rank }) => rank !== undefined).sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0));
}

/** The place in which a charge is paid, counted from 1 without the gaps that ended charges leave in the ranks. */
export function priorityOf(
  { rank }: Pick<RecordEntry, "rank">,
  entries: readonly Pick<RecordEntry, "rank">[],
): number | undefined {
  if (rank === undefined) return undefined;
  return entries.filter((other) => other.rank !== undefined && other.rank < rank).length + 1;
}

/** Everybody who has a share in the record or an entry on it. */
export function partiesOf({ holders, entries }: Pick<RecordState, "holders" | "entries">): Set<RegisterParty> {
  return new Set([...holders, ...entries].flatMap(({ party }) => party ?? []));
}

type Land = Pick<RecordState, "parcels">;

/** Whether both have the same parcels with the same figures and units, in any order. */
export function haveSameParcels(first: Land, second: Land): boolean {
  return keyOfLand(first, describeArea) === keyOfLand(second, describeArea);
}

/** As `haveSameParcels`, but compares only whole square meters: 465 m² and 5000 sq ft are the same land. */
export function haveSameLand(first: Land, second: Land): boolean {
  return keyOfLand(first, ({ area }) => area) === keyOfLand(second, ({ area }) => area);
}

function keyOfLand({ parcels }: Land, areaOf: (parcel: Parcel) => unknown): string {
  return JSON.stringify(parcels.map((parcel) => `${areaOf(parcel)}: ${parcel.number}`).sort());
}
