/** Compares a table's rows with the stored ones, bucket by bucket, and stores the differences. */
import { setImmediate } from "node:timers/promises";
import { usage } from "../settings.ts";
import type { Row } from "../sources/source.ts";
import { type CellSource, hasValue, isKnown, makeCells } from "../state/cells.ts";
import type { Version } from "../state/rows.ts";
import { hashRows } from "../state/tree.ts";
import type { Bucket, ComparedRows, NewRows } from "./bucket.ts";
import { hashHere, hashOnTwoThreads } from "./buckets.ts";
import { pack, unpack } from "./packed.ts";
import { release, type Sorter } from "./sorter.ts";
import { keyPlacesOf, keyReader } from "./spill.ts";
import type { Step, TableStep } from "./table.ts";

/** The fewest rows for which a second thread is used. A smaller table is hashed faster than a thread starts. */
const fewestForThread = 30_000;

interface Task {
  readonly prefix: string;
  /** The bucket's stored rows. They must not be used until their hash is checked. */
  readonly versions: readonly Version[];
  readonly bucket: Bucket;
}

/** @param by `missed` if the replication stream was complete, so that any difference found here bypassed it */
export async function compareTable(
  { number, keep }: Step,
  table: TableStep,
  sorter: Sorter,
  { by, signal }: { readonly by: "scan" | "missed"; readonly signal: AbortSignal | undefined },
): Promise<void> {
  const { layout, columns, rows } = table;
  const names = layout.columns.map(({ name }) => name);
  /** For each column, its index in the stored rows, or -1. */
  const places = names.map((name) => columns?.findIndex((column) => column.name === name) ?? -1);
  const isSameLayout = columns?.length === names.length && places.every((place, at) => place === at);
  const textOf = keyReader(layout);

  function* tasks(): Generator<Task> {
    const shape = { width: names.length, keyPlaces: keyPlacesOf(layout), keep, isSameLayout };
    const occupied = rows.occupied();
    for (const [prefix, lines] of sorter.buckets()) {
      if (lines === undefined && !occupied.has(prefix)) continue;
      const versions = occupied.has(prefix) ? rows.unchecked(prefix) : [];
      const stored = columns === undefined ? undefined : pack(versions);
      yield { prefix, versions, bucket: { ...shape, lines: lines ?? new Uint8Array(), stored } };
    }
  }

  function refuseTwins(text: string): never {
    const cure = "Remove one, or choose another key with --row-key.";
    throw usage(`Two rows of ${layout.name} have the same key (${layout.key.join(", ")} = ${text}). ${cure}`);
  }

  function storeNew(prefix: string, made: NewRows): void {
    let [at, previous] = [0, ""];
    for (const { key, cells } of unpack(made.rows)) {
      const text = made.texts[at] as string;
      if (key === previous) refuseTwins(text);
      rows.replace(undefined, { key, text, since: number, cells, kept: made.kept[at++] ?? null });
      previous = key;
    }
    rows.settle(prefix, () => made.hash);
    release(made.rows.bytes);
  }

  function add(key: string, json: string): Version {
    const row: Row = JSON.parse(json);
    const added = { key, text: textOf(row), since: number, cells: makeCells(row), kept: keep ? json : null };
    const values = new Map(names.map((name, at) => [name, row[at] ?? null]));
    table.judge({ key, text: added.text, before: undefined, values, by });
    rows.replace(undefined, added);
    return added;
  }

  function change(before: Version, json: string): Version {
    const { key, cells } = before;
    const row: Row = JSON.parse(json);
    const sources = row.map((value, at): CellSource => {
      const place = places[at] as number;
      return place >= 0 && hasValue(cells, place, value) ? place : value;
    });
    const values = new Map<string, string | null>();
    for (const [at, place] of places.entries())
      if (typeof sources[at] !== "number" && place >= 0 && isKnown(cells, place))
        values.set(names[at] as string, row[at] ?? null);
    const after = { key, text: textOf(row), since: number, cells: makeCells(sources, cells), kept: keep ? json : null };
    if (values.size > 0) table.judge({ key, text: after.text, before, values, by });
    rows.replace(before, after);
    return after;
  }

  function storeDifferences({ prefix, versions }: Task, { keys, values, isUnchanged, storedHash }: ComparedRows): void {
    rows.check(prefix, storedHash);
    const stored = new Map(versions.map((version) => [version.key, version]));
    const current: Version[] = [];
    for (const [at, key] of keys.entries()) {
      if (key === keys[at - 1]) refuseTwins((current.at(-1) as Version).text);
      const [before, json = null] = [stored.get(key), values[at]];
      stored.delete(key);
      if (before === undefined) current.push(add(key, json as string));
      else if (!isUnchanged[at]) current.push(change(before, json as string));
      else {
        if (json !== before.kept) rows.keep(key, json);
        current.push(before);
      }
    }
    for (const before of stored.values()) {
      table.judge({ key: before.key, text: before.text, before, values: undefined, by });
      rows.replace(before, undefined);
    }
    rows.settle(prefix, () => hashRows(current));
  }

  let paused = performance.now();
  for await (const [task, hashed] of (sorter.count() < fewestForThread ? hashHere : hashOnTwoThreads)(tasks())) {
    if ("rows" in hashed) storeNew(task.prefix, hashed);
    else storeDifferences(task, hashed);
    if (performance.now() - paused < 20) continue;
    await setImmediate();
    signal?.throwIfAborted();
    paused = performance.now();
  }
}
