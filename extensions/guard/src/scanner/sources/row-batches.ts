/** What drivers do with rows that they have read themselves. */
import { maxBatchChars, type Row, rowLengthOf, type Snapshot, type SourceTable, type ValueCount } from "./snapshot.ts";

export async function* batchesOf(rows: Iterable<Row> | AsyncIterable<Row>, batchSize: number): AsyncGenerator<Row[]> {
  let batch: Row[] = [];
  let length = 0;
  for await (const row of rows) {
    batch.push(row);
    length += rowLengthOf(row);
    if (batch.length < batchSize && length < maxBatchChars) continue;
    yield batch;
    [batch, length] = [[], 0];
  }
  yield batch;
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
