/** Compares a table's rows with the stored ones, bucket by bucket, and stores the differences. */
import { setImmediate } from "node:timers/promises";
import { usage } from "../settings.ts";
import type { Row } from "../sources/source.ts";
import { type CellSource, hasValue, isKnown, makeCells } from "../state/cells.ts";
import type { Version } from "../state/rows.ts";
import { bucketsOf, withCells } from "./buckets.ts";
import type { Sorter } from "./sorter.ts";
import { keyReader } from "./spill.ts";
import type { Step, TableStep } from "./table.ts";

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

  function add(key: string, json: string, cells: Buffer | undefined): Version {
    const row: Row = JSON.parse(json);
    const added = { key, text: textOf(row), since: number, cells: cells ?? makeCells(row), kept: keep ? json : null };
    if (columns !== undefined) {
      const values = new Map(names.map((name, at) => [name, row[at] ?? null]));
      table.judge({ key, text: added.text, before: undefined, values, by });
    }
    rows.replace(undefined, added);
    return added;
  }

  function compare(before: Version, json: string): Version {
    const { key, cells } = before;
    const row: Row = JSON.parse(json);
    const kept = keep ? json : null;
    const sources = row.map((value, at): CellSource => {
      const place = places[at] as number;
      return place >= 0 && hasValue(cells, place, value) ? place : value;
    });
    if (isSameLayout && sources.every((source) => typeof source === "number")) {
      if (kept !== before.kept) rows.keep(key, kept);
      return before;
    }
    const values = new Map<string, string | null>();
    for (const [at, place] of places.entries())
      if (typeof sources[at] !== "number" && place >= 0 && isKnown(cells, place))
        values.set(names[at] as string, row[at] ?? null);
    const after = { key, text: textOf(row), since: number, cells: makeCells(sources, cells), kept };
    if (values.size > 0) table.judge({ key, text: after.text, before, values, by });
    rows.replace(before, after);
    return after;
  }

  let paused = performance.now();
  const buckets = bucketsOf(sorter);
  for await (const { prefix, found, cellsAt } of columns === undefined ? withCells(buckets) : buckets) {
    const stored = new Map(rows.bucket(prefix).map((version) => [version.key, version]));
    const current: Version[] = [];
    for (const [at, [key, json]] of found.entries()) {
      if (current.at(-1)?.key === key) {
        const which = `${layout.key.join(", ")} = ${current.at(-1)?.text}`;
        throw usage(
          `Two rows of ${layout.name} have the same key (${which}). Remove one, or choose another key with --row-key.`,
        );
      }
      const before = stored.get(key);
      stored.delete(key);
      current.push(before === undefined ? add(key, json, cellsAt?.(at)) : compare(before, json));
    }
    for (const before of stored.values()) {
      table.judge({ key: before.key, text: before.text, before, values: undefined, by });
      rows.replace(before, undefined);
    }
    rows.settle(prefix, current);
    if (performance.now() - paused < 20) continue;
    await setImmediate();
    signal?.throwIfAborted();
    paused = performance.now();
  }
}
