/**
 * The one comparison of stored rows with expected ones. The audit prints its differences, and the repair applies them.
 * It reads a page of rows at a time, and the notary may be running.
 */
import { differingColumns, readPages } from "../../db/sql/compare.ts";
import type { Collection, Expected, Sources } from "./collection.ts";
import { findRows, keyOf, withOwnNames, withTable } from "./rows.ts";

export interface Comparison<Row extends object = object> {
  /** What identifies the row, also if none is stored. */
  readonly wanted: Partial<Row>;
  readonly stored: Row | undefined;
  readonly expected: Expected<Row>;
}

/** Whether the stored row, or the lack of one, is what is expected. */
export function fits({ stored, expected: { is, row = {} } }: Comparison): boolean {
  if (is === "present") return stored !== undefined && differingColumns(stored, row).length === 0;
  return is === "any" || (is === "absent" && stored === undefined);
}

/**
 * Yields the rows that do not fit or that lack something: first the stored ones, then those that are missing. Nothing
 * if the collection's schema does not exist.
 * @throws as `LogState.read`
 */
export async function* compare<Given extends Sources>(
  collection: Collection<object, Given>,
  sources: Given,
): AsyncGenerator<Comparison> {
  if ((await sources.tables(collection.schema)) === undefined) return;
  const tables = await withTable(sources.tables, collection);
  async function* check(wanted: object, stored?: object): AsyncGenerator<Comparison> {
    const found = await checkRow(collection, sources, wanted, stored);
    if (!fits(found) || found.expected.lacks !== undefined) yield found;
  }
  for await (const page of tables === undefined ? [] : readPages(tables, collection)) {
    withOwnNames(collection, page);
    const fitting = await collection.screen?.(page, sources);
    for (const [at, row] of page.entries()) if (fitting?.[at] !== true) yield* check(row, row);
  }
  for await (const wanted of collection.required?.(sources) ?? [])
    if ((await findRows(tables, collection, wanted)).length === 0) yield* check(wanted);
}

/** Compares a row that has been read, or the lack of one. Only a difference makes it read row and log again. */
export async function checkRow<Row extends object, Given extends Sources>(
  collection: Collection<Row, Given>,
  sources: Given,
  wanted: Partial<Row>,
  stored: Row | undefined,
): Promise<Comparison<Row>> {
  const found = await compareRow(collection, sources, wanted, stored);
  if (fits(found)) return found;
  return examine(collection, sources, stored === undefined ? wanted : (keyOf(collection, stored) as Partial<Row>));
}

/**
 * Compares what is stored under one key now. A row is written after its entry, so the row is read first and then the
 * log, and a difference counts only if the row has not changed meanwhile.
 */
export async function examine<Row extends object, Given extends Sources>(
  collection: Collection<Row, Given>,
  sources: Given,
  wanted: Partial<Row>,
): Promise<Comparison<Row>> {
  const tables = await withTable(sources.tables, collection);
  for (let rows = await findRows(tables, collection, wanted); ; ) {
    await sources.own.log.refresh();
    const [first, ...twins] = rows as Row[];
    let found = await compareRow(collection, sources, first ?? wanted, first);
    for (const twin of twins) if (fits(found)) found = await compareRow(collection, sources, twin, twin);
    if (fits(found)) return found;
    const touched = ((await sources.underWay?.()) ?? []).flatMap((event) => collection.touchedBy?.(event) ?? []);
    if (touched.some((key) => differingColumns(found.wanted, key).length === 0))
      return { ...found, expected: { ...found.expected, isTolerated: true } };
    const before = rows;
    rows = await findRows(tables, collection, wanted);
    const isSame = before.every((row) => rows.some((one) => differingColumns(one, row).length === 0));
    if (isSame && rows.length === before.length) return found;
  }
}

async function compareRow<Row extends object, Given extends Sources>(
  collection: Collection<Row, Given>,
  sources: Given,
  wanted: Partial<Row>,
  stored: Row | undefined,
): Promise<Comparison<Row>> {
  const [older] = (await findRows(await withTable(sources.older, collection), collection, wanted)) as Row[];
  return { wanted, stored, expected: await collection.expect(wanted, { stored, older }, sources) };
}
