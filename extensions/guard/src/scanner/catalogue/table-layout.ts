/** Which columns of a table are guarded, which stored column each one continues, and what identifies a row. */
import type { AttestryError } from "@attestry/core";
import { type GuardSettings, isIgnored, type TableSettings } from "../guard-settings.ts";
import {
  createContentColumn,
  createTableFault,
  qualifiedNameOf,
  type SourceColumn,
  type SourceTable,
} from "../sources/snapshot.ts";
import { findColumn, type KnownColumn, type KnownTable } from "./known-catalogue.ts";

export interface GuardedColumn extends KnownColumn {
  /** The index of the stored column that it is compared with, or -1: that of the same name, or else `identityIndex`. */
  readonly storedIndex: number;
  /** The index of the stored column that has its identity, or -1. Undefined if identities cannot be compared. */
  readonly identityIndex: number | undefined;
  /** Whether it may or may not continue a column that was lost. A value that differs is then not checked. */
  readonly isUncertain?: boolean | undefined;
  /** The index of a lost column that it seems to be a copy of. A value that differs from that one's is not checked. */
  readonly originalIndex?: number | undefined;
}

/** What a column with a new name continues. */
export type ColumnMatch = Pick<GuardedColumn, "storedIndex" | "isUncertain">;

export interface TableLayout {
  readonly name: string;
  /** For a table without a key: all of its columns but contents. */
  readonly key: readonly string[];
  readonly isKeyless: boolean;
  readonly columns: readonly GuardedColumn[];
  /** What the source is asked for: all of `columns` but the last ones, which are the contents of `fileColumns`. */
  readonly sourceTable: SourceTable;
  /** The index of each column that names a file, and the folder that has those files. */
  readonly fileColumns: readonly { readonly at: number; readonly folder: string }[];
  readonly ignoredColumns: readonly string[];
  /** The columns that cannot be read, and those of them whose type is the reason. */
  readonly withheldColumns: readonly string[];
  readonly unsupportedColumns: readonly string[];
}

export interface PreviousTableState {
  readonly knownTable: KnownTable;
  /** The key of the stored rows; empty if they have none. */
  readonly key: readonly string[];
  readonly areIdsValid: boolean;
  readonly isSameSettings: boolean;
  /** The patterns that were ignored then. Only a new one takes a guarded column out, whatever that is renamed to. */
  readonly ignorePatterns: GuardSettings["ignore"];
  /** What the values have shown about columns with new names. */
  readonly matches?: ReadonlyMap<string, ColumnMatch> | undefined;
}

/** @returns a `createTableFault` if the table cannot be guarded as it is */
export function buildTableLayout(
  { name, called: sourceName = name, key: chosenKey, files: fileSettings = [] }: TableSettings,
  table: SourceTable,
  ignore: GuardSettings["ignore"],
  previous?: PreviousTableState,
): TableLayout | AttestryError {
  if (table.fault !== undefined) return table.fault;
  const plainColumns = table.columns.filter(({ isWithheld, contentOf }) => !isWithheld && contentOf === undefined);
  const readableColumns = matchStoredColumns(plainColumns, previous);
  const findReadable = (columnName: string): GuardedColumn | undefined => findColumn(readableColumns, columnName);
  const missingColumn = chosenKey?.find((column) => findReadable(column) === undefined);
  if (missingColumn !== undefined) {
    const availableNames = plainColumns.map((column) => column.name).join(", ");
    return createTableFault(
      `It has no column ${missingColumn} for its key, or the login may not read it. It has: ${availableNames}.`,
    );
  }
  // If the primary key is dropped, its columns go on naming the rows.
  const candidates = [chosenKey ?? [], table.key, previous?.isSameSettings ? previous.key : []];
  const key = (candidates.find((candidate) => candidate.length > 0 && candidate.every(findReadable)) ?? []).map(
    (keyColumn) => findReadable(keyColumn)?.name as string,
  );
  const newPatterns = previous?.isSameSettings
    ? []
    : ignore?.filter((pattern) => !previous?.ignorePatterns?.includes(pattern));
  const isGuarded = ({ name: column, storedIndex }: GuardedColumn): boolean =>
    key.includes(column) ||
    !isIgnored(storedIndex >= 0 ? newPatterns : ignore, [name, sourceName, qualifiedNameOf(table)], column);
  const guardedColumns = readableColumns.filter(isGuarded);
  if (guardedColumns.length === 0)
    return createTableFault("It has no column that the login may read and that is not ignored.");

  const storedColumns = previous?.knownTable.columns ?? [];
  function toContentColumn(pointer: GuardedColumn): GuardedColumn {
    const storedIndex =
      pointer.storedIndex < 0
        ? -1
        : storedColumns.findIndex(
            (storedColumn) => storedColumn.contentOf === storedColumns[pointer.storedIndex]?.name,
          );
    const { isUncertain } = pointer;
    return { ...createContentColumn(pointer.name), storedIndex, identityIndex: undefined, isUncertain };
  }
  const largeObjectColumns = new Set(table.columns.map((column) => column.contentOf));
  const sourceColumns = [
    ...guardedColumns,
    ...guardedColumns.filter((column) => largeObjectColumns.has(column.name)).map(toContentColumn),
  ];
  const fileColumns = fileSettings.flatMap(({ column, folder }) => {
    const columnIndex = guardedColumns.indexOf(findReadable(column) as GuardedColumn);
    return columnIndex < 0 ? [] : { at: columnIndex, folder };
  });
  const columns = [
    ...sourceColumns,
    ...fileColumns.map(({ at }) => toContentColumn(guardedColumns[at] as GuardedColumn)),
  ];
  const seen = new Set<string>();
  const duplicate = columns.find((column) => seen.size === seen.add(column.name).size);
  if (duplicate !== undefined) return createTableFault(`It has two columns named "${duplicate.name}". Rename one.`);
  return {
    name,
    key: key.length > 0 ? key : guardedColumns.map((column) => column.name),
    isKeyless: key.length === 0,
    columns,
    sourceTable: { ...table, key, columns: sourceColumns },
    fileColumns,
    ignoredColumns: readableColumns.flatMap((column) => (isGuarded(column) ? [] : column.name)),
    withheldColumns: table.columns.flatMap((column) => (column.isWithheld ? column.name : [])),
    unsupportedColumns: table.columns.flatMap((column) => (column.isUnsupported ? column.name : [])),
  };
}

/**
 * Finds the stored column that each column continues. The name comes first, since the application reads by names; then
 * the identity, then the values. Until those are known, a new name in the place of a lost one may be that column.
 */
function matchStoredColumns(
  columns: readonly SourceColumn[],
  previous: PreviousTableState | undefined,
): GuardedColumn[] {
  const storedColumns = previous?.knownTable.columns.filter(({ contentOf }) => contentOf === undefined) ?? [];
  const byName = new Map(storedColumns.map(({ name }, index) => [name, index]));
  const byId = new Map(storedColumns.map(({ id }, index) => [id, index]));
  const unguarded = new Set([...(previous?.knownTable.ignored ?? []), ...(previous?.knownTable.withheld ?? [])]);
  const positionedColumns = columns.filter(({ name }) => !unguarded.has(name));
  const names = new Set(columns.map(({ name }) => name));
  function findMatch(column: SourceColumn, identityIndex: number | undefined): ColumnMatch {
    const knownIndex = byName.get(column.name) ?? identityIndex ?? -1;
    if (knownIndex >= 0) return { storedIndex: knownIndex };
    const index = positionedColumns.indexOf(column);
    const storedColumn = storedColumns[index];
    const isInPlace = identityIndex === undefined && storedColumn !== undefined && !names.has(storedColumn.name);
    const guess = isInPlace && previous?.matches === undefined ? { storedIndex: index, isUncertain: true } : undefined;
    return previous?.matches?.get(column.name) ?? guess ?? { storedIndex: -1 };
  }
  return columns.map((column) => {
    const identityIndex = previous?.areIdsValid && column.id !== undefined ? (byId.get(column.id) ?? -1) : undefined;
    const match = findMatch(column, identityIndex);
    const { storedIndex } = match;
    const formerNames = [storedIndex, identityIndex ?? -1].flatMap((index) => {
      const formerColumn = storedColumns[index];
      return formerColumn === undefined ? [] : [formerColumn.name, ...(formerColumn.aliases ?? [])];
    });
    const aliases = [...new Set(formerNames)].filter((alias) => alias !== column.name);
    const guessedAliases = match.isUncertain
      ? aliases
      : aliases.filter((alias) => storedColumns[storedIndex]?.guessedAliases?.includes(alias));
    const { type: storedType = column.type, earlierTypes: storedTypes = [] } = storedColumns[storedIndex] ?? {};
    const earlierTypes = [...new Set([storedType, ...storedTypes])].filter((type) => type !== column.type);
    return {
      ...column,
      ...match,
      identityIndex,
      aliases: aliases.length > 0 ? aliases : undefined,
      ...(guessedAliases.length > 0 && { guessedAliases }),
      ...(earlierTypes.length > 0 && { earlierTypes }),
      ...(storedColumns[storedIndex]?.holdsFiles && { holdsFiles: true as const }),
    };
  });
}

/** For each of the stored columns with these names, the index of the column that continues it, or -1. */
export function successorIndexesOf(
  { columns }: TableLayout,
  storedColumns: readonly KnownColumn[],
  names: readonly string[],
): number[] {
  const byName = new Map(columns.map(({ name }, index) => [name, index]));
  return names.map((name) => {
    const storedIndex = storedColumns.findIndex((column) => column.name === name);
    return (
      byName.get(name) ?? (storedIndex < 0 ? -1 : columns.findIndex((column) => column.storedIndex === storedIndex))
    );
  });
}
