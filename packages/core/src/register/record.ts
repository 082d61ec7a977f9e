/**
 * What a register says of one record: a title, a birth, a court order. A record is its steps replayed (docs/format/register.md).
 * Everything in it is text and numbers, so it can be kept as JSON. Names, addresses and prices are never in it.
 */
import { fieldDigest } from "./field.ts";
import type { LedgerRecordState } from "./ledger/address.ts";
import type { Share } from "./share.ts";

/** SHA-256: 64 lower-case hexadecimal digits. */
export type Hash = string;

/**
 * A person or body, as 64 lower-case hexadecimal digits: the thumbprint of their key (RFC 9679), or, for those who came from an older
 * register and have no key yet, what `partyByName` makes of their name. Only the former can approve.
 */
export type Party = string;

/** No key's thumbprint begins so, but for one in four thousand million. */
const byName = "00000000";

/** Whether a party is known by name alone, and so can approve nothing until somebody has identified them. */
export function isByName(party: Party): boolean {
  return party.startsWith(byName);
}

/**
 * A party of an older register: eight zeros, and the first 28 bytes of the name's salted hash (`fieldDigest` of "party").
 * @param salt 16 random bytes, one for each person: the same name and salt are the same party @throws MALFORMED_STEP
 */
export function partyByName(salt: Uint8Array, name: string): Party {
  return byName + fieldDigest(salt, "party", name).slice(0, 56);
}

/** A party in one of its capacities: by itself, or as a member of a joint holding. */
export interface Holding {
  readonly party: Party;
  /** The joint holding's number within the record: when a member dies, the others have the share. */
  readonly joint?: number | undefined;
}

/** A holder of the right that the record is about: for land, an owner. */
export interface Holder extends Holding {
  /** In a joint holding, what would be the member's own on leaving it. All shares of a record add up to one. */
  readonly share: Share;
}

/** A charge, an easement, a restriction, a notice: what else is on a record, as the rule file names its kinds. */
export interface Entry {
  /** Given once in a register: the number of the application that made it, and its place in that application ("17.0"). */
  readonly id: string;
  readonly kind: string;
  /** Whose it is. */
  readonly party?: Party | undefined;
  /** For charges: 1 is paid first. No two charges of a record have the same. */
  readonly rank?: number | undefined;
  /** For charges whose sums are public: in the smallest unit of the currency. */
  readonly amount?: number | undefined;
  /** ISO 4217. Undefined where the amount came without one. */
  readonly currency?: string | undefined;
  /** When it ends by itself: seconds of Unix time. */
  readonly until?: number | undefined;
  /** What it says, as a salted hash. */
  readonly digest?: Hash | undefined;
}

/** A piece of land, by the number that the survey gave it. */
export interface Parcel {
  readonly number: string;
  /** Square metres. */
  readonly area?: number | undefined;
}

/** A value that only its salted hash stands for (`fieldDigest`). */
export interface Field {
  readonly name: string;
  readonly digest: Hash;
}

/** Another record that has to do with this one; by a salted hash where the law closes the link. */
export interface Link {
  readonly kind: string;
  readonly record?: string | undefined;
  readonly digest?: Hash | undefined;
}

/** A court's order that a version of the record rests on, and who gained or lost by it. */
export interface Reliance {
  readonly order: string;
  /** The change that it asked for (`changeHash`): it is carried out once. */
  readonly change: Hash;
  readonly version: number;
  readonly parties: readonly Party[];
}

/** When an application came in. Priority follows the number. */
export interface Arrival {
  /** Counts up within the register, with no two the same. */
  readonly number: number;
  /** Whole seconds of Unix time. */
  readonly time: number;
}

export interface RecordState {
  readonly register: string;
  readonly number: string;
  /** 1 for the first, one more with each step. */
  readonly version: number;
  /** The version since which nothing has changed that an extract shows: extracts of it and of later ones hold. */
  readonly since: number;
  /**
   * The version since which nothing has changed but what stops steps or lets them pass: applications made for it and for later ones are
   * still good.
   */
  readonly base: number;
  readonly state: string;
  readonly holders: readonly Holder[];
  /** Charges in the order of their rank, then the rest as they came. */
  readonly entries: readonly Entry[];
  readonly parcels: readonly Parcel[];
  readonly fields: readonly Field[];
  readonly links: readonly Link[];
  readonly reliances: readonly Reliance[];
  /** The step that made this version. */
  readonly changed: Arrival;
  /** How far it has come on its ledger; undefined before its first step there. */
  readonly ledger?: LedgerRecordState | undefined;
}

/** The record's charges, first rank first. */
export function charges({ entries }: RecordState): Entry[] {
  return entries.filter(({ rank }) => rank !== undefined).sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0));
}

/** Everybody who has a share in the record or an entry on it. */
export function partiesOf({ holders, entries }: Pick<RecordState, "holders" | "entries">): Set<Party> {
  return new Set([...holders, ...entries].flatMap(({ party }) => party ?? []));
}
