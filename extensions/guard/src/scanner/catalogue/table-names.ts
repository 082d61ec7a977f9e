/**
 * A table has two names. The guard's own never changes, since its rows' keys and its proofs have it. People read and
 * type the one that the table has in the source now.
 */
import { qualifiedNameOf } from "../sources/snapshot.ts";
import { type Change, readChanges } from "../state/change-list.ts";
import type { GuardState } from "../state/guard-state.ts";
import type { StoredScan } from "../state/stored-scans.ts";
import type { KnownCatalogue, KnownTable } from "./known-catalogue.ts";

/** The table's name at the last scan. It has the schema, unless the guard's name did without and still could. */
export function currentNameOf({ name, home, at, namesakes = [] }: KnownTable): string {
  if (home === undefined || at === undefined) return name;
  // A plus marks a table whose name the guard had given to another.
  if (qualifiedNameOf(at) === qualifiedNameOf(home) && (!name.endsWith("+") || at.name.endsWith("+"))) return name;
  return name === home.name && at.schema === home.schema && namesakes.length === 0 ? at.name : qualifiedNameOf(at);
}

/** Returns a function from the guard's name of a table to its present one. */
export function createNameResolver({ tables }: KnownCatalogue): (name: string) => string {
  const names = new Map(tables.map((knownTable) => [knownTable.name, currentNameOf(knownTable)]));
  return (name) => names.get(name) ?? name;
}

/** The table that has that name now, or else had it when it was added. */
export function findKnownTable({ tables }: KnownCatalogue, tableName: string): KnownTable | undefined {
  return (
    tables.find((knownTable) => currentNameOf(knownTable) === tableName) ??
    tables.find(({ name }) => name === tableName) ??
    tables.find(({ at }) => at !== undefined && qualifiedNameOf(at) === tableName)
  );
}

/** A scan's changes, each with the name that its table had at that scan. @throws VERIFY_AUDIT */
export function* readNamedChanges(state: GuardState, scan: StoredScan): Generator<Change> {
  const names = new Map(scan.tables.map(({ name }, index) => [name, scan.report.tables[index]?.name ?? name]));
  for (const change of readChanges(state, scan)) yield { ...change, table: names.get(change.table) ?? change.table };
}
