/** The repair of declared collections: applies each difference that `compareCollection` finds. */

import { fallbackIf } from "@attestry/core/internal/fallback";
import type { AnyTables, RepairOutcome, SaveEvidence, Sql, Storage, Tables } from "@attestry/platform/internal/db";
import { deleteRows, differingColumns, isTooWideError, updateRows } from "@attestry/platform/internal/sql";
import { rowNameOf } from "./audit-collections.ts";
import type { Collection, CollectionDeclaration, CollectionSources } from "./collection.ts";
import { compareCollection, isAsExpected, type RowComparison } from "./compare-rows.ts";
import { createTablesOpener, findRows, rowKeyOf, withoutSecrets } from "./stored-rows.ts";

export interface RepairDeps {
  readonly storage: Storage;
  /** A restored backup, from which lost rows are taken if the log or a seal confirms them. */
  readonly backup?: Storage | undefined;
  readonly saveEvidence: SaveEvidence;
}

/** The tables to repair and the backup's, until `resources` is disposed. */
export function openRepairTables(
  resources: AsyncDisposableStack,
  deps: RepairDeps,
): Pick<CollectionSources, "tablesOf" | "backupTablesOf"> {
  const open = (storage: Storage, readOnly: boolean) => createTablesOpener(resources, () => storage, { readOnly });
  return { tablesOf: open(deps.storage, false), backupTablesOf: deps.backup && open(deps.backup, true) };
}

/**
 * Repairs the collections of a stopped notary in the given order, each in one transaction. Safe to repeat.
 * @throws as `compareCollection`
 */
export async function repairCollections<TSources extends CollectionSources>(
  collections: readonly Collection<object, TSources>[],
  sources: TSources,
  saveEvidence: SaveEvidence,
): Promise<RepairOutcome> {
  const repairs = new Set<string>();
  const needsBackup = new Set<string>();
  for (const collection of collections) {
    // Nothing is written until all is compared: a wrong row may hold the only copy of what another one needs.
    const differences = await Array.fromAsync(compareCollection(collection, sources));
    for (const difference of differences) {
      const { status, missingData } = difference.expected;
      if (status === "lost" || missingData !== undefined)
        needsBackup.add(missingData ?? rowNameOf(collection, difference));
    }
    const isKept = ({ expected }: RowComparison): boolean =>
      expected.status === "lost" || (expected.mayBeNeeded === true && needsBackup.size > 0);
    const changes = differences.filter((difference) => !isAsExpected(difference) && !isKept(difference));
    const tables = await sources.tablesOf(collection.schema);
    if (tables === undefined || changes.length === 0) continue;
    const replacedRows = changes.flatMap(({ stored }) =>
      stored === undefined ? [] : [withoutSecrets(collection, stored)],
    );
    await Promise.all(replacedRows.map((row) => saveEvidence(collection.table, row)));
    const appliedChanges = await applyStorable(tables, collection, changes);
    await tables.purge();
    for (const change of appliedChanges)
      repairs.add(rowNameOf(collection, change) + (change.expected.status === "absent" ? ", which is removed" : ""));
  }
  return { mended: [...repairs], needsBackup: [...needsBackup] };
}

/**
 * Applies the changes, and returns those that were applied. A change that the database refuses as too wide stays a
 * finding, and does not stop the other changes.
 */
async function applyStorable(
  tables: Tables<AnyTables>,
  collection: CollectionDeclaration<object>,
  changes: readonly RowComparison[],
): Promise<readonly RowComparison[]> {
  const applyAll = (batch: readonly RowComparison[]): Promise<boolean> =>
    tables
      .durably(() =>
        tables.transaction(async (connection) => {
          for (const change of batch) await applyDifference(connection, collection, change);
        }),
      )
      .then(() => true, fallbackIf(isTooWideError, false));
  if (await applyAll(changes)) return changes;
  const appliedChanges: RowComparison[] = [];
  for (const change of changes) if (await applyAll([change])) appliedChanges.push(change);
  return appliedChanges;
}

/** Makes the stored row the expected one. */
export async function applyDifference(
  connection: Sql<AnyTables>,
  collection: CollectionDeclaration<object>,
  { target, stored, expected }: RowComparison,
): Promise<void> {
  const row: Record<string, unknown> = { ...expected.row };
  if (expected.status === "absent") await deleteRows(connection, collection.table, rowKeyOf(collection, target));
  else if (stored !== undefined) {
    const changedValues = Object.fromEntries(differingColumns(stored, row).map((column) => [column, row[column]]));
    await updateRows(connection, collection.table, rowKeyOf(collection, stored), changedValues);
  } else {
    // A restored row keeps its number only if no other row has taken it, and the database lets it be chosen.
    const [numberColumn] = collection.key;
    if (collection.schema.tables[collection.table]?.isNumbered && typeof row[numberColumn] === "number")
      if (connection.dialect.name !== "sqlite" || (await findRows(connection, collection, row)).length > 0)
        delete row[numberColumn];
    await connection.db.insertInto(collection.table).values(row).execute();
  }
}
