/** Compares an export's item with a register's record, and drafts the change that makes the record like it. */
import type { FeedDifference, OldEntry, OldRecord } from "@attestry/core/client";
import type { ChangeDraft } from "@attestry/core/internal/draft";
import {
  compareFractions,
  expungementKind,
  feedStepNameOf,
  parseWrongReferences,
  referenceLinkKind,
  removedValue,
  sealKind,
  sumShares,
} from "@attestry/core/internal/register";
import { allows, type Change, partyField, type RecordState, type Rules } from "@attestry/core/register";
import { tidyCell } from "@attestry/intake/feed";
import {
  listMoves,
  parseProtectedNames,
  type RecordNames,
  toProtectedName,
} from "@attestry/registers/internal/records";
import type { FeedItem } from "../model/feed-target.ts";

/** The kinds of entry that seal a record. They name nobody, so a row's text only says that the record has one. */
export const sealingKinds: readonly string[] = [sealKind, expungementKind];
const sealedText = "yes";

export const withoutSealNames = (entries: readonly OldEntry[] = []): OldEntry[] =>
  entries.map((entry) => (sealingKinds.includes(entry.kind) ? { kind: entry.kind } : entry));

export interface RecordDelta {
  /** The values that are new or changed, and the entries and references that are new. */
  readonly additions: Required<Pick<OldRecord, "fields" | "entries" | "refers">>;
  readonly endedEntryIds: readonly string[];
  readonly endedReferences: readonly string[];
  readonly differences: readonly FeedDifference[];
}

export interface StoredRecord {
  readonly record: RecordState;
  readonly names: RecordNames;
  /** By field. An erased one is undefined. */
  readonly values: Readonly<Record<string, string | undefined>>;
}

export function readStoredRecord(record: RecordState, names: RecordNames): StoredRecord {
  return {
    record,
    names,
    values: Object.fromEntries(record.fields.map(({ name, digest }) => [name, names.readValue(digest)])),
  };
}

/** Leaves out what the feed does not fill in, such as an imported title's mortgages. It is neither compared nor changed. */
export function withMappedParts(stored: StoredRecord, { steps }: Rules, { mappedParts }: FeedItem): StoredRecord {
  const rule = steps[feedStepNameOf("entry")];
  const record = {
    ...stored.record,
    entries: stored.record.entries.filter(({ kind }) => rule === undefined || allows(rule, "add", kind)),
    ...(mappedParts?.holders === false && { holders: [] }),
    ...(mappedParts?.parcels === false && { parcels: [] }),
    ...(mappedParts?.refers === false && { links: [] }),
  };
  return { ...stored, record };
}

function compareLists(
  part: FeedDifference["part"],
  before: readonly string[],
  after: readonly string[],
  name?: string,
): FeedDifference[] {
  const lost = before.filter((text) => !after.includes(text));
  const gained = after.filter((text) => !before.includes(text));
  return Array.from({ length: Math.max(lost.length, gained.length) }, (_, index) => ({
    part,
    ...(name && { name }),
    ...(lost[index] && { before: lost[index] }),
    ...(gained[index] && { after: gained[index] }),
  }));
}

/** An import keeps a cell's line breaks and repeated spaces, which a feed folds. Such a text is still the same. */
function withStoredSpacing({ record, names, values }: StoredRecord, row: OldRecord): OldRecord {
  const toStored = (text: string, stored: readonly (string | undefined)[]): string =>
    stored.includes(text) ? text : (stored.find((other) => other !== undefined && tidyCell(other) === text) ?? text);
  const namesOf = (rights: readonly { readonly party?: string | undefined }[]) =>
    rights.map(({ party }) => party && names.nameOf(party));
  const [holders, parcels] = [namesOf(record.holders), record.parcels.map(({ number }) => number)];
  const entryNamesOf = (kind: string) => namesOf(record.entries.filter((entry) => entry.kind === kind));
  const fields = Object.entries(row.fields ?? {}).map(([name, value]) => [name, toStored(value, [values[name]])]);
  return {
    ...row,
    fields: Object.fromEntries(fields),
    holders: row.holders.map((holder) => (holder.name ? { ...holder, name: toStored(holder.name, holders) } : holder)),
    entries: (row.entries ?? []).map((entry) =>
      entry.name ? { ...entry, name: toStored(entry.name, entryNamesOf(entry.kind)) } : entry,
    ),
    parcels: (row.parcels ?? []).map((parcel) => ({ ...parcel, number: toStored(parcel.number, parcels) })),
  };
}

/**
 * What is protected in the record is not compared.
 * @param mappedFields the fields that the feed fills in; others stay as they are
 */
export function compareRecord(stored: StoredRecord, exported: OldRecord, mappedFields: readonly string[]): RecordDelta {
  const { record, names, values } = stored;
  const row = withStoredSpacing(stored, exported);
  const protectedTexts = parseProtectedNames(values["protected"]);
  const isOpen = (text = ""): boolean => !protectedTexts.includes(toProtectedName(text));
  const differences: FeedDifference[] = [];
  const fields: Record<string, string> = {};
  for (const name of new Set([...mappedFields, ...Object.keys(row.fields ?? {})])) {
    const before = values[name] === removedValue ? undefined : values[name];
    const after = row.fields?.[name];
    if (before === after || (before === undefined && !isOpen(after))) continue;
    fields[name] = after ?? removedValue;
    differences.push({ part: "field", name, ...(before && { before }), ...(after && { after }) });
  }
  const oldEntries = record.entries.flatMap(({ id, kind, party }) => {
    if (sealingKinds.includes(kind)) return { id, kind, name: sealedText };
    return party === undefined ? [] : { id, kind, name: names.nameOf(party) };
  });
  const rowEntries = withoutSealNames(row.entries).map((entry) => ({ name: sealedText, ...entry }));
  const newEntries = rowEntries.filter(
    ({ kind, name }) => isOpen(name) || oldEntries.some((old) => old.kind === kind && old.name === name),
  );
  const isAmong =
    (entries: readonly { kind: string; name?: string | undefined }[]) => (entry: (typeof entries)[number]) =>
      entries.some(({ kind, name }) => kind === entry.kind && name === entry.name);
  for (const kind of new Set([...oldEntries, ...newEntries].map((entry) => entry.kind))) {
    const namesOf = (entries: readonly { kind: string; name?: string | undefined }[]): string[] =>
      entries.flatMap((entry) => (entry.kind === kind && entry.name) || []);
    differences.push(...compareLists("entry", namesOf(oldEntries), namesOf(newEntries), kind));
  }
  const wrongReferences = parseWrongReferences(values["counter-wrong"]);
  const oldReferences = record.links.flatMap(({ kind, record: number = "" }) =>
    kind === referenceLinkKind && !wrongReferences.includes(number) ? number : [],
  );
  const { refers = [], parcels = [] } = row;
  differences.push(
    ...compareLists("reference", oldReferences, refers),
    ...compareLists(
      "parcel",
      record.parcels.map(({ number }) => number),
      parcels.map(({ number }) => number),
    ),
    ...compareLists(
      "holder",
      record.holders.map(({ party, share }) => `${names.nameOf(party)}, ${share.join("/")}`),
      row.holders.map(({ name, share }) => `${name}, ${share.join("/")}`),
    ),
  );
  return {
    additions: {
      fields,
      entries: withoutSealNames(newEntries.filter((entry) => !isAmong(oldEntries)(entry))),
      refers: refers.filter((number) => !oldReferences.includes(number)),
    },
    endedEntryIds: oldEntries.flatMap((entry) => (isAmong(newEntries)(entry) ? [] : entry.id)),
    endedReferences: oldReferences.filter((number) => !refers.includes(number)),
    differences,
  };
}

/** The moves that give each of the row's holders their share. Undefined if the shares do not add up. */
export function draftMoves(stored: StoredRecord, row: OldRecord, draft: ChangeDraft): Change[] | undefined {
  const current = stored.record.holders.map(({ party, share }) => ({ party, share }));
  const shares = new Map(withStoredSpacing(stored, row).holders.map(({ name = "", share }) => [name, share]));
  const wanted = Array.from(shares, ([name, share]) => {
    const holder = current.find(({ party }) => (stored.names.nameOf(party) ?? "") === name);
    return { party: holder?.party ?? draft.hashValue(partyField, name), share };
  });

  const total = sumShares(current.map(({ share }) => share));
  return compareFractions(total, sumShares([...shares.values()])) === 0 ? listMoves(current, wanted) : undefined;
}
