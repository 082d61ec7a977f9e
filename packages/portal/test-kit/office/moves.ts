/** The people of an office, and what they want done in a walk. */

export const officials = ["officer", "senior", "deputy", "surveyor", "clerk", "hospital", "judge", "server"] as const;
export const citizens = ["owner", "buyer", "bank", "lender", "heir", "mother"] as const;
export type Who = (typeof officials)[number] | (typeof citizens)[number];

export const holderOf = (office: string): Who => (office === "clerk" || office === "officer" ? office : "deputy");

export interface Move {
  readonly step: string;
  /** The first person applies; all approve, in this order. */
  readonly by: readonly [Who, ...Who[]];
  /** The record's number, without the walk's prefix. */
  readonly on: string;
  /** Who gives a share or is replaced: a person, or the name in the imported record. */
  readonly from?: string;
  /** Who receives the share or the new record. */
  readonly to?: Who;
  /** The kind of a new entry, and its holder. */
  readonly add?: readonly [kind: string, whose?: Who];
  /** The name of the new entry's holder, who has no key. */
  readonly forName?: string;
  /** The kind of the entry that ends; the first, if there are several. */
  readonly end?: string;
  readonly set?: Readonly<Record<string, string>>;
  /** The two mortgages swap ranks. */
  readonly swapsRanks?: true;
  /** The new records of a split or merge, with the area of each. */
  readonly into?: Readonly<Record<string, number>>;
  /** The record that is merged with this one. */
  readonly with?: string;
  /** The record that replaces this one. */
  readonly successor?: string;
  /** A citizen opens a record of their own. The form asks neither for its number nor for their entry. */
  readonly isOwn?: boolean;
}

export interface Walk {
  readonly register: string;
  /** The older register as CSV. The walk's prefix replaces "#". */
  readonly table: string;
  readonly moves: readonly Move[];
  /** The moves that follow a step with a notice period. */
  readonly later: readonly Move[];
}
