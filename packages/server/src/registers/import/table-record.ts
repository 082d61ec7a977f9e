/** A record in tabular form: the format of imports from older registers, and of exports. */
import { tidyText } from "@attestry/core";
import type { OldEntry, OldHolder, OldRecord } from "@attestry/core/client";
import { refersKind } from "@attestry/core/internal/register";
import { charges, isByName, isNameField, type Parcel, type Party, type RecordState } from "@attestry/core/register";
import { isoTime } from "../../system/iso-time.ts";
import type { Names } from "../records/describe.ts";

/** @param record the record's current state */
export function oldRecordOf(record: RecordState, names: Names): OldRecord {
  const person = (party: Party): Pick<OldHolder, "name" | "key"> => {
    const name = names.nameOf(party);
    return {
      ...(name === undefined ? {} : { name }),
      ...(name === undefined || !isByName(party) ? { key: party } : {}),
    };
  };
  const ranked = charges(record);
  const entries = [...ranked, ...record.entries.filter((entry) => !ranked.includes(entry))];
  const fields = record.fields.flatMap(({ name, digest }) => {
    const value = isNameField(name) ? undefined : names.openValue(digest);
    return value === undefined ? [] : [[name, value] as const];
  });
  const refers = record.links.flatMap((link) => (link.kind === refersKind && link.record) || []);
  return {
    number: record.number,
    state: record.state,
    holders: record.holders.map(({ party, share, joint }) => ({
      ...person(party),
      share,
      ...(joint === undefined ? {} : { joint }),
    })),
    ...(record.parcels.length > 0 && { parcels: record.parcels }),
    ...(entries.length > 0 && {
      entries: entries.map(({ kind, party, amount, currency, until, digest }): OldEntry => {
        const text = names.openValue(digest);
        return {
          kind,
          ...(party === undefined ? {} : person(party)),
          ...(amount === undefined ? {} : { amount }),
          ...(currency === undefined ? {} : { currency }),
          ...(until === undefined ? {} : { until: isoTime(until) }),
          ...(text === undefined ? {} : { text }),
        };
      }),
    }),
    ...(fields.length > 0 && { fields: Object.fromEntries(fields) }),
    ...(refers.length > 0 && { refers }),
  };
}

/**
 * Whether the register's record matches the table's. What the table leaves out is not compared: a state, a field, an
 * area, a key, or the list of entries.
 */
export function isSameRecord(given: OldRecord, known: OldRecord): boolean {
  const isAlike = (a: readonly string[], b: readonly string[]): boolean =>
    a.toSorted().join("\n") === b.toSorted().join("\n");
  const holder = ({ share, joint, ...who }: OldHolder): string => `${share.join("/")} ${joint ?? ""} ${personOf(who)}`;
  const entry = ({ kind, amount, currency, until, text, ...who }: OldEntry): string =>
    JSON.stringify([kind, amount, currency, until && parseEnd(until), text && tidyText(text), personOf(who)]);
  const numbers = ({ parcels = [] }: OldRecord): string[] => parcels.map(({ number }) => number);
  const hasArea = ({ number, area }: Parcel): boolean =>
    area === undefined || known.parcels?.find((one) => one.number === number)?.area === area;
  const keys = ({ holders, entries = [] }: OldRecord): Set<string> =>
    new Set([...holders, ...entries].flatMap(({ key }) => key ?? []));
  return (
    (given.state === undefined || given.state === known.state) &&
    (given.parcels ?? []).every(hasArea) &&
    keys(given).isSubsetOf(keys(known)) &&
    isAlike(given.holders.map(holder), known.holders.map(holder)) &&
    (given.refers === undefined || isAlike(given.refers, known.refers ?? [])) &&
    isAlike(numbers(given), numbers(known)) &&
    (given.entries === undefined || isAlike(given.entries.map(entry), (known.entries ?? []).map(entry))) &&
    Object.entries(given.fields ?? {}).every(([name, text]) => known.fields?.[name] === tidyText(text))
  );
}

function personOf({ name, key = "" }: Pick<OldHolder, "name" | "key">): string {
  return name === undefined ? key : tidyText(name);
}

/**
 * When an entry ends, in seconds of Unix time. NaN unless the text is ISO 8601, since `Date` would read 01.03.2030 as
 * January 3.
 */
export function parseEnd(text: string): number {
  const [, day = ""] = /^(\d{4}-\d\d-\d\d)(?:T[\d:.]+(?:Z|[+-]\d\d:\d\d))?$/.exec(text) ?? [];
  return new Date(day).toJSON()?.startsWith(day) ? Math.floor(Date.parse(text) / 1000) : Number.NaN;
}
