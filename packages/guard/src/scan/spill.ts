/**
 * Reads a table into a temporary file, which returns its rows sorted by hashed key. So a scan needs the same memory
 * for any number of rows, writes its state in order, and holds the snapshot only while it reads.
 */
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import type { Layout, NamedSnapshot as Snapshot } from "../catalogue/named.ts";
import { usage } from "../settings.ts";
import type { Row } from "../sources/source.ts";
import { keyText } from "../state/cells.ts";
import type { Sorter } from "./sorter.ts";
import type { TableStep } from "./table.ts";

export interface ReadOptions {
  /** The maximum number of rows to read per second. */
  readonly rate: number | undefined;
  readonly signal: AbortSignal | undefined;
}

/** Adds each row to the sorter: its hashed key, and its values as a JSON array. */
export async function spillTable(
  snapshot: Snapshot,
  { layout, rows }: TableStep,
  sorter: Sorter,
  { rate, signal }: ReadOptions,
): Promise<void> {
  const textOf = keyReader(layout);
  const start = performance.now();
  let count = 0;
  for await (const batch of snapshot.rows(layout, Math.min(2000, Math.ceil((rate ?? 20_000) / 10)))) {
    for (const row of batch) sorter.add(rows.keyOf(textOf(row)), JSON.stringify(row));
    count += batch.length;
    const early = rate === undefined ? 0 : start + (1000 * count) / rate - performance.now();
    await (early > 0 ? sleep(early) : setImmediate());
    signal?.throwIfAborted();
  }
  sorter.end();
}

/** The indexes of the key's columns. */
export function keyPlacesOf({ key, columns }: Layout): number[] {
  return key.map((column) => columns.findIndex((one) => one.name === column));
}

/** Returns the function that gives a row's key as text. That function throws USAGE if a key column is null. */
export function keyReader(layout: Layout): (row: Row) => string {
  const { name, key } = layout;
  const places = keyPlacesOf(layout);
  return (row) => {
    const values = places.map((at) => row[at]);
    if (values.every((value) => typeof value === "string")) return keyText(values);
    throw usage(
      `A row of ${name} has null in its key (${key.join(", ")}). Give it a key, or choose another with --row-key.`,
    );
  };
}
