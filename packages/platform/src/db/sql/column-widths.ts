/**
 * The widths of a schema's columns, as its migrations declare them. An event in the log cannot be taken back, so its rows
 * are checked before it is logged. That happens on every database, so that the data can later move to any other.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { DummyDriver } from "kysely";
import { createKysely } from "./create-kysely.ts";
import { type ColumnType, columnWidths, sqlServer } from "./dialect.ts";
import type { DatabaseSchema, Migrator } from "./schema-types.ts";

/** By table and column. Columns of unlimited types are left out. */
export type SchemaWidths = ReadonlyMap<string, ReadonlyMap<string, number>>;

export interface OversizedValue {
  readonly column: string;
  readonly length: number;
  readonly width: number;
}

const widthsBySchema = new WeakMap<DatabaseSchema, Promise<SchemaWidths>>();

/** Needs no database. Tables that a migration creates with hand-written SQL are left out. */
export function readWidths(schema: DatabaseSchema): Promise<SchemaWidths> {
  if (!widthsBySchema.has(schema)) widthsBySchema.set(schema, replayMigrations(schema));
  return widthsBySchema.get(schema) as Promise<SchemaWidths>;
}

async function replayMigrations(schema: DatabaseSchema): Promise<SchemaWidths> {
  const widths = new Map<string, Map<string, number>>();
  const widthByType: Partial<Record<ColumnType, number>> = columnWidths;
  async function addColumn(table: string, column: string, type: ColumnType): Promise<void> {
    const width = widthByType[type];
    if (width !== undefined) widths.get(table)?.set(column.replace("?", ""), width);
  }
  const migrator: Migrator = {
    db: createKysely(schema, sqlServer, new DummyDriver()),
    dialect: sqlServer,
    hasTable: async (table) => widths.has(table),
    async createTable(table, { columns }) {
      widths.set(table, new Map());
      for (const [column, type] of Object.entries(columns)) await addColumn(table, column, type);
    },
    addColumn,
    widenColumn: async (table, column) => void widths.get(table)?.delete(column),
    createIndex: async () => {},
    run: async () => {},
  };
  for (const migration of schema.migrations) await migration.up(migrator);
  return widths;
}

/**
 * The first of the row's values that its column cannot hold.
 * @param earlierRows a value that one of them has in that column is passed over. A row on SQLite or PostgreSQL may have
 *   a wider value, and such a row must still be able to change.
 */
export function findOversized(
  widths: SchemaWidths,
  table: string,
  row: object,
  earlierRows: readonly object[] = [],
): OversizedValue | undefined {
  for (const [column, width] of widths.get(table) ?? []) {
    const value: unknown = Reflect.get(row, column);
    const length = typeof value === "string" || value instanceof Uint8Array ? value.length : 0;
    if (length > width && !earlierRows.some((earlierRow) => Reflect.get(earlierRow, column) === value))
      return { column, length, width };
  }
  return undefined;
}

/** @throws MALFORMED_REQUEST for the value that `findOversized` finds */
export function checkWidths(...args: Parameters<typeof findOversized>): void {
  const oversized = findOversized(...args);
  if (oversized === undefined) return;
  const [, table] = args;
  const message = `A value is too long to be stored: ${describeOversized(table, oversized)}. Shorten it; an emoji counts as two characters.`;
  throw new AttestryError("MALFORMED_REQUEST", message, { data: { table, ...oversized } });
}

/** It never shows the value, which may be personal. */
export function describeOversized(table: string, { column, length, width }: OversizedValue): string {
  return `${table}.${column} holds ${width} characters, and the value has ${length}`;
}

const tooWideMarker = "too-wide";

/** The error for a database's refusal of a value that is wider than its column or index. */
export function createTooWideError(cause: Error, data: AttestryError["data"]): AttestryError {
  const message = "The database refused a value that is longer than its column. Run attestry audit.";
  return new AttestryError("FATAL_INTERNAL", message, { cause, data: { ...data, storage: tooWideMarker } });
}

export function isTooWideError(error: unknown): boolean {
  return isAttestryError(error) && error.data["storage"] === tooWideMarker;
}
