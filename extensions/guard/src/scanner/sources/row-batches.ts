/** What drivers do with rows that they have read themselves. */
import { maxBatchChars, type Row, rowLengthOf, type ValueCount } from "./snapshot.ts";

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
