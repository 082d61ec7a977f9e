/**
 * The log's tables as they should be, in a temporary file. Its table `entry` has only those entries that must be
 * replaced; the other tables are complete.
 */
import { DatabaseSync } from "node:sqlite";
import type { AnyTables, Sql, Tables } from "@attestry/platform/internal/db";
import { type AnyRow, createSqliteTables, type KeyedTable } from "@attestry/platform/internal/sql";
import { toHead } from "../store/log-rows.ts";
import { logSchema, sqliteStatements } from "../store/log-schema.ts";
import type { SignedHead } from "../store/log-store.ts";

export const keyedTables: Readonly<Record<"entry" | "tile" | "seen" | "lookUp" | "head" | "cosigned", KeyedTable>> = {
  entry: { table: "entry", key: ["idx"] },
  tile: { table: "tile", key: ["level", "idx"] },
  seen: { table: "seen", key: ["issued_at", "leaf_hash"] },
  lookUp: { table: "look_up", key: ["run", "key", "idx"] },
  head: { table: "head", key: ["size"] },
  cosigned: { table: "cosigned", key: ["size"] },
};

/** The stored log, and a backup's. Neither is trusted. */
export interface LogCopies {
  readonly current: Sql<AnyTables>;
  readonly backup: Sql<AnyTables> | undefined;
}

export interface LogModel extends Tables<AnyTables> {
  /** Inserts or replaces a row. @param values in the order of the table's columns */
  put(table: KeyedTable, ...values: (number | Uint8Array)[]): void;
}

export function createLogModel(): LogModel {
  const database = new DatabaseSync("");
  database.exec(`PRAGMA journal_mode = OFF; ${sqliteStatements.join(";")}`);
  const inserts = new Map<string, ReturnType<DatabaseSync["prepare"]>>();
  return {
    ...createSqliteTables<AnyTables>(database, logSchema),
    put({ table }, ...values) {
      const insert =
        inserts.get(table) ?? database.prepare(`INSERT OR REPLACE INTO ${table} VALUES (${values.map(() => "?")})`);
      inserts.set(table, insert);
      insert.run(...values);
    },
  };
}

export function parseHeadRow({ size, root_hash, time, note_signature, receipt_signature }: AnyRow): SignedHead {
  return toHead([size, root_hash, time, note_signature, receipt_signature]);
}

export const succeeds = (check: Promise<unknown>): Promise<boolean> =>
  check.then(
    () => true,
    () => false, // harmless: probe
  );
