/** Makes the proof of a row. Its values come from the source, or from the guard if it keeps them. */

import { AttestryError } from "@attestry/core";
import type { NotaryClient, VaultClient } from "@attestry/core/client";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { encodeRowProof, type ShownRow, type TableDescription } from "@attestry/core/row";
import { hasNameOrAlias, type KnownTable, readCatalogue } from "./catalogue/known-catalogue.ts";
import { findKnownTable } from "./catalogue/table-names.ts";
import { findScannedValues } from "./find-scanned-values.ts";
import { usageError } from "./guard-settings.ts";
import { readLoggedScan } from "./register-scans.ts";
import type { Guard } from "./scan-guard.ts";
import type { Row } from "./sources/snapshot.ts";
import {
  cellHashOf,
  cellSaltOf,
  createKeyHasher,
  formatKeylessRowName,
  formatRowKey,
  toNumberedKey,
} from "./state/cells.ts";
import type { GuardState } from "./state/guard-state.ts";
import { readLastScanNumber, readScan, type StoredScan } from "./state/stored-scans.ts";
import { type RowVersion, readRow } from "./state/table-writer.ts";
import { openUncheckedCells } from "./state/unchecked-cells.ts";
import { type ErasureRequest, type ErasureResult, eraseEarlierVersions, readStoredValues } from "./vaulted-values.ts";

export interface RowProofRequest {
  readonly table: string;
  /** For a key of several columns: their values with commas between them, or as a JSON array. */
  readonly key: string;
  /** The columns to show in the proof. Default: all. The key's columns are always shown. */
  readonly columns?: readonly string[] | undefined;
  /** The number of the scan as of which the row is proved. Default: the newest that has the table. */
  readonly scan?: number | undefined;
  /** Opens the vault, if the values are stored there. The vault records `purpose` as the reason for reading them. */
  vault(): VaultClient;
  readonly purpose: string;
}

/**
 * @returns the text of the proof's file
 * @throws USAGE, NOT_FOUND; VERIFY_DIGEST if a value has changed since the scan and the old one was not stored
 */
export async function proveRow(
  guard: Guard,
  notary: NotaryClient,
  request: RowProofRequest,
): Promise<{ row: ShownRow; text: string }> {
  const { state } = guard;
  const knownTable = findKnownTable(readCatalogue(state), request.table);
  const scan = await readLoggedScan(state, notary, request.scan ?? knownTable?.carried?.scan);
  const tableIndex = findTableIndex(scan, request.table, knownTable);
  const table = scan.tables[tableIndex];
  if (table === undefined)
    throw usageError(
      `Scan ${scan.number} has no table ${request.table}. It has: ${scan.report.tables.map(({ name }) => name).join(", ")}.`,
    );
  const columnNames = table.columns.map(({ name }) => name);
  const shownColumns = new Set([
    ...table.key,
    ...(request.columns ?? columnNames).flatMap((text) => parseColumns(text, table, knownTable)),
  ]);
  const { keyValues, rowKeyText } = parseKey(state, request.key, table);
  const storedRow = readRow(state, table, scan.number, rowKeyText);
  if (storedRow === undefined)
    throw new AttestryError("NOT_FOUND", `At scan ${scan.number} the table ${table.name} had no row ${request.key}.`);
  if (knownTable !== undefined) checkAccepted(state, knownTable, scan.number, storedRow.version, shownColumns);
  const { cells: cellHashes } = storedRow.version;
  const storedValuesJson = storedRow.version.kept;
  const storedValues =
    storedValuesJson === null ? undefined : await readStoredValues(storedValuesJson, request.vault, request.purpose);
  const values = await findScannedValues(guard, { table, cellHashes, storedValues, keyValues }, shownColumns);
  const lostColumns = [...shownColumns].filter((name) => !values.has(name));
  if (lostColumns.length > 0) {
    const hint = "Choose other columns with --columns, or a later scan. A guard with --keep can prove earlier values.";
    const message = `The source no longer has what scan ${scan.number} saw in this row's ${lostColumns.join(", ")}. ${hint}`;
    throw new AttestryError("VERIFY_DIGEST", message, { data: { columns: lostColumns } });
  }
  const valueEntries = columnNames
    .filter((name) => shownColumns.has(name))
    .map((name) => [name, values.get(name) ?? null]);
  const row = {
    guard: scan.guard,
    scan: scan.number,
    time: scan.time,
    table: table.name,
    values: Object.fromEntries(valueEntries),
  };
  const evidence = {
    cells: columnNames.map((name, column) =>
      shownColumns.has(name) ? cellSaltOf(cellHashes, column) : cellHashOf(cellHashes, column),
    ),
    salts: cellHashOf(cellHashes, columnNames.length),
    path: storedRow.path,
    table: scan.texts.tables[tableIndex] as string,
    scan: scan.texts.document,
    proof: await notary.proofFile(scan.entry),
  };
  return { row, text: encodeRowProof(row, evidence) };
}

/** @throws USAGE if a value was not checked, since a proof would pass it off as the guarded one */
function checkAccepted(
  state: GuardState,
  { name, columns, unchecked }: KnownTable,
  scanNumber: number,
  { key }: RowVersion,
  shownColumns: ReadonlySet<string>,
): void {
  const isShown = (columnName: string): boolean =>
    columns.some(
      (column) =>
        hasNameOrAlias(column, columnName) && [...shownColumns].some((shown) => hasNameOrAlias(column, shown)),
    );
  const cell = openUncheckedCells(state, name, unchecked)
    .list(key)
    .find(({ column, scan }) => scan <= scanNumber && (column === null || isShown(column)));
  if (cell === undefined) return;
  const hint = `Prove it as of an earlier scan with --scan, or first see: attestry guard accept ${state.settings().name}`;
  throw usageError(
    `Scan ${cell.scan} could not check this row${cell.column === null ? "" : `'s ${cell.column}`}. ${hint}`,
  );
}

/** Erases a row's earlier values, even if its table is no longer guarded. @throws as `eraseEarlierVersions` */
export function eraseRow(
  { state }: Guard,
  vault: () => VaultClient,
  request: Omit<ErasureRequest, "table"> & { readonly table: string },
): Promise<ErasureResult> {
  const knownTable = findKnownTable(readCatalogue(state), request.table);
  for (let number = Math.min(request.scan ?? Infinity, readLastScanNumber(state)); number > 0; number--) {
    const scan = readScan(state, number);
    const table = scan.tables[findTableIndex(scan, request.table, knownTable)];
    if (table !== undefined)
      return eraseEarlierVersions(state, vault, {
        ...request,
        table,
        key: parseKey(state, request.key, table).rowKeyText,
      });
  }
  throw usageError(`No scan has a table ${request.table}.`);
}

/** Finds a table in a scan: the one that has the name now, or else the one that had it then. -1 if there is none. */
function findTableIndex({ tables, report }: StoredScan, tableName: string, knownTable: KnownTable | undefined): number {
  const indexes = [
    tables.findIndex(({ name }) => name === knownTable?.name),
    report.tables.findIndex(({ name }) => name === tableName),
    tables.findIndex(({ name }) => name === tableName),
  ];
  return indexes.find((index) => index >= 0) ?? -1;
}

/**
 * Parses a column name, or a comma-separated list of them. A renamed column is found by any of its names.
 * @throws USAGE
 */
function parseColumns(
  text: string,
  { name: table, columns }: TableDescription,
  knownTable: KnownTable | undefined,
): string[] {
  const names = columns.map(({ name }) => name);
  function nameInScan(columnName: string): string {
    const column = names.includes(columnName)
      ? undefined
      : knownTable?.columns.find((candidate) => hasNameOrAlias(candidate, columnName));
    return (column && names.find((name) => hasNameOrAlias(column, name))) ?? columnName;
  }
  const requestedColumns = names.includes(nameInScan(text)) ? [nameInScan(text)] : text.split(",").map(nameInScan);
  const unknownColumn = requestedColumns.find((name) => !names.includes(name));
  if (unknownColumn !== undefined)
    throw usageError(`The table ${table} has no column ${unknownColumn}. It has: ${names.join(", ")}.`);
  return requestedColumns;
}

/** @returns the row's key as text, and its values. A row without a key is given by its name, or by all of its values. */
function parseKey(
  state: GuardState,
  rowKeyText: string,
  table: TableDescription,
): { rowKeyText: string; keyValues?: string[] } {
  if (table.keyless && /^[0-9a-f]{16}-\d+$/.test(rowKeyText)) return { rowKeyText };
  const values = table.key.length === 1 ? [rowKeyText] : parseValues(rowKeyText, table);
  if (!table.keyless) return { rowKeyText: formatRowKey(values.map(String)), keyValues: values.map(String) };
  const keyHash = createKeyHasher(state.settings().secret, table.name)(JSON.stringify(values));
  return { rowKeyText: formatKeylessRowName(toNumberedKey(keyHash)) };
}

function parseValues(text: string, { name, key }: TableDescription): Row {
  const values = tryParseJson(text, v.array(v.unknown())) ?? text.split(",");
  if (values.length === key.length) return values.map((value) => (value === null ? null : String(value)));
  throw usageError(`The key of ${name} is ${key.join(",")}. Give a value for each, with commas or as a JSON array.`);
}
