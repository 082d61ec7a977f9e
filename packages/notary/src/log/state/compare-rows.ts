/**
 * The one comparison of stored rows with expected ones. The audit prints its differences, and the repair applies them.
 * It reads a page of rows at a time, and the notary may be running.
 */
import {
  differingColumns,
  findOversized,
  type OversizedValue,
  readPages,
  readWidths,
} from "@attestry/platform/internal/sql";
import type { Collection, CollectionDeclaration, CollectionSources, RowExpectation } from "./collection.ts";
import { findRows, findTablesWith, restoreColumnNames, rowKeyOf } from "./stored-rows.ts";

export interface RowComparison<Row extends object = object> {
  /** What identifies the row, also if none is stored. */
  readonly target: Partial<Row>;
  readonly stored: Row | undefined;
  readonly expected: RowExpectation<Row>;
}

/** Whether the stored row, or the lack of one, is what is expected. */
export function isAsExpected({ stored, expected }: RowComparison): boolean {
  const { status, row = {} } = expected;
  if (status === "present") return stored !== undefined && differingColumns(stored, row).length === 0;
  return status === "any" || (status === "absent" && stored === undefined);
}

/**
 * An expected value that is not stored, and is too wide for a database that enforces widths. A log may have such
 * values.
 */
export async function findUnstorable(
  { schema, table }: CollectionDeclaration<object>,
  { tablesOf }: CollectionSources,
  { stored, expected }: RowComparison,
): Promise<OversizedValue | undefined> {
  if (expected.status !== "present" || (await tablesOf(schema))?.dialect.name === "sqlite") return undefined;
  return findOversized(await readWidths(schema), table, expected.row ?? {}, stored && [stored]);
}

/**
 * Yields the rows that do not fit or that lack something: first the stored ones, then those that are missing. Nothing
 * if the collection's schema does not exist.
 * @throws as `LogState.read`
 */
export async function* compareCollection<TSources extends CollectionSources>(
  collection: Collection<object, TSources>,
  sources: TSources,
): AsyncGenerator<RowComparison> {
  if ((await sources.tablesOf(collection.schema)) === undefined) return;
  const tables = await findTablesWith(sources.tablesOf, collection);
  async function* check(target: object, stored?: object): AsyncGenerator<RowComparison> {
    const comparison = await checkRow(collection, sources, target, stored);
    if (!isAsExpected(comparison) || comparison.expected.missingData !== undefined) yield comparison;
  }
  for await (const page of tables === undefined ? [] : readPages(tables, collection)) {
    restoreColumnNames(collection, page);
    const matches = await collection.precheck?.(page, sources);
    for (const [index, row] of page.entries()) if (matches?.[index] !== true) yield* check(row, row);
  }
  for await (const target of collection.requiredRows?.(sources) ?? [])
    if ((await findRows(tables, collection, target)).length === 0) yield* check(target);
}

/**
 * Compares a row that has been read, or the lack of a row, with what is expected. The row and the log are read again
 * only if there is a difference.
 */
export async function checkRow<Row extends object, TSources extends CollectionSources>(
  collection: Collection<Row, TSources>,
  sources: TSources,
  target: Partial<Row>,
  stored: Row | undefined,
): Promise<RowComparison<Row>> {
  const comparison = await compareRow(collection, sources, target, stored);
  if (isAsExpected(comparison)) return comparison;
  return compareCurrentRow(
    collection,
    sources,
    stored === undefined ? target : (rowKeyOf(collection, stored) as Partial<Row>),
  );
}

/**
 * Compares what is stored under one key now. A row is written after its entry, so the row is read first and then the
 * log, and a difference counts only if the row has not changed meanwhile.
 */
export async function compareCurrentRow<Row extends object, TSources extends CollectionSources>(
  collection: Collection<Row, TSources>,
  sources: TSources,
  target: Partial<Row>,
): Promise<RowComparison<Row>> {
  const tables = await findTablesWith(sources.tablesOf, collection);
  for (let rows = await findRows(tables, collection, target); ;) {
    await sources.notaryState.log.refresh();
    const [first, ...duplicates] = rows as Row[];
    let comparison = await compareRow(collection, sources, first ?? target, first);
    for (const duplicate of duplicates)
      if (isAsExpected(comparison)) comparison = await compareRow(collection, sources, duplicate, duplicate);
    if (isAsExpected(comparison)) return comparison;
    const changingKeys = ((await sources.eventsInProgress?.()) ?? []).flatMap(
      (event) => collection.keysChangedBy?.(event) ?? [],
    );
    if (changingKeys.some((key) => differingColumns(comparison.target, key).length === 0))
      return { ...comparison, expected: { ...comparison.expected, isTolerated: true } };
    const previousRows = rows;
    rows = await findRows(tables, collection, target);
    const isSame = previousRows.every((row) =>
      rows.some((currentRow) => differingColumns(currentRow, row).length === 0),
    );
    if (isSame && rows.length === previousRows.length) return comparison;
  }
}

async function compareRow<Row extends object, TSources extends CollectionSources>(
  collection: Collection<Row, TSources>,
  sources: TSources,
  target: Partial<Row>,
  stored: Row | undefined,
): Promise<RowComparison<Row>> {
  const [backup] = (await findRows(
    await findTablesWith(sources.backupTablesOf, collection),
    collection,
    target,
  )) as Row[];
  return { target, stored, expected: await collection.getExpectation(target, { stored, backup }, sources) };
}
