/**
 * The properties of each verb of a change. A new verb needs a row here, its encoding in `register-step.ts`, its effect
 * in `apply-change.ts`, and its texts in the command line and the portal; the type checker reports any that is missing.
 * A ledger needs nothing, since it compares the records before and after.
 */
import type { Hash, Parcel, RegisterParty } from "./record-state.ts";
import type { EntryRule } from "./register-rules.ts";
import type { Change, ChangeOf, ChangeVerb } from "./register-step.ts";

/** A salted hash that stands for a value. */
export interface NamedValue {
  readonly digest: Hash;
  /** A field of a record, the text of an entry, or the target of a link. */
  readonly of: "field" | "entry" | "link";
  /** The field's name, or the kind of entry or link. */
  readonly name: string;
}

interface VerbDefinition<V extends ChangeVerb> {
  /** The records that it opens or closes, besides the step's own. */
  otherRecordsOf(change: ChangeOf<V>): readonly string[];
  /** The land that it claims. */
  parcelsOf(change: ChangeOf<V>): readonly Parcel[];
  partiesOf(change: ChangeOf<V>): readonly RegisterParty[];
  namedValuesOf(change: ChangeOf<V>): readonly NamedValue[];
  /** What a rule file may name after the verb, as in "add mortgage" or "set place". */
  readonly targetKind: "entry" | "field" | undefined;
  /**
   * Whether a step that may use this verb can take a right away from somebody.
   * @param entry the rule of the kind of entry that the rule file names after the verb, if it names one
   */
  canRemoveRight(object: string, entry: EntryRule | undefined): boolean;
  /** Whether other steps' approvals stay valid after this verb, if the step adds or ends only blocking entries. */
  readonly keepsApprovals: boolean;
}

const none = (): readonly never[] => [];
const namedRecord = ({ record }: { readonly record?: string | undefined }): string[] =>
  record === undefined ? [] : [record];
const always = (): boolean => true;
const never = (): boolean => false;

const verbDefinitions: { readonly [V in ChangeVerb]: VerbDefinition<V> } = {
  open: {
    otherRecordsOf: namedRecord,
    parcelsOf: ({ parcels = [] }) => parcels,
    partiesOf: ({ holders }) => holders.map(({ party }) => party),
    namedValuesOf: ({ fields = [] }) => fields.map(({ name, digest }) => ({ digest, of: "field", name })),
    targetKind: undefined,
    canRemoveRight: never,
    keepsApprovals: false,
  },
  close: {
    otherRecordsOf: namedRecord,
    parcelsOf: none,
    partiesOf: none,
    namedValuesOf: none,
    targetKind: undefined,
    canRemoveRight: always,
    keepsApprovals: false,
  },
  move: {
    otherRecordsOf: none,
    parcelsOf: none,
    partiesOf: ({ from, to }) => [from.party, to.party],
    namedValuesOf: none,
    targetKind: undefined,
    canRemoveRight: always,
    keepsApprovals: false,
  },
  link: {
    otherRecordsOf: none,
    parcelsOf: none,
    partiesOf: none,
    namedValuesOf: ({ digest, kind }) => (digest === undefined ? [] : [{ digest, of: "link", name: kind }]),
    targetKind: undefined,
    canRemoveRight: never,
    keepsApprovals: true,
  },
  add: {
    otherRecordsOf: none,
    parcelsOf: none,
    partiesOf: ({ party }) => (party === undefined ? [] : [party]),
    namedValuesOf: ({ digest, kind }) => (digest === undefined ? [] : [{ digest, of: "entry", name: kind }]),
    targetKind: "entry",
    canRemoveRight: (_, entry) => entry === undefined || entry.burdens || entry.stops === "all",
    keepsApprovals: true,
  },
  end: {
    otherRecordsOf: none,
    parcelsOf: none,
    partiesOf: none,
    namedValuesOf: none,
    targetKind: "entry",
    canRemoveRight: always,
    keepsApprovals: true,
  },
  set: {
    otherRecordsOf: none,
    parcelsOf: ({ parcels = [] }) => parcels,
    partiesOf: none,
    namedValuesOf: ({ digest, field = "" }) => (digest === undefined ? [] : [{ digest, of: "field", name: field }]),
    targetKind: "field",
    canRemoveRight: (field) => field === "ranks",
    keepsApprovals: false,
  },
};

export const verbNames: readonly string[] = Object.keys(verbDefinitions);

/** The properties of a verb that are needed to check a rule file; undefined if the word is not a verb. */
export function findVerb(
  word: string,
): Pick<VerbDefinition<ChangeVerb>, "targetKind" | "canRemoveRight" | "keepsApprovals"> | undefined {
  return Object.hasOwn(verbDefinitions, word) ? verbDefinitions[word as ChangeVerb] : undefined;
}

function definitionOf<V extends ChangeVerb>({ verb }: { readonly verb: V }): VerbDefinition<V> {
  return verbDefinitions[verb];
}

/** The other records that the changes open or close. */
export function recordsIn(changes: readonly Change[]): string[] {
  return changes.flatMap((change) => definitionOf(change).otherRecordsOf(change));
}

/** The land that the changes give to titles. */
export function parcelsIn(changes: readonly Change[]): Parcel[] {
  return changes.flatMap((change) => definitionOf(change).parcelsOf(change));
}

/** The parties that the changes name. */
export function partiesIn(changes: readonly Change[]): RegisterParty[] {
  return changes.flatMap((change) => definitionOf(change).partiesOf(change));
}

/** The salted hashes of values that the changes name. */
export function valuesIn(changes: readonly Change[]): NamedValue[] {
  return changes.flatMap((change) => definitionOf(change).namedValuesOf(change));
}

/** Every hash in the changes that may stand for a stored name or value, each once. */
export function hashesIn(changes: readonly Change[]): Set<Hash> {
  return new Set(
    changes.flatMap((change) => [...partiesIn([change]), ...valuesIn([change]).map(({ digest }) => digest)]),
  );
}
