/**
 * The tables of declared items as collections, for the audit and the repair. The log proves an item's value, and the
 * value determines which rows must be stored. If no copy of a value matches, the item is reported and its rows stay.
 */
import { isAttestryError } from "@attestry/core";
import type { AnyTables, DatabaseSchema, Tables } from "@attestry/platform/internal/db";
import { type AnyRow, readPages } from "@attestry/platform/internal/sql";
import { describeStoredItem } from "../map/stored-item.ts";
import {
  type Collection,
  type CollectionDeclaration,
  type CollectionSources,
  memoizeBySources,
  type RowExpectation,
} from "./collection.ts";
import { isAsExpected } from "./compare-rows.ts";
import { findByIds, type ItemDefinition, type ItemTable, itemIdOf, type OwnedTable, ownedTablesOf } from "./items.ts";
import { rowKeyOf, serializeKey } from "./stored-rows.ts";

/** Stands for an item of which no copy matches the log. Nothing that depends on it can be checked. */
export const unproved: unique symbol = Symbol("doubtful");

export interface ItemSources extends CollectionSources {
  /** The registers that may have items. */
  listRegisters(): Promise<readonly string[]>;
  /** For each id: the value that the log proves, undefined if there is no such item, or `unproved`. */
  readItems(kind: string, register: string, ids: readonly string[]): Promise<ReadonlyMap<string, unknown>>;
  /** All ids of each kind that `ItemDefinition.idKinds` names, a page at a time. */
  listIds(register: string): AsyncIterable<readonly [idKind: string, ids: readonly string[]]>;
  /** Resolves when everything that is in the log by now has its rows. */
  waitForWrites(): Promise<void>;
  /** Whether the row has a form that an upgrade has yet to change. */
  awaitsUpgrade(table: string, row: AnyRow): Promise<boolean>;
  /** The part of a value whose rows that table must have. Default: all of it. */
  readonly requiredPartFor?: ((table: string, value: unknown) => unknown) | undefined;
}

/** Items of one kind that match the log. */
export interface ItemPage {
  readonly kind: string;
  readonly register: string;
  readonly values: readonly unknown[];
  /** In the order of the values. */
  readonly ids: readonly string[];
}

/** A collection whose rows are determined by items. */
export interface ItemCollection<Row extends object, TSources extends ItemSources> extends Collection<Row, TSources> {
  /** Replaces `requiredRows`: the rows that these items require, and that are not stored. */
  findMissing?(page: ItemPage, sources: TSources): Promise<Partial<Row>[]>;
}

export const unaccountedFinding = {
  problem: "extra",
  description: "was added or changed: the log does not account for it",
} as const;

/** A collection for each table that follows from an item. @param declare names a table's rows */
export function defineItemCollections<TSources extends ItemSources>(
  items: Readonly<Record<string, ItemDefinition<unknown>>>,
  declare: (table: string, key: CollectionDeclaration<object>["key"]) => CollectionDeclaration<AnyRow>,
): ItemCollection<AnyRow, TSources>[] {
  return Object.entries(items).flatMap(([kind, item]) =>
    ownedTablesOf(item).map((itemTable) =>
      defineItemCollection<TSources>(
        kind,
        itemTable,
        declare(itemTable.table, itemTable.key),
        itemTable === item.tables[0],
      ),
    ),
  );
}

function defineItemCollection<TSources extends ItemSources>(
  kind: string,
  itemTable: OwnedTable<unknown>,
  declaration: CollectionDeclaration<AnyRow>,
  isMain: boolean,
): ItemCollection<AnyRow, TSources> {
  const tablesOf = async (sources: TSources) => (await sources.tablesOf(declaration.schema)) as Tables<AnyTables>;
  const serializeRowKey = (row: AnyRow): string => serializeKey(rowKeyOf(declaration, row));

  async function expectRows(rows: readonly AnyRow[], sources: TSources): Promise<RowExpectation<AnyRow>[]> {
    const expectations = new Map<AnyRow, RowExpectation<AnyRow>>();
    for (const [register, registerRows] of await groupByRegister(rows, sources)) {
      const rowsById = Map.groupBy(registerRows, (row) => itemIdOf(itemTable, row));
      for (const [id, value] of await sources.readItems(kind, register, [...rowsById.keys()])) {
        if (value === undefined || value === null) continue;
        const expectedRows = new Map(
          value === unproved ? [] : itemTable.rows(value, register, id).map((row) => [serializeRowKey(row), row]),
        );
        const itemName = describeStoredItem({ kind, register, id: id || undefined });
        const name = isMain ? itemName : `a row of the table ${itemTable.table} for ${itemName}`;
        for (const storedRow of rowsById.get(id) ?? []) {
          const row = expectedRows.get(serializeRowKey(storedRow));
          if (row !== undefined) expectations.set(storedRow, { status: "present", row, name });
          else if (value === unproved || (await itemTable.isFromEarlierValue?.(await tablesOf(sources), storedRow)))
            expectations.set(storedRow, { status: "any" });
        }
      }
    }
    return rows.map((row) => expectations.get(row) ?? { status: "absent" });
  }

  return {
    ...declaration,
    trust: isMain ? "logged" : "derived",
    precheck: async (rows, sources) =>
      (await expectRows(rows, sources)).map((expected, index) =>
        isAsExpected({ target: {}, stored: rows[index], expected }),
      ),
    async getExpectation(target, { stored }, sources) {
      const [expected] = (await expectRows([target], sources)) as [RowExpectation<AnyRow>];
      return stored === undefined ? expected : { ...expected, finding: unaccountedFinding };
    },
    async findMissing({ register, values, ...page }, sources) {
      if (page.kind !== kind) return [];
      const expectedRows = values.flatMap((value, index) =>
        itemTable.rows(
          (sources.requiredPartFor?.(itemTable.table, value) ?? value) as object,
          register,
          page.ids[index] as string,
        ),
      );
      const lookup: ItemTable =
        itemTable.lookupColumn === undefined ? itemTable : { table: itemTable.table, idColumn: itemTable.lookupColumn };
      const ids = [...new Set(expectedRows.map((row) => row[lookup.idColumn ?? ""]))];
      const storedKeys = new Set(
        (await findByIds(await tablesOf(sources), lookup, register, ids)).map(serializeRowKey),
      );
      return expectedRows.filter((row) => !storedKeys.has(serializeRowKey(row)));
    },
  };
}

/** A row that names no register may belong to any. */
async function groupByRegister(
  rows: readonly AnyRow[],
  sources: ItemSources,
): Promise<Iterable<[string, readonly AnyRow[]]>> {
  if (rows.some((row) => "register" in row)) return Map.groupBy(rows, (row) => String(row["register"]));
  return (await sources.listRegisters()).map((register) => [register, rows]);
}

export interface ScannedCollections<TSources extends ItemSources> {
  readonly collections: readonly Collection<object, TSources>[];
  /** Calls `sources.readItems` for every item that the log may have. Runs once, and finds all tables' missing rows. */
  scanItems(sources: TSources): Promise<unknown>;
}

/** Adds `requiredRows` to the collections, which must all be in that schema. */
export function withItemScan<TSources extends ItemSources>(
  schema: DatabaseSchema,
  items: Readonly<Record<string, ItemDefinition<unknown>>>,
  itemCollections: readonly ItemCollection<object, TSources>[],
): ScannedCollections<TSources> {
  const scanItems = memoizeBySources(async (sources: TSources) => {
    const missingRows = new Map(itemCollections.map((collection) => [collection, new Map<string, object>()]));

    async function visit(kind: string, register: string, requestedIds: readonly string[]): Promise<void> {
      const provedItems = [...(await sources.readItems(kind, register, requestedIds))].filter(
        ([, value]) => value !== undefined && value !== unproved,
      );
      const ids = provedItems.map(([id]) => id);
      const values = provedItems.map(([, value]) => value);
      if (values.length === 0) return;
      for (const [collection, rows] of missingRows)
        for (const row of (await collection.findMissing?.({ kind, register, values, ids }, sources)) ?? [])
          rows.set(serializeKey(rowKeyOf(collection, row)), row);
      const references = values.flatMap((value) => Object.entries(items[kind]?.references?.(value) ?? {}));
      for (const [referencedKind, lists] of Map.groupBy(references, ([name]) => name))
        await visit(
          referencedKind,
          register,
          lists.flatMap(([, list]) => list),
        );
    }

    for (const register of await sources.listRegisters())
      for await (const [idKind, ids] of sources.listIds(register))
        for (const [kind, item] of Object.entries(items))
          if (item.idKinds?.includes(idKind)) await visit(kind, register, ids);
    const copies = [await sources.tablesOf(schema), await sources.backupTablesOf?.(schema)].filter(
      (tables) => tables !== undefined,
    );
    for (const [kind, item] of Object.entries(items))
      for (const itemTable of item.idKinds === undefined ? ownedTablesOf(item).slice(0, 1) : [])
        for (const tables of copies)
          for await (const page of readPages(tables, itemTable))
            for (const [register, registerRows] of await groupByRegister(page, sources))
              await visit(
                kind,
                register,
                registerRows.map((row) => itemIdOf(itemTable, row)),
              );
    return missingRows;
  });

  const collections = itemCollections.map((collection) => ({
    ...withRecheck(collection),
    async *requiredRows(sources: TSources) {
      yield* (await scanItems(sources)).get(collection)?.values() ?? [];
    },
  }));
  return { collections, scanItems };
}

/**
 * Checks a mismatching row again once the running writes have finished, since a row is written after its entry. A row
 * with a wrong type or with bytes that cannot be parsed is expected to be absent.
 */
export function withRecheck<TSources extends ItemSources>(
  collection: Collection<object, TSources>,
): Collection<object, TSources> {
  return {
    ...collection,
    precheck: async (rows, sources) =>
      (await collection.precheck?.(rows, sources).catch(fallbackIfMalformed([]))) ?? [],
    async getExpectation(target, copies, sources) {
      const { stored } = copies;
      const absentExpectation: RowExpectation<object> = { status: "absent", finding: unaccountedFinding };
      const computeExpected = () =>
        collection.getExpectation(target, copies, sources).catch(fallbackIfMalformed(absentExpectation));
      const expected = await computeExpected();
      if (isAsExpected({ target, stored, expected })) return expected;
      if (stored !== undefined && (await sources.awaitsUpgrade(collection.table, { ...stored })))
        return { status: "any" };
      await sources.waitForWrites();
      return computeExpected();
    },
  };
}

function fallbackIfMalformed<T>(fallback: T): (error: unknown) => T {
  return (error) => {
    if (error instanceof TypeError || (isAttestryError(error) && /^(MALFORMED|VERIFY|POLICY)_/.test(error.code)))
      return fallback;
    throw error;
  };
}
