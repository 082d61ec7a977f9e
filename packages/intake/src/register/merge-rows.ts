/** Merges the rows with the same record number. Repeated values count once, and contradictory rows are refused. */

import type { OldHolder, OldRecord } from "@attestry/core/client";
import { formatParcelArea } from "@attestry/core/internal/area";
import type { Reason } from "../words/reason.ts";
import { UnreadableRowError } from "./mapping-question.ts";
import { orderEntries, type RankedEntry } from "./order-entries.ts";

type Parcel = NonNullable<OldRecord["parcels"]>[number];

export interface ParsedRow {
  readonly row: number;
  readonly number: string;
  readonly state: string;
  readonly holders: readonly OldHolder[];
  /** Whether the table says what the holder's share is. */
  readonly hasShare: boolean;
  /** Whether the names were ambiguous, and were read as the mapping's `doubtfulNames` says. */
  readonly wasInDoubt: boolean;
  readonly parcel: Parcel | undefined;
  readonly entry: RankedEntry | undefined;
  readonly fields: Readonly<Record<string, string>>;
}

/**
 * Merges the rows into one record, or returns why they cannot be merged.
 * @param isAttestryExport whether Attestry's own `export` wrote the table; such a table has no repeated values
 */
export function mergeRows(
  rows: readonly ParsedRow[],
  isAttestryExport: boolean,
  hasHolders: boolean,
): OldRecord | Reason {
  const number = rows[0]?.number ?? "";
  if (!hasHolders && !isAttestryExport && rows.length > 1) return ["same-number", rows.length, number];
  const holderRows = rows.filter(({ holders }) => holders.length > 0);
  const distinctHolderRows =
    isAttestryExport || holderRows.length === 1 ? holderRows : dropRepeatedHolderRows(holderRows);
  if (distinctHolderRows.length === 0 && hasHolders) return ["no-holder"];
  if (distinctHolderRows.length > 1 && distinctHolderRows.some(({ hasShare }) => !hasShare))
    return ["no-shares", distinctHolderRows.length, number];
  try {
    const state = agreedValueOf(rows, ["its-state"], (row) => row.state || undefined);
    const parcels = mergeParcels(rows);
    const fields = mergeFields(rows);
    const entries =
      isAttestryExport || rows.length === 1 ? rows.flatMap(({ entry }) => entry ?? []) : mergeEntries(rows);
    return {
      number,
      ...(state !== undefined && { state }),
      holders: distinctHolderRows.flatMap(({ holders }) => holders),
      ...(parcels.length > 0 && { parcels }),
      ...(entries.length > 0 && { entries: orderEntries(entries) }),
      ...(Object.keys(fields).length > 0 && { fields }),
    };
  } catch (error) {
    if (error instanceof UnreadableRowError) return error.reason;
    throw error;
  }
}

/** The value that the rows agree on, ignoring rows without one. @throws UnreadableRowError if two rows differ */
function agreedValueOf<T>(
  rows: readonly ParsedRow[],
  subject: Reason,
  read: (row: ParsedRow) => T | undefined,
): T | undefined {
  const [first, ...otherRows] = rows.filter((row) => read(row) !== undefined);
  if (first === undefined) return undefined;
  const differingRow = otherRows.find((row) => read(row) !== read(first));
  if (differingRow === undefined) return read(first);
  throw new UnreadableRowError([
    "differs",
    subject,
    ...[first, differingRow].flatMap((conflictingRow) => [
      String(read(conflictingRow)).slice(0, 60),
      conflictingRow.row,
    ]),
  ]);
}

function mergeParcels(rows: readonly ParsedRow[]): Parcel[] {
  return [...Map.groupBy(rows, ({ parcel }) => parcel?.number)].flatMap(([number, parcelRows]) => {
    if (number === undefined) return [];
    const areaOf = ({ parcel }: ParsedRow): string | undefined => parcel && formatParcelArea(parcel, "en");
    const area = agreedValueOf(parcelRows, ["its-area", number], areaOf);
    return parcelRows.find((row) => areaOf(row) === area)?.parcel ?? [];
  });
}

function mergeFields(rows: readonly ParsedRow[]): Readonly<Record<string, string>> {
  if (rows.length === 1) return rows[0]?.fields ?? {};
  const names = new Set(rows.flatMap(({ fields }) => Object.keys(fields)));
  const mergeField = (name: string): string | undefined =>
    agreedValueOf(rows, ["its", name], ({ fields }) => fields[name]);
  return Object.fromEntries([...names].map((name) => [name, mergeField(name) ?? ""]));
}

const holderNamesOf = ({ holders }: ParsedRow): string => holders.map(({ name, key }) => `${name} ${key}`).join();

/** The title's distinct entries. Tables repeat a title's mortgage on the row of each holder and parcel. */
function mergeEntries(rows: readonly ParsedRow[]): RankedEntry[] {
  const allHolderNames = new Set(rows.map(holderNamesOf));
  const entryRows = rows.filter(({ entry }) => entry !== undefined);
  const groups = [...Map.groupBy(entryRows, ({ entry }) => JSON.stringify(entry)).values()];
  checkDistinct(groups);
  return groups.map(([first, ...otherRows]) => {
    const { entry, row } = first as ParsedRow;
    const groupRows = [first as ParsedRow, ...otherRows];
    const isRepeated = new Set(groupRows.map(holderNamesOf)).size === allHolderNames.size;
    const hasDuplicateRow =
      new Set(groupRows.map((groupRow) => `${holderNamesOf(groupRow)} ${groupRow.parcel?.number}`)).size <
      groupRows.length;
    if (otherRows[0] === undefined || (isRepeated && !hasDuplicateRow)) return entry as RankedEntry;
    throw new UnreadableRowError(["same-entry", row, otherRows[0].row, entry?.kind]);
  });
}

/**
 * @param groups the rows of each entry
 * @throws UnreadableRowError if two entries differ only in how the name is spelled, or in details one row leaves out
 */
function checkDistinct(groups: readonly (readonly ParsedRow[])[]): void {
  const lettersOf = ({ entry }: ParsedRow): string => entry?.name?.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "") ?? "";
  const mayBeSameEntry = (rows: readonly ParsedRow[], otherRows: readonly ParsedRow[]): boolean => {
    const [firstRow, otherRow] = [rows[0], otherRows[0]] as [ParsedRow, ParsedRow];
    const a = firstRow.entry;
    const b = otherRow.entry;
    const haveSameDetails = (["key", "amount", "currency", "until", "rank"] as const).every(
      (detail) => a?.[detail] === undefined || b?.[detail] === undefined || a[detail] === b[detail],
    );
    if (!haveSameDetails) return false;
    if (lettersOf(firstRow) === lettersOf(otherRow)) return true;
    // On the rows of different holders, a similar name ("Kent Bank", "Kent Bank Ltd") or the same amount probably
    // repeats the same entry.
    const isAlike =
      lettersOf(firstRow).includes(lettersOf(otherRow)) ||
      lettersOf(otherRow).includes(lettersOf(firstRow)) ||
      (a?.amount !== undefined && a.amount === b?.amount);
    return isAlike && !rows.some((row) => otherRows.some((laterRow) => holderNamesOf(laterRow) === holderNamesOf(row)));
  };
  for (const similarGroups of Map.groupBy(groups, ([first]) =>
    JSON.stringify([first?.entry?.kind, first?.entry?.text]),
  ).values())
    for (const [index, rows] of similarGroups.entries()) {
      const [firstRow] = rows;
      const [otherRow] = similarGroups.slice(index + 1).find((laterRows) => mayBeSameEntry(rows, laterRows)) ?? [];
      if (otherRow !== undefined)
        throw new UnreadableRowError(["like-entry", firstRow?.row, otherRow.row, otherRow.entry?.kind]);
    }
}

/**
 * Tables often repeat a title's holders for each parcel or each entry. In that case only the rows of the first parcel
 * or entry are returned.
 */
function dropRepeatedHolderRows(rows: readonly ParsedRow[]): readonly ParsedRow[] {
  const keys = [({ parcel }: ParsedRow) => parcel?.number, ({ entry }: ParsedRow) => JSON.stringify(entry)];
  let remainingRows = rows;
  for (const key of keys) {
    const groups: ParsedRow[][] = [...Map.groupBy(remainingRows, key).values()];
    const holdings = groups.map((group) =>
      group
        .map((row) => `${row.holders.map(({ share }) => share)} ${holderNamesOf(row)}`)
        .sort()
        .join("\n"),
    );
    if (new Set(holdings).size === 1) remainingRows = groups[0] ?? remainingRows;
  }
  return remainingRows;
}
