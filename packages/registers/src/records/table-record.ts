/** A record in tabular form: the format of imports from older registers, and of exports. */

import { tidyText } from "@attestry/core";
import type { OldEntry, OldHolder, OldRecord } from "@attestry/core/client";
import { correctionReasonField, referenceLinkKind, removedValue } from "@attestry/core/internal/register";
import { parseDay, startOfDay } from "@attestry/core/internal/time-zone";
import {
  charges,
  isByName,
  isNameField,
  type Parcel,
  type RecordState,
  type RegisterParty,
} from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { RecordNames } from "./describe-record.ts";

/** @param record the record's current state */
export function toTableRecord(record: RecordState, names: RecordNames): OldRecord {
  const personFields = (party: RegisterParty): Pick<OldHolder, "name" | "key"> => {
    const name = names.nameOf(party);
    return {
      ...(name === undefined ? {} : { name }),
      ...(name === undefined || !isByName(party) ? { key: party } : {}),
    };
  };
  const rankedCharges = charges(record);
  const entries = [...rankedCharges, ...record.entries.filter((entry) => !rankedCharges.includes(entry))];
  const fields = record.fields.flatMap(({ name, digest }) => {
    const value = isNameField(name) || name === correctionReasonField ? undefined : names.readValue(digest);
    return value === undefined || value === removedValue ? [] : [[name, value] as const];
  });
  const referencedRecords = record.links.flatMap((link) => (link.kind === referenceLinkKind && link.record) || []);
  return {
    number: record.number,
    state: record.state,
    holders: record.holders.map(({ party, share, joint }) => ({
      ...personFields(party),
      share,
      ...(joint === undefined ? {} : { joint }),
    })),
    ...(record.parcels.length > 0 && { parcels: record.parcels }),
    ...(entries.length > 0 && {
      entries: entries.map(({ kind, party, amount, currency, until, digest }): OldEntry => {
        const text = names.readValue(digest);
        return {
          kind,
          ...(party === undefined ? {} : personFields(party)),
          ...(amount === undefined ? {} : { amount }),
          ...(currency === undefined ? {} : { currency }),
          ...(until === undefined ? {} : { until: toIsoTime(until) }),
          ...(text === undefined ? {} : { text }),
        };
      }),
    }),
    ...(fields.length > 0 && { fields: Object.fromEntries(fields) }),
    ...(referencedRecords.length > 0 && { refers: referencedRecords }),
  };
}

/**
 * Whether the register's record matches the table's. What the table leaves out is not compared: a state, a field, an
 * area, a key, or the list of entries.
 */
export function isSameRecord(imported: OldRecord, stored: OldRecord, timeZone = "UTC"): boolean {
  const haveSameItems = (a: readonly string[], b: readonly string[]): boolean =>
    a.toSorted().join("\n") === b.toSorted().join("\n");
  const formatHolder = ({ share, joint, ...person }: OldHolder): string =>
    `${share.join("/")} ${joint ?? ""} ${formatPerson(person)}`;
  const formatEntry = ({ kind, amount, currency, until, text, ...person }: OldEntry, zone: string): string =>
    JSON.stringify([
      kind,
      amount,
      currency,
      until && parseEndTime(until, zone),
      text && tidyText(text),
      formatPerson(person),
    ]);
  const entriesOf = ({ entries = [] }: OldRecord, zone: string): string[] =>
    entries.map((entry) => formatEntry(entry, zone));
  const parcelNumbersOf = ({ parcels = [] }: OldRecord): string[] => parcels.map(({ number }) => number);
  const hasArea = ({ number, area, statedArea }: Parcel): boolean => {
    const own = stored.parcels?.find((parcel) => parcel.number === number);
    // Whole square meters match every figure that rounds to them.
    const isSameFigure = !statedArea || !own?.statedArea || statedArea === own.statedArea;
    return area === undefined || (own?.area === area && isSameFigure);
  };
  const keysOf = ({ holders, entries = [] }: OldRecord): Set<string> =>
    new Set([...holders, ...entries].flatMap(({ key }) => key ?? []));
  return (
    (imported.state === undefined || imported.state === stored.state) &&
    (imported.parcels ?? []).every(hasArea) &&
    keysOf(imported).isSubsetOf(keysOf(stored)) &&
    haveSameItems(imported.holders.map(formatHolder), stored.holders.map(formatHolder)) &&
    (imported.refers === undefined || haveSameItems(imported.refers, stored.refers ?? [])) &&
    haveSameItems(parcelNumbersOf(imported), parcelNumbersOf(stored)) &&
    // A stored entry's day may have been read in UTC, as a notary without a time zone does.
    (imported.entries === undefined ||
      [timeZone, "UTC"].some((zone) => haveSameItems(entriesOf(imported, zone), entriesOf(stored, zone)))) &&
    Object.entries(imported.fields ?? {}).every(
      ([name, text]) => (stored.fields?.[name] ?? removedValue) === tidyText(text),
    )
  );
}

function formatPerson({ name, key = "" }: Pick<OldHolder, "name" | "key">): string {
  return name === undefined ? key : tidyText(name);
}

/**
 * When an entry ends, in seconds of Unix time. NaN unless the text is ISO 8601, since `Date` would read 01.03.2030 as
 * January 3. A day alone means its start in the agency's time zone.
 */
export function parseEndTime(text: string, timeZone = "UTC"): number {
  const [, day = ""] = /^(\d{4}-\d\d-\d\d)(?:T[\d:.]+(?:Z|[+-]\d\d:\d\d))?$/.exec(text) ?? [];
  if (parseDay(day) === undefined) return Number.NaN;
  return text === day ? startOfDay(day, timeZone) : Math.floor(Date.parse(text) / 1000);
}
