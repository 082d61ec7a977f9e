/**
 * What the guard knew of the source's catalogue at its last scan (docs/format/guard.md). The scan has its hash, so it
 * is checked like the rows.
 */
import { randomBytes } from "node:crypto";
import { hashDocument, type TableDescription } from "@attestry/core/row";
import type { Definition, Relation, SourceColumn, SourceTable } from "../sources/snapshot.ts";
import { type GuardState, stateMismatchError } from "../state/guard-state.ts";
import { readLastScan } from "../state/stored-scans.ts";
import type { UncheckedSummary } from "../state/unchecked-cells.ts";

export type TablePath = Pick<Relation, "schema" | "name">;

export interface KnownColumn extends SourceColumn {
  /** The names that it had earlier. A rule that names one of them still applies. */
  readonly aliases?: readonly string[] | undefined;
  /** Those of `aliases` that rest on a guess, since the values did not show that it continues that column. */
  readonly guessedAliases?: readonly string[] | undefined;
  /** The types that it had earlier. The key of a removed row may be written as in one of them. */
  readonly earlierTypes?: readonly string[] | undefined;
  /** Whether a scan has found a file among its own values, so that `fixed-files` covers it. */
  readonly holdsFiles?: true | undefined;
}

/** A member is undefined if it is not known: the table was never read, or only by a version that did not record it. */
export interface KnownTable {
  /** The guard's name for the table. It stays when the table is renamed. */
  readonly name: string;
  /** Where the table was first, and where last. */
  readonly home?: TablePath | undefined;
  readonly at?: TablePath | undefined;
  readonly id?: string | undefined;
  readonly primaryKey?: readonly string[] | undefined;
  /** The guarded columns, in the order of the stored cells. */
  readonly columns: readonly KnownColumn[];
  readonly ignored?: readonly string[] | undefined;
  readonly withheld?: readonly string[] | undefined;
  /** Those withheld columns that a rule for whole rows covered, until the login lost its right to read them. */
  readonly lapsed?: readonly string[] | undefined;
  readonly partitions?: SourceTable["partitions"];
  /** Each `text` is a hash. */
  readonly definitions?: readonly Definition[] | undefined;
  /** The tables and views of the same name in other schemas. */
  readonly namesakes?: readonly string[] | undefined;
  /** For each `COLUMN=VALUE` of a rule: the texts that the source has found equal to that value. */
  readonly spellings?: readonly (readonly [rule: string, texts: readonly string[]])[] | undefined;
  /** The rows that were not checked, until a person accepts them. */
  readonly unchecked?: UncheckedSummary | undefined;
  /** Why the table's rows were not read. */
  readonly fault?: "table-missing" | "table-unreadable" | undefined;
  /** If the scan does not have the table: the last one that had, and the table as of then. */
  readonly carried?: { readonly scan: number; readonly table: TableDescription } | undefined;
}

export interface KnownCatalogue {
  /** As `Snapshot.id`. */
  readonly source?: string | undefined;
  readonly tables: readonly KnownTable[];
  /** The patterns of `Settings.ignore` at that scan. */
  readonly ignore?: readonly string[] | undefined;
  readonly definitions?: readonly Definition[] | undefined;
}

/** @throws VERIFY_AUDIT */
export function readCatalogue(state: GuardState, lastScan = readLastScan(state)): KnownCatalogue {
  if (lastScan?.catalogue === undefined)
    return { tables: lastScan?.tables.map(({ name, columns }) => ({ name, columns })) ?? [] };
  const text = state.read<string>("catalogue");
  if (typeof text === "string" && hashDocument(text) === lastScan.catalogue) return JSON.parse(text);
  throw stateMismatchError(`its catalogue is not that of scan ${lastScan.number}`);
}

/** @returns the hash for the scan */
export function storeCatalogue(state: GuardState, catalogue: KnownCatalogue): string {
  const text = JSON.stringify({ salt: randomBytes(32).toString("hex"), ...catalogue });
  state.write("catalogue", text);
  return hashDocument(text);
}

/** Whether the column has that name, or had it. */
export function hasNameOrAlias({ name, aliases }: KnownColumn, columnName: string): boolean {
  return name === columnName || aliases?.includes(columnName) === true;
}

/** The column that has that name, or else had it. */
export function findColumn<T extends KnownColumn>(columns: readonly T[], name: string): T | undefined {
  return columns.find((column) => column.name === name) ?? columns.find((column) => hasNameOrAlias(column, name));
}
