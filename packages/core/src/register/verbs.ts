/** What each verb of a change names. A new verb needs a row here, and the type checker asks for it. */
import type { Hash, Party } from "./record.ts";
import type { Change, Verb } from "./step.ts";

export type ChangeOf<V extends Verb> = Extract<Change, { verb: V }>;

/** A salted hash that stands for a value. */
export interface NamedValue {
  readonly digest: Hash;
  /** A field of a record, the text of an entry, or the target of a link. */
  readonly of: "field" | "entry" | "link";
  /** The field's name, or the kind of entry or link. */
  readonly name: string;
}

interface VerbRow<V extends Verb> {
  parties(change: ChangeOf<V>): readonly Party[];
  values(change: ChangeOf<V>): readonly NamedValue[];
}

const none = (): readonly never[] => [];

const verbs: { readonly [V in Verb]: VerbRow<V> } = {
  open: {
    parties: ({ holders }) => holders.map(({ party }) => party),
    values: ({ fields = [] }) => fields.map(({ name, digest }) => ({ digest, of: "field", name })),
  },
  close: { parties: none, values: none },
  move: { parties: ({ from, to }) => [from.party, to.party], values: none },
  add: {
    parties: ({ party }) => (party === undefined ? [] : [party]),
    values: ({ digest, kind }) => (digest === undefined ? [] : [{ digest, of: "entry", name: kind }]),
  },
  end: { parties: none, values: none },
  set: {
    parties: none,
    values: ({ digest, field = "" }) => (digest === undefined ? [] : [{ digest, of: "field", name: field }]),
  },
  link: {
    parties: none,
    values: ({ digest, kind }) => (digest === undefined ? [] : [{ digest, of: "link", name: kind }]),
  },
};

function rowOf<V extends Verb>({ verb }: { readonly verb: V }): VerbRow<V> {
  return verbs[verb];
}

/** The parties that the changes name. */
export function partiesIn(changes: readonly Change[]): Party[] {
  return changes.flatMap((change) => rowOf(change).parties(change));
}

/** The salted hashes of values that the changes name. */
export function valuesIn(changes: readonly Change[]): NamedValue[] {
  return changes.flatMap((change) => rowOf(change).values(change));
}

/** Every hash in the changes that may stand for a stored name or value, each once. */
export function hashesIn(changes: readonly Change[]): Set<Hash> {
  return new Set(changes.flatMap((one) => [...partiesIn([one]), ...valuesIn([one]).map(({ digest }) => digest)]));
}
