/** Resolves a party's key to "you", a name that the reader may see, or an unnamed person. */
import { decodeBase64Url } from "@attestry/core";
import type { RegisterRecord, RegisterValue } from "@attestry/core/client";
import {
  type Holding,
  hashOfValue,
  isNameField,
  nameFieldOf,
  type RegisterParty,
  type Rules,
  type Step,
} from "@attestry/core/register";

export interface People {
  nameOf(party: RegisterParty): string | undefined;
  /** The value behind a salted hash of a step or record. */
  valueOf(digest: string | undefined): string | undefined;
  /** The values that came with their salts, by the hashes computed here. Any other value is the notary's word. */
  readonly checkedValues: ReadonlyMap<string, RegisterValue>;
  isYou(party: RegisterParty): boolean;
  /**
   * The party's role in the record or step, such as owner or lender. It is shown if the reader may not see the name.
   */
  roleOf(party: RegisterParty): PartyRole | undefined;
}

export interface PartyRole {
  readonly kind: "owner" | "lender" | "entitled" | "newOwner" | "newLender" | "newKey" | "formerOwner" | "applicant";
  /** Numbers the parties from 1 if several have the same role; undefined otherwise. */
  readonly number: number | undefined;
}

export interface PeopleSources {
  readonly record?: RegisterRecord | undefined;
  /** Other records that a step merges with `record`. */
  readonly mergedRecords?: readonly RegisterRecord[] | undefined;
  /** The step of the application that the page shows. */
  readonly step?: Pick<Step, "name" | "change" | "applicant"> | undefined;
  readonly rules?: Rules | undefined;
  /** The names from the records, as the notary discloses them to an application's parties. */
  readonly names?: readonly { readonly party: RegisterParty; readonly name: string }[] | undefined;
  /** The values that came in the page's link. A value whose hash is not in the step has no effect. */
  readonly values?: readonly RegisterValue[] | undefined;
  readonly ownParties?: readonly RegisterParty[] | undefined;
}

export function createPeople(sources: PeopleSources): People {
  const { record, mergedRecords = [], step, values = [], ownParties = [] } = sources;
  const checkedValues = new Map<string, RegisterValue>();
  for (const { salt, field, value } of values) {
    try {
      checkedValues.set(hashOfValue(decodeBase64Url(salt), field, value), { salt, field, value });
    } catch {
      // harmless: probe; a value from a truncated link cannot be decoded, and is ignored.
    }
  }
  const valuesByDigest = new Map([...checkedValues].map(([digest, { value }]) => [digest, value]));
  const records = [...(record === undefined ? [] : [record]), ...mergedRecords];
  for (const { digest, value } of records.flatMap(({ fields }) => fields))
    if (value !== undefined && !checkedValues.has(digest)) valuesByDigest.set(digest, value);
  const names = new Map<RegisterParty, string>(sources.names?.map(({ party, name }) => [party, name]));
  for (const { party, name } of records.flatMap(({ holders, entries }) => [...holders, ...entries]))
    if (party !== undefined && name !== undefined) names.set(party, name);
  for (const change of step?.change ?? []) {
    for (const field of change.verb === "open" ? (change.fields ?? []) : []) {
      const value = valuesByDigest.get(field.digest);
      if (value !== undefined && isNameField(field.name)) names.set(field.name, value);
    }
    const name = change.verb === "set" || change.verb === "add" ? valuesByDigest.get(change.digest ?? "") : undefined;
    if (name === undefined) continue;
    if (change.verb === "set" && change.field?.startsWith("name of ")) names.set(change.field, name);
    const isText = values.some(({ field, value }) => field === "text" && value === name);
    if (change.verb === "add" && change.party !== undefined && !isText) names.set(change.party, name);
  }
  return {
    nameOf: (party) =>
      names.get(nameFieldOf(party)) ??
      checkedValues.get(party)?.value ??
      names.get(party) ??
      sources.rules?.names[party],
    valueOf: (digest) => (digest === undefined ? undefined : valuesByDigest.get(digest)),
    checkedValues,
    isYou: (party) => ownParties.includes(party),
    roleOf: (party) => findRole(party, records, sources),
  };
}

function findRole(
  party: RegisterParty,
  records: readonly RegisterRecord[],
  { step, rules }: PeopleSources,
): PartyRole | undefined {
  const { change = [], name = "", applicant } = step ?? {};
  const entries = records.flatMap((record) => record.entries);
  const addedEntries = change.filter((item) => item.verb === "add");
  const takers = change.flatMap((item): readonly Holding[] => {
    if (item.verb === "move") return [item.to];
    return item.verb === "open" ? item.holders : [];
  });
  const roles: readonly (readonly [PartyRole["kind"], readonly { readonly party?: RegisterParty | undefined }[]])[] = [
    ["owner", records.flatMap(({ holders }) => holders)],
    ["lender", entries.filter(({ rank }) => rank !== undefined)],
    [rules?.steps[name]?.replaces ? "newKey" : "newOwner", takers],
    ["newLender", addedEntries.filter(({ kind }) => rules?.entries[kind]?.ranked)],
    ["entitled", [...entries, ...addedEntries]],
    // Once the step is registered, those who gave their whole share are no longer in the record.
    ["formerOwner", change.flatMap((item) => (item.verb === "move" ? item.from : []))],
    ["applicant", [{ party: applicant }]],
  ];
  const seenParties = new Set<RegisterParty>();
  for (const [kind, members] of roles) {
    const parties = [...new Set(members.flatMap((item) => item.party ?? [])).difference(seenParties)];
    if (parties.includes(party)) return { kind, number: parties.length > 1 ? parties.indexOf(party) + 1 : undefined };
    for (const item of parties) seenParties.add(item);
  }
  return undefined;
}
