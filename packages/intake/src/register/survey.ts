/** Finds the rows that are refused for their place in the table, before any value is read. */

import type { Row } from "../table/csv.ts";
import type { Table } from "../table/table.ts";
import type { Reason } from "../words/reason.ts";
import { follower } from "./continued-rows.ts";
import { continuedNumber } from "./ditto.ts";
import type { Mapping } from "./mapping.ts";
import { repeatsHeads, sectionFinder } from "./sections.ts";
import { strayFinder } from "./stray-rows.ts";

export interface Misfit {
  /** The record that is refused with the row. */
  readonly number?: string;
  readonly why: Reason;
}

/** Returns the rows that are no records, belong to another table, or continue a record without naming it, by row. */
export function surveyRows(
  table: Table,
  mapping: Mapping,
  hasHolders: boolean,
  numbers: readonly string[],
): Map<number, Misfit> {
  const whyElsewhere = sectionFinder(table, mapping);
  const whyStray = strayFinder(table, mapping, hasHolders, numbers);
  const records = follower(table, mapping, hasHolders);
  let known: ReadonlySet<string> | undefined;

  function misfitOf(row: Row, number: string, isApart: boolean): Misfit | undefined {
    const elsewhere = whyElsewhere(row, number, isApart);
    if (repeatsHeads(table, row)) return { why: ["repeats-heads"] };
    if (elsewhere !== undefined) return { ...(number !== "" && { number }), why: elsewhere };
    const named = continuedNumber(number);
    if (named !== undefined) {
      known ??= new Set(numbers);
      const above = named !== "" && known.has(named) ? named : records.above();
      return { ...(above !== undefined && { number: above }), why: ["ditto-number", number] };
    }
    if (!/[\p{L}\p{N}]/u.test(number)) {
      const above = records.continued(row);
      if (above === undefined) return number === "" ? undefined : { why: ["not-a-number", number] };
      return { number: above, why: ["continues", above] };
    }
    const why = whyStray(row, number, isApart);
    if (why !== undefined) return { why };
    records.pass(row, number);
    return undefined;
  }

  const misfits = new Map<number, Misfit>();
  let last = table.header?.rows.at(-1) ?? table.header?.skipped.at(-1) ?? 0; // the last row that may be a record
  for (const [at, row] of table.rows.entries()) {
    const misfit = misfitOf(row, numbers[at] ?? "", row.row > last + 1);
    if (misfit === undefined) last = row.row;
    else misfits.set(row.row, misfit);
  }
  return misfits;
}
