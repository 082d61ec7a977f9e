/** What a row says of a recording: the fields of a feed for cases (docs/format/feed.md, "Cases"). */
import { AttestryError } from "@attestry/core";
import type { FeedRefusal } from "@attestry/core/client";
import { type DayFormat, type FeedMapping, parseRecordedTime } from "@attestry/intake/feed";
import { normalizeCaseNumber } from "@attestry/notary/internal/access";
import type { RecordClasses } from "@attestry/vault/internal/vault";
import type { FeedItem } from "../model/feed-target.ts";

export const recordingFields = ["case", "title", "officer", "recorded", "category"] as const;
export type RecordingField = (typeof recordingFields)[number];

/** `recorded` is in ISO 8601, in UTC. */
export type RecordingValues = Readonly<Partial<Record<RecordingField, string>>>;

export interface TimeFormat {
  readonly dayFormat: DayFormat;
  /** For a time that names no zone. */
  readonly timeZone: string | undefined;
}

/** The same limit as in the vault's own forms. */
const maxValueLength = 200;

/** @throws MALFORMED_REQUEST unless the mapping has only what an exhibit can hold */
export function checkCaseMapping({ tables, isFileOptional }: FeedMapping): void {
  function refuse(place: string, problem: string): never {
    const message = `The mapping cannot be used for cases: ${place}: ${problem}.`;
    throw new AttestryError("MALFORMED_REQUEST", message, { data: { place } });
  }
  if (!tables.some(({ files = [] }) => files.length > 0))
    refuse("tables[0].files", "it must name each row's recording");
  if (isFileOptional) refuse("isFileOptional", "an exhibit needs its file");
  for (const [index, table] of tables.entries()) {
    for (const field of Object.keys(table.fields ?? {}))
      if (!recordingFields.some((known) => known === field))
        refuse(`tables[${index}].fields.${field}`, `the fields are ${recordingFields.join(", ")}`);
    for (const member of ["state", "entries", "holders", "parcels", "refers"] as const)
      if (Object.keys(table[member] ?? {}).length > 0) refuse(`tables[${index}].${member}`, "only a register has that");
  }
}

/** A value that cannot be used is returned as it is written, with the refusal of its row. */
export function parseRecordingValues(
  { record }: FeedItem,
  { dayFormat, timeZone }: TimeFormat,
): { readonly values: RecordingValues; readonly refusal?: FeedRefusal } {
  const values: RecordingValues = record.fields ?? {};
  const refuse = (field: RecordingField, detail: string) => ({
    values,
    refusal: { code: "value", field, detail } as const,
  });
  for (const field of recordingFields) {
    const text = values[field] ?? "";
    if (text.length > maxValueLength) return refuse(field, `It has more than ${maxValueLength} characters.`);
    if (/[\p{C}\u2028\u2029]/u.test(text)) return refuse(field, "It has an invisible character.");
  }
  if (values.case !== undefined && normalizeCaseNumber(values.case) === "")
    return refuse("case", "A case number has a letter or a digit.");
  if (values.recorded === undefined) return { values };
  const recorded = parseRecordedTime(values.recorded, dayFormat, timeZone);
  if (recorded === undefined) return refuse("recorded", "It is no time, such as 12/30/2026 3:05 PM.");
  return { values: { ...values, recorded } };
}

/** Another spelling of a case's number is the same case. */
export function listChangedFields(before: RecordingValues, after: RecordingValues): RecordingField[] {
  const comparable = (values: RecordingValues, field: RecordingField): string =>
    field === "case" ? normalizeCaseNumber(values.case ?? "") : (values[field] ?? "");
  return recordingFields.filter((field) => comparable(before, field) !== comparable(after, field));
}

const toComparableName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, " ")
    .trim();

/** The record class that is named like the category, whatever its capitals and punctuation. */
export function findRecordClass(classes: RecordClasses, { category }: RecordingValues): string | undefined {
  return category && classes.keys().find((name) => toComparableName(name) === toComparableName(category));
}
