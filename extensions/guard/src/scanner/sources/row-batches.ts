/** What drivers do with rows that they have read themselves. */
import { maxBatchChars, type Row, rowLengthOf, type Snapshot, type SourceTable, type ValueCount } from "./snapshot.ts";

/** Returns a function that takes a row, and gives a batch once it is full. Without a row it gives the rest. */
export function createBatcher(batchSize: number): (row?: Row) => Row[] | undefined {
  let batch: Row[] = [];
  let length: number = 0;
  return (row) => {
    length += row === undefined ? 0 : rowLengthOf(row);
    if (row !== undefined && batch.push(row) < batchSize && length < maxBatchChars) return undefined;
    const fullBatch = batch;
    [batch, length] = [[], 0];
    return fullBatch;
  };
}

export function* batchesOf(rows: Iterable<Row>, batchSize: number): Generator<Row[]> {
  const addToBatch = createBatcher(batchSize);
  for (const row of rows) {
    const batch = addToBatch(row);
    if (batch !== undefined) yield batch;
  }
  yield addToBatch() ?? [];
}

/** Counts the texts of the rows' first column. */
export async function countMatches(rows: Iterable<Row> | AsyncIterable<Row>): Promise<ValueCount[]> {
  const counts = new Map<string, number>();
  for await (const [text] of rows) if (text != null) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts].map(([text, count]) => ({ text, rowCount: count }));
}

/** The readers of a source that is in memory. @param select returns these columns of all rows */
export function createMemoryReaders(
  select: (table: SourceTable, columns: readonly string[]) => Row[],
): Pick<Snapshot, "readRows" | "findRows" | "countRows"> {
  const selectAll = (table: SourceTable): Row[] =>
    select(
      table,
      table.columns.map(({ name }) => name),
    );
  return {
    async *readRows(table, batchSize) {
      yield* batchesOf(selectAll(table), batchSize);
    },
    findRows: async (table) => selectAll(table),
    countRows: async (table, column) => select(table, column ? [column] : []).filter(([text]) => text !== null).length,
  };
}
