/**
 * A collection in a running notary. Reading compares the row with what is expected, as the audit does. Writing records
 * an event first, and then makes the rows that it touches the expected ones; after a crash, recovery does the same again.
 */
import type { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Proved } from "../map/own-state.ts";
import type { StoredItem } from "../map/stored-item.ts";
import type { Collection, OwnEvent, Sources } from "./collection.ts";
import { type Comparison, checkRow, examine, fits } from "./compare.ts";
import { apply } from "./repair.ts";
import { findRows, keyOf } from "./rows.ts";

/** Both methods throw as `LogState.read`. */
export interface Store<Row> {
  /** Undefined if it is proved absent. @throws UNAVAILABLE_MISMATCH, and raises the alarm */
  read(key: Partial<Row>): Promise<Proved<Row> | undefined>;
  /** For a row that an index has suggested. Raises the alarm, but leaves it to the caller to refuse. */
  check(stored: Row): Promise<Checked<Row>>;
}

export interface Checked<Row> {
  /** The row as it must be, as far as that is known. */
  readonly row: Proved<Row> | undefined;
  readonly refusal: AttestryError | undefined;
}

export function openStore<Row extends object, Given extends Sources>(
  collection: Collection<Row, Given>,
  sources: Given,
): Store<Row> {
  async function check(wanted: Partial<Row>, copy: Row | undefined): Promise<Checked<Row>> {
    const found = await checkRow(collection, sources, wanted, copy);
    const { stored, expected } = found;
    const isThere = expected.is === "present" || (expected.is === "any" && stored !== undefined);
    const row = isThere ? ({ ...stored, ...expected.row } as Proved<Row>) : undefined;
    const [item, { mismatches }] = [itemOf(collection, found), sources.own.log];
    if (expected.is === "lost" || expected.lacks !== undefined || !(fits(found) || expected.isTolerated))
      return { row, refusal: mismatches.report(item) };
    if (item.id !== undefined && fits(found)) mismatches.clear(item);
    return { row, refusal: undefined };
  }

  return {
    check: (stored) => check(stored, stored),
    async read(key) {
      const [stored] = (await findRows(await sources.tables(collection.schema), collection, key)) as Row[];
      const { row, refusal } = await check(stored ?? key, stored);
      if (refusal !== undefined) throw refusal;
      return row;
    },
  };
}

/** How often a row is written before it counts as unwritable. Only another notary's write makes it take more than one. */
const mostAttempts = 5;

/**
 * Writes the rows that an event in the log has changed. Durable when it resolves, and safe to repeat.
 * @throws UNAVAILABLE_MISMATCH if the database does not keep what is written; as `LogState.read`
 */
export async function applyEvent<Given extends Sources>(
  collections: readonly Collection<object, Given>[],
  sources: Given,
  event: OwnEvent,
): Promise<void> {
  for (const collection of collections)
    for (const key of collection.touchedBy?.(event) ?? [])
      for (let left = mostAttempts; ; left--) {
        const [found, tables] = [await examine(collection, sources, key), await sources.tables(collection.schema)];
        if (fits(found) || found.expected.is === "lost" || tables === undefined) break;
        if (left === 0) throw sources.own.log.mismatches.report(itemOf(collection, found));
        await tables
          .durably(() => apply(tables, collection, found))
          .catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined));
      }
}

function itemOf<Given extends Sources>(of: Collection<object, Given>, { wanted, expected }: Comparison): StoredItem {
  const item = of.item?.(expected.row, wanted) ?? { kind: of.table, id: Object.values(keyOf(of, wanted)).join(" ") };
  return { part: of.schema.name, ...item };
}
