/** Plans an import: turns an office's files into the records to send. It changes nothing at the notary. */

import type { RegisterClient } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { isExpiredOn, ordinaryStepsOf, type Profile, parseProfile } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { parseRules, type Rules } from "@attestry/core/register";
import { convertOutlines } from "../outline/outline-column.ts";
import { findOutlineFaults } from "../outline/outline-faults.ts";
import { type Polygon, readShape } from "../outline/polygons.ts";
import { isDeceased } from "../table/cells/holder-names.ts";
import { isSameName } from "../table/read-table.ts";
import { readTableFile, type TableFileOptions } from "../table/read-table-file.ts";
import { badSettingError, type Reason } from "../words/reason.ts";
import { findAddressWarnings, findHiddenAddressWarnings } from "./address-columns.ts";
import { findNamePartNotes } from "./empty-cells.ts";
import { findChildNameWarnings } from "./field-columns.ts";
import { withKeptColumns } from "./field-name.ts";
import { createRecordGatherer, type GatheredRecord, type GatherResult } from "./gather-records.ts";
import { type JoinedParcels, joinParcels } from "./join-parcels.ts";
import { defaultMapping, headerOf, inForceMeaning, type Mapping, mappedColumnsOf, sourceColumnsOf } from "./mapping.ts";
import { findOpenChoices, findOtherColumns, hasOpenChoices } from "./open-choices.ts";
import type { DecimalMark } from "./parse-number.ts";
import { createNumberReader } from "./row-reader.ts";
import { type StandingTerms, standingTermsOf } from "./standing.ts";

export interface ImportFileOptions extends Omit<TableFileOptions, "wanted"> {
  readonly mapping?: Mapping | undefined;
  /** A second file, whose rows are joined to the first one's by the columns `on`. */
  readonly parcels?: Uint8Array | undefined;
  readonly on?: string | undefined;
}

/** @throws USAGE, USAGE_FILE */
export async function readFiles(
  bytes: Uint8Array,
  { mapping, parcels, on, ...options }: ImportFileOptions,
): Promise<JoinedParcels> {
  const keys = (parcels && on?.split("=")) ?? [];
  const expectedColumns = keys.length > 0 ? keys.slice(0, 1) : mappedColumnsOf(mapping ?? defaultMapping);
  const table = await readTableFile(bytes, { ...options, wanted: expectedColumns, positions: mapping?.positions });
  if (parcels === undefined) return { table, unowned: [] };
  return joinParcels(
    table,
    await readTableFile(parcels, { ...options, headerRows: undefined, wanted: keys.slice(-1) }),
    on,
  );
}

/**
 * Something that a person should review, but that does not prevent a record's import. For `unowned`, `row` refers to
 * the file of parcels.
 */
export interface ImportWarning {
  readonly code:
    | "crossed"
    | "deceased"
    | "doubtful-name"
    | "duplicate"
    | "expired"
    | "overlap"
    | "no-outline"
    | "no-value"
    | "unowned";
  readonly row: number;
  readonly number: string;
  /** The record that it overlaps or repeats, the field that has no value, the last day, or the holder who has died. */
  readonly other?: string;
}

export interface ImportPlan extends GatherResult {
  readonly warnings: readonly ImportWarning[];
  /** Remarks about the files as a whole. */
  readonly notes: readonly Reason[];
  /** The columns that the mapping ignores. */
  readonly leftOut: readonly string[];
}

export interface PlanOptions {
  readonly hasHolders: boolean;
  /** The fields that every record should have. */
  readonly expected?: readonly string[] | undefined;
  readonly decimal?: DecimalMark | undefined;
  readonly crs?: string | undefined;
  readonly standing: StandingTerms;
}

type RegisterOptions = Pick<PlanOptions, "hasHolders" | "expected" | "standing"> & {
  /** The fields that the rules name. */
  readonly fields: readonly string[];
};

export async function fetchPlanOptions(
  client: RegisterClient,
  register: string,
): Promise<RegisterOptions & { readonly rules: Rules }> {
  const rules = parseRules((await client.rules(register)).text);
  const profile = await client.profile(register).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  return { rules, ...planOptionsOf(rules, profile && parseProfile(profile.text)) };
}

/**
 * Derives an import's options from a register's rules. Earlier rule files require no field, but a date of birth that
 * their steps can set is expected under them too.
 */
export function planOptionsOf(rules: Rules, profile?: Profile): RegisterOptions {
  const { held, fields } = rules;
  const required = Object.entries(fields).flatMap(([name, rule]) => (rule.required.length > 0 ? name : []));
  const settableFields = ordinaryStepsOf(rules).flatMap(([, { change }]) =>
    change.flatMap((instruction) => /^set (?!ranks$)(.+)/.exec(instruction)?.[1] ?? []),
  );
  const fieldNames = [...new Set([...Object.keys(fields), ...settableFields])];
  const expected = required.length > 0 ? required : fieldNames.filter((name) => name === "date-of-birth");
  return {
    hasHolders: held.length > 0,
    expected,
    fields: fieldNames,
    standing: standingTermsOf(rules, fieldNames, profile),
  };
}

/** A plan that is made in small steps, so that its first records can be sent while the others are still being read. */
export interface IncrementalPlan {
  /** An upper bound on the number of records in the plan. */
  readonly total: number;
  /** Each step yields the records that it has completed, which are often none. The last one returns the whole plan. */
  readonly steps: Generator<readonly GatheredRecord[], ImportPlan>;
}

/** @throws USAGE; the steps refuse only rows, never the whole table */
export async function planImport(
  files: JoinedParcels,
  chosenMapping: Mapping,
  options: PlanOptions,
): Promise<IncrementalPlan> {
  const { hasHolders, standing } = options;
  if (hasOpenChoices(findOpenChoices(files.table, chosenMapping, hasHolders, standing)))
    throw badSettingError(["open-choices"]);

  const mapping = withKeptColumns(chosenMapping, standing.fields);
  const outlineField = ["outline", "geometry"].find((name) => mapping.fields?.[name] !== undefined);
  const header = outlineField === undefined || mapping.isOwn ? "" : headerOf(mapping.fields?.[outlineField]);
  const columnIndex = header === "" ? -1 : files.table.columns.findIndex((name) => isSameName(name, header));
  const recordNumberOf = createNumberReader(files.table, mapping);
  const table =
    columnIndex < 0
      ? files.table
      : await convertOutlines(files.table, { columnIndex, crs: options.crs, recordNumberOf });
  const gathering = createRecordGatherer(table, mapping, options);
  const usedColumns = mappedColumnsOf({ ...mapping, ignore: [] });

  function* steps(): IncrementalPlan["steps"] {
    const { ambiguousNameRows, notes, ...gatherResult } = yield* gathering.steps;
    return {
      ...gatherResult,
      warnings: [
        ...ambiguousNameRows.map((row) => ({ code: "doubtful-name" as const, ...row })),
        ...findOverruledStates(gatherResult.records, mapping, standing),
        ...findDeceased(gatherResult.records),
        ...(outlineField === undefined
          ? []
          : yield* checkOutlines(gatherResult.records, outlineField, columnIndex >= 0)),
        ...findMissingValues(gatherResult.records, options.expected ?? []),
        ...(hasHolders ? [] : findDuplicates(gatherResult.records)),
        ...files.unowned.map((parcel) => ({ code: "unowned" as const, ...parcel })),
      ],
      notes: [
        ...(table.notes ?? []),
        ...notes,
        ...findNamePartNotes(table, mapping),
        ...findYear1900Warnings(gatherResult.records),
        ...(hasHolders ? findAddressWarnings(table, mapping) : []),
        ...(hasHolders && !mapping.isOwn
          ? findHiddenAddressWarnings(gatherResult.records.map(({ record }) => record))
          : []),
        ...(options.expected?.includes("date-of-birth") && !mapping.isOwn ? findChildNameWarnings(mapping) : []),
        ...(hasBareAmounts(gatherResult) && !mapping.isOwn ? [["cents"] as const] : []),
      ],
      leftOut: findOtherColumns(table, usedColumns),
    };
  }

  return { total: gathering.recordCount, steps: steps() };
}

/** The records that their status calls in force, although their last day has passed. */
function findOverruledStates(
  records: readonly GatheredRecord[],
  mapping: Mapping,
  { endField = "", meanings }: StandingTerms,
): ImportWarning[] {
  if (sourceColumnsOf(mapping.state).length === 0 || mapping.isOwn) return [];

  const today = formatLocalDay(Date.now() / 1000, Intl.DateTimeFormat().resolvedOptions().timeZone);
  return records.flatMap(({ rows: [row = 0], record: { number, state = inForceMeaning, fields = {} } }) => {
    const lastDay = fields[endField];
    const isCalledInForce = state === inForceMeaning || !meanings.includes(state);
    const hasExpired = lastDay !== undefined && isExpiredOn(lastDay, today);
    return isCalledInForce && hasExpired ? { code: "expired" as const, row, number, other: lastDay } : [];
  });
}

/** Warns of births dated 1900-01-01. SQL Server and Excel turn an empty date into that day, but it may be real. */
function findYear1900Warnings(records: readonly GatheredRecord[]): Reason[] {
  const rows = records.flatMap(({ rows, record }) => (record.fields?.["date-of-birth"] === "1900-01-01" ? rows : []));
  return rows.length === 0 ? [] : [["year-1900", rows.slice(0, 20).join(", ")]];
}

function hasBareAmounts({ records }: GatherResult): boolean {
  return records.some(({ record }) => record.entries?.some(({ amount, currency }) => amount && !currency));
}

function findMissingValues(records: readonly GatheredRecord[], expectedFields: readonly string[]): ImportWarning[] {
  return expectedFields.flatMap((field) =>
    records
      .filter(({ record }) => record.fields?.[field] === undefined)
      .map(({ rows: [row = 0], record }) => ({ code: "no-value" as const, row, number: record.number, other: field })),
  );
}

function findDeceased(records: readonly GatheredRecord[]): ImportWarning[] {
  return records.flatMap(({ rows: [row = 0], record: { number, holders } }) =>
    holders.flatMap(({ name = "" }) =>
      isDeceased(name) ? { code: "deceased" as const, row, number, other: name } : [],
    ),
  );
}

/** Births with the same name and date as an earlier one. Twins differ in their names. */
function findDuplicates(records: readonly GatheredRecord[]): ImportWarning[] {
  const firstNumberByKey = new Map<string, string>();
  return records.flatMap(({ rows: [row = 0], record: { number, fields = {} } }) => {
    const { name, "date-of-birth": date } = fields;
    if (name === undefined || date === undefined) return [];
    const words = name
      .normalize("NFKD")
      .replace(/\p{M}/gu, "")
      .toLowerCase()
      .split(/[\s,]+/);
    const key = [date, ...words.sort()].join(" ");
    const earlierNumber = firstNumberByKey.get(key);
    if (earlierNumber === undefined) firstNumberByKey.set(key, number);
    return earlierNumber === undefined ? [] : [{ code: "duplicate" as const, row, number, other: earlierNumber }];
  });
}

function* checkOutlines(
  records: readonly GatheredRecord[],
  field: string,
  isOutlineExpected: boolean,
): Generator<[], ImportWarning[]> {
  const locate = (index: number) => ({
    row: records[index]?.rows[0] ?? 0,
    number: records[index]?.record.number ?? "",
  });
  const missingOutlines: ImportWarning[] = [];
  function* readOutlines(): Generator<readonly Polygon[]> {
    for (const [index, { record }] of records.entries()) {
      const shape = readShape(record.fields?.[field] ?? "");
      if (shape.kind !== "area" && isOutlineExpected) missingOutlines.push({ code: "no-outline", ...locate(index) });
      yield shape.kind === "area" ? shape.polygons : [];
    }
  }
  const faults: ImportWarning[] = [];
  for (const faultBatch of findOutlineFaults(readOutlines())) {
    for (const { code, index, otherIndex } of faultBatch)
      faults.push({ code, ...locate(index), ...(otherIndex !== undefined && { other: locate(otherIndex).number }) });
    yield [];
  }
  return [...faults, ...missingOutlines];
}
