/** Builds records from a table's rows: rows with the same number are the holders of one record. */

import type { OldRecord } from "@attestry/core/client";
import type { Table } from "../table/table.ts";
import { isReason, type Reason } from "../words/reason.ts";
import type { Mapping } from "./mapping.ts";
import { mergeRows, type ReadRow } from "./merge-rows.ts";
import { type GatherOptions, longest, type RefusedRow, rowReader } from "./row-reader.ts";

export interface GatheredRecord {
  readonly rows: readonly number[];
  readonly record: OldRecord;
}

export interface Gathered {
  readonly records: readonly GatheredRecord[];
  readonly refused: readonly RefusedRow[];
}

interface Remarks {
  /** The rows of these records whose names were ambiguous, and were read as the mapping's `doubtfulNames` says. */
  readonly doubtful: readonly { readonly row: number; readonly number: string }[];
  /** Remarks about the table as a whole. */
  readonly notes: readonly Reason[];
}

export interface Gathering {
  /** How many record numbers the table has, including those of records that will be refused. */
  readonly total: number;
  /** Each step reads one row, and yields the records that this row completes, in the order of their first rows. */
  readonly steps: Generator<GatheredRecord[], Gathered & Remarks>;
}

/** @throws USAGE for a column that the table does not have; the steps do not throw it */
export function startGathering(table: Table, mapping: Mapping, options: GatherOptions = {}): Gathering {
  const { read, numbers: ofRows, notes } = rowReader(table, mapping, options);
  const lastRows = new Map<string, number>();
  for (const [at, number] of ofRows.entries()) lastRows.set(number, at);
  const records: GatheredRecord[] = [];
  const [refusedRows, refusedRecords]: [RefusedRow[], RefusedRow[]] = [[], []];
  const doubtful: { row: number; number: string }[] = [];
  const unfinished = new Map<string, ReadRow[]>();
  const numbers: string[] = []; // in the order of their first readable rows
  const broken = new Map<string, number>(); // by record number: its first row that cannot be imported

  function add(result: ReadRow | RefusedRow): void {
    if ("why" in result) {
      refusedRows.push(result);
      if (result.number !== undefined && !broken.has(result.number)) broken.set(result.number, result.row);
    } else {
      const rows = unfinished.get(result.number);
      if (rows !== undefined) rows.push(result);
      else {
        unfinished.set(result.number, [result]);
        numbers.push(result.number);
      }
    }
  }

  function finish(number: string): void {
    const rows = unfinished.get(number) as ReadRow[];
    unfinished.delete(number);
    const other = broken.get(number);
    const { isOwn = false } = mapping;
    const record: OldRecord | Reason =
      other === undefined ? mergeRows(rows, isOwn, options.hasHolders !== false) : ["with-broken", other];
    const checked = isReason(record) ? record : (findLarge(record) ?? record);
    if (isReason(checked)) refusedRecords.push(...rows.map(({ row }) => ({ row, number, why: checked })));
    else {
      records.push({ rows: rows.map(({ row }) => row), record: checked });
      for (const { row, wasInDoubt } of rows) if (wasInDoubt) doubtful.push({ row, number });
    }
  }

  function* steps(): Gathering["steps"] {
    const isComplete = (number: string | undefined, at: number): boolean =>
      number !== undefined && (lastRows.get(number) as number) <= at;
    let finished = 0;
    for (const [at, row] of table.rows.entries()) {
      const before = records.length;
      add(read(row, at));
      for (; isComplete(numbers[finished], at); finished++) finish(numbers[finished] as string);
      yield records.slice(before);
    }
    return { records, refused: [...refusedRows, ...refusedRecords], doubtful, notes };
  }

  return { total: lastRows.size, steps: steps() };
}

function findLarge({ fields = {} }: OldRecord): Reason | undefined {
  const [name] = Object.entries(fields).find(([, value]) => value.length > longest.field) ?? [];
  return name === undefined ? undefined : ["long-field", name, longest.field];
}
