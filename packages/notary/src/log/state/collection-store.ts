/**
 * A collection in a running notary. Reading compares the row with what is expected, as the audit does. Writing records
 * an event first, and then makes the rows that it touches the expected ones; after a crash, recovery does the same again.
 */
import type { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { checkWidths, findOversized, isTooWideError, readWidths } from "@attestry/platform/internal/sql";
import type { Proved } from "../map/notary-state.ts";
import type { StoredItem } from "../map/stored-item.ts";
import type { Collection, CollectionSources, NotaryEvent } from "./collection.ts";
import { checkRow, compareCurrentRow, findUnstorable, isAsExpected, type RowComparison } from "./compare-rows.ts";
import { applyDifference } from "./repair-collections.ts";
import { findRows, rowKeyOf } from "./stored-rows.ts";

/** Both methods throw as `LogState.read`. */
export interface CollectionStore<Row> {
  /** Undefined if it is proved absent. @throws UNAVAILABLE_MISMATCH, and raises the alarm */
  read(key: Partial<Row>): Promise<Proved<Row> | undefined>;
  /** For a row that an index has suggested. Raises the alarm, but leaves it to the caller to refuse. */
  check(stored: Row): Promise<CheckedRow<Row>>;
}

export interface CheckedRow<Row> {
  /** The row as it must be, as far as that is known. */
  readonly row: Proved<Row> | undefined;
  readonly refusal: AttestryError | undefined;
}

export function createCollectionStore<Row extends object, TSources extends CollectionSources>(
  collection: Collection<Row, TSources>,
  sources: TSources,
): CollectionStore<Row> {
  async function check(target: Partial<Row>, copy: Row | undefined): Promise<CheckedRow<Row>> {
    const comparison = await checkRow(collection, sources, target, copy);
    const { stored, expected } = comparison;
    const isPresent = expected.status === "present" || (expected.status === "any" && stored !== undefined);
    const row = isPresent ? ({ ...stored, ...expected.row } as Proved<Row>) : undefined;
    const item = itemOf(collection, comparison);
    const { mismatches } = sources.notaryState.log;
    if (
      expected.status === "lost" ||
      expected.missingData !== undefined ||
      // If the database cannot store a row that the log has, there is no alarm: the feature uses the log's row.
      !(isAsExpected(comparison) || expected.isTolerated || (await findUnstorable(collection, sources, comparison)))
    )
      return { row, refusal: mismatches.report(item) };
    if (item.id !== undefined && isAsExpected(comparison)) mismatches.clear(item);
    return { row, refusal: undefined };
  }

  return {
    check: (storedRow) => check(storedRow, storedRow),
    async read(key) {
      const [stored] = (await findRows(await sources.tablesOf(collection.schema), collection, key)) as Row[];
      const { row, refusal } = await check(stored ?? key, stored);
      if (refusal !== undefined) throw refusal;
      return row;
    },
  };
}

/**
 * Call it before the event is logged.
 * @throws MALFORMED_REQUEST if the event gives a row a new value that its column cannot hold
 */
export async function checkEventFits<TSources extends CollectionSources>(
  collections: readonly Collection<object, TSources>[],
  sources: TSources,
  event: NotaryEvent,
): Promise<void> {
  for (const collection of collections)
    for (const row of (collection.rowsWrittenBy ?? collection.keysChangedBy)?.(event) ?? []) {
      const { schema, table } = collection;
      const widths = await readWidths(schema);
      if (findOversized(widths, table, row) === undefined) continue;
      const { stored = {}, expected } = await compareCurrentRow(collection, sources, rowKeyOf(collection, row));
      checkWidths(widths, table, row, [stored, expected.row ?? {}]);
    }
}

/**
 * How often a row is written before it counts as unwritable. More than one attempt is needed only if another notary
 * writes the row too.
 */
const maxAttempts = 5;

/**
 * Writes the rows that an event in the log has changed. Durable when it resolves, and safe to repeat. A row that the
 * database refuses as too wide is left to the audit: no repetition can store it, and the event must not stop each start.
 * @throws UNAVAILABLE_MISMATCH if the database does not keep what is written; as `LogState.read`
 */
export async function applyEvent<TSources extends CollectionSources>(
  collections: readonly Collection<object, TSources>[],
  sources: TSources,
  event: NotaryEvent,
): Promise<void> {
  for (const collection of collections)
    for (const key of collection.keysChangedBy?.(event) ?? [])
      for (let attemptsLeft = maxAttempts; ; attemptsLeft--) {
        const comparison = await compareCurrentRow(collection, sources, key);
        const tables = await sources.tablesOf(collection.schema);
        if (isAsExpected(comparison) || comparison.expected.status === "lost" || tables === undefined) break;
        if (attemptsLeft === 0) throw sources.notaryState.log.mismatches.report(itemOf(collection, comparison));
        const isRefused = await tables
          .durably(() => applyDifference(tables, collection, comparison))
          .catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined))
          .then(() => false, fallbackIf(isTooWideError, true));
        if (isRefused) break;
      }
}

function itemOf<TSources extends CollectionSources>(
  collection: Collection<object, TSources>,
  { target, expected }: RowComparison,
): StoredItem {
  const item = collection.storedItemOf?.(expected.row, target) ?? {
    kind: collection.table,
    id: Object.values(rowKeyOf(collection, target)).join(" "),
  };
  return { part: collection.schema.name, ...item };
}
