/** Resolves a party's key to "you", a name that the reader may see, or an unnamed person. */
import { decodeBase64Url } from "@attestry/core";
import type { RegisterRecord, RegisterValue } from "@attestry/core/client";
import { hashOfValue, isNameField, nameFieldOf, type Party, type Step } from "@attestry/core/register";

export interface People {
  nameOf(party: Party): string | undefined;
  /** The value behind a salted hash of a step or record. */
  valueOf(digest: string | undefined): string | undefined;
  isYou(party: Party): boolean;
}

export interface Sources {
  readonly record?: RegisterRecord | undefined;
  /** Other records that a step merges with `record`. */
  readonly joined?: readonly RegisterRecord[] | undefined;
  /** From the displayed application. */
  readonly step?: Pick<Step, "change"> | undefined;
  /** From the link. A value whose hash is not in the step has no effect. */
  readonly values?: readonly RegisterValue[] | undefined;
  readonly own?: readonly Party[] | undefined;
}

export function createPeople({ record, joined = [], step, values = [], own = [] }: Sources): People {
  const known = new Map<string, string>();
  for (const { salt, field, value } of values) {
    try {
      known.set(hashOfValue(decodeBase64Url(salt), field, value), value);
    } catch {
      // A value from a truncated link cannot be decoded, and is ignored.
    }
  }
  const records = [...(record === undefined ? [] : [record]), ...joined];
  for (const { digest, value } of records.flatMap(({ fields }) => fields))
    if (value !== undefined) known.set(digest, value);
  const names = new Map<Party, string>();
  for (const { party, name } of records.flatMap(({ holders, entries }) => [...holders, ...entries]))
    if (party !== undefined && name !== undefined) names.set(party, name);
  for (const change of step?.change ?? []) {
    for (const field of change.verb === "open" ? (change.fields ?? []) : []) {
      const value = known.get(field.digest);
      if (value !== undefined && isNameField(field.name)) names.set(field.name, value);
    }
    const name = change.verb === "set" || change.verb === "add" ? known.get(change.digest ?? "") : undefined;
    if (name === undefined) continue;
    if (change.verb === "set" && change.field?.startsWith("name of ")) names.set(change.field, name);
    if (change.verb === "add" && change.party !== undefined) names.set(change.party, name);
  }
  return {
    nameOf: (party) => names.get(nameFieldOf(party)) ?? names.get(party) ?? known.get(party),
    valueOf: (digest) => (digest === undefined ? undefined : known.get(digest)),
    isYou: (party) => own.includes(party),
  };
}
