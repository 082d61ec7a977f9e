/**
 * Reads a table into temporary tables, from which SQLite gives its rows in the order of the map. So a scan needs the same
 * memory for any number of rows, writes its state in order, and holds the snapshot only while it reads.
 */
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { usage } from "../settings.ts";
import type { Row, Snapshot } from "../sources/source.ts";
import { keyText } from "../state/cells.ts";
import type { State } from "../state/state.ts";
import type { TableStep } from "./table.ts";

/** A row's key in the map, and its values as a JSON array. */
export type Spilled = readonly [key: string, values: string];

export interface ReadOptions {
  /** The most rows in a second. */
  readonly rate: number | undefined;
  readonly signal: AbortSignal | undefined;
}

/** One temporary table for each first digit of a key, so that no sort keeps the process from answering for long. */
const digits = [..."0123456789abcdef"];

/** Within the state's transaction. @param id tells the tables of a scan apart @returns the rows, to be read once */
export async function spillTable(
  { db }: State,
  id: number,
  snapshot: Snapshot,
  { layout, rows }: TableStep,
  { rate, signal }: ReadOptions,
): Promise<Iterable<Spilled>> {
  const names = digits.map((digit) => `temp.spill_${id}_${digit}`);
  for (const name of names) db.exec(`CREATE TABLE ${name} (key, cells)`);
  const inserts = new Map(names.map((name, at) => [digits[at], db.prepare(`INSERT INTO ${name} VALUES (?, ?)`)]));
  const textOf = keyReader(layout);
  const start = performance.now();
  let count = 0;
  for await (const batch of snapshot.rows(layout, Math.min(2000, Math.ceil((rate ?? 20_000) / 10)))) {
    for (const row of batch) {
      const key = rows.keyOf(textOf(row));
      inserts.get(key[0])?.run(key, JSON.stringify(row));
    }
    count += batch.length;
    const early = rate === undefined ? 0 : start + (1000 * count) / rate - performance.now();
    await (early > 0 ? sleep(early) : setImmediate());
    signal?.throwIfAborted();
  }
  return (function* sorted(): Generator<Spilled> {
    for (const name of names) {
      const select = db.prepare(`SELECT key, cells FROM ${name} ORDER BY key`);
      select.setReturnArrays(true);
      yield* select.iterate() as Iterable<unknown> as Iterable<Spilled>;
      db.exec(`DROP TABLE ${name}`);
    }
  })();
}

/** Returns the function that gives a row's key as text. It throws USAGE for a key with an empty column. */
export function keyReader({ name, key, columns }: TableStep["layout"]): (row: Row) => string {
  const places = key.map((column) => columns.findIndex((one) => one.name === column));
  return (row) => {
    const values = places.map((at) => row[at]);
    if (values.every((value) => typeof value === "string")) return keyText(values);
    throw usage(
      `A row of ${name} has null in its key (${key.join(", ")}). Give it a key, or choose another with --row-key.`,
    );
  };
}
