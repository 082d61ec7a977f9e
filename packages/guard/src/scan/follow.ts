/**
 * Applies the changes from PostgreSQL's replication stream to the stored rows, one write at a time. A stored cell
 * changes only to a value that the stream sent. It becomes unknown only if the source computes it, and no rule fixes it.
 */
import { type GuardedColumn, successorsOf } from "../catalogue/layout.ts";
import type { Row } from "../sources/source.ts";
import { type CellSource, hasValue, isKnown, keyText, makeCells } from "../state/cells.ts";
import type { Version } from "../state/rows.ts";
import type { Tuple } from "../stream/pgoutput.ts";
import type { Streamed } from "../stream/slot.ts";
import type { Keying } from "./spill.ts";
import type { Step, Stored, TableStep } from "./table.ts";

export interface Followed {
  readonly table: TableStep & { readonly stored: Stored };
  /** That of the stored rows. */
  readonly keying: Keying;
  /** Set when a write could not be applied whole, as if a column had another name at that time. */
  isLossy: boolean;
}

/** For each stored column: the column that continues it, and its index in the stream's tuples, or -1. */
type Sent = readonly { readonly column: GuardedColumn | undefined; readonly at: number }[];

/** Returns a handler for the stream's messages. @param tables by PostgreSQL's object id */
export function follower(step: Step, tables: ReadonlyMap<number, Followed>): (message: Streamed, xid: number) => void {
  const sent = new Map<number, Sent>();
  return (message, xid) => {
    if (message.kind === "truncate") {
      for (const { table } of message.relations.flatMap((relation) => tables.get(relation) ?? []))
        for (const prefix of [...table.rows.occupied()].sort())
          for (const version of table.rows.bucket(prefix)) remove(table, version, xid);
      return;
    }
    const followed = tables.get(message.relation);
    if (followed === undefined) return;
    if (message.kind === "relation") sent.set(message.relation, placesOf(followed, message.columns));
    else write(step, followed, sent.get(message.relation) ?? [], message, xid);
  };
}

function placesOf({ table: { layout, stored } }: Followed, names: readonly string[]): Sent {
  const storedNames = stored.columns.map(({ name }) => name);
  return successorsOf(layout, stored.columns, storedNames).map((successor, place) => {
    const column = layout.columns[successor];
    const at = names.indexOf(storedNames[place] as string);
    return { column, at: at >= 0 || column === undefined ? at : names.indexOf(column.name) };
  });
}

function remove(table: TableStep, before: Version, xid: number): void {
  table.judge({ key: before.key, text: before.text, before, values: undefined, by: xid });
  table.rows.replace(before, undefined);
}

/** The row's key as text. Undefined if the stream did not send all of it. */
function keyOf(
  { table: { stored }, keying }: Followed,
  sent: Sent,
  tuple?: Tuple,
  otherwise?: Tuple,
): string | undefined {
  const values: Row = stored.table.key.map((name) => {
    const at = sent[stored.columns.findIndex((column) => column.name === name)]?.at ?? -1;
    return tuple?.[at] ?? otherwise?.[at] ?? null;
  });
  return values.includes(null) ? undefined : keyText((keying.respell?.(values) ?? values) as string[]);
}

function write(step: Step, followed: Followed, sent: Sent, row: Extract<Streamed, { kind: "row" }>, xid: number): void {
  const { table } = followed;
  const { rows, stored } = table;
  const { before: was, after: is } = row;
  const [oldText, text] = [keyOf(followed, sent, was ?? is), is && keyOf(followed, sent, is, was)];
  const old = oldText === undefined ? undefined : rows.get(rows.keyOf(oldText));
  if (is === undefined ? old === undefined : text === undefined || oldText === undefined) {
    followed.isLossy = true;
    return;
  }
  if (old !== undefined && oldText !== text) remove(table, old, xid);
  if (is === undefined || text === undefined) return;
  const key = rows.keyOf(text);
  const before = oldText === text ? old : rows.get(key);
  const earlier = before ?? old;
  const values = new Map<string, string | null>();
  const sources = sent.map(({ column, at }, place): CellSource => {
    const unchanged = earlier && place;
    const value = is[at];
    if (column === undefined) return unchanged;
    if (column.contentOf !== undefined) return values.has(column.contentOf) ? undefined : unchanged;
    if (at < 0 && (stored.columns[place]?.isGenerated ?? column.isGenerated))
      return before !== undefined && table.rules.fixed.has(column.name) ? place : undefined;
    if (at < 0) followed.isLossy = true;
    if (value === undefined) return unchanged;
    if (
      before !== undefined &&
      (hasValue(before.cells, place, value) || table.isRespelled(before.cells, column, value))
    )
      return place;
    if (before === undefined || isKnown(before.cells, place)) values.set(column.name, value);
    return value;
  });
  if (before !== undefined && values.size === 0) return;
  const oldValues: Tuple = earlier?.kept ? JSON.parse(earlier.kept) : [];
  const keptOf = (source: CellSource, place: number): Tuple[number] => {
    if (typeof source !== "number") return source;
    // A fixed column that the source computes keeps its cell until the next scan, but must not be proved from here.
    return sent[place]?.column?.isGenerated ? undefined : (oldValues[place] ?? is[sent[place]?.at ?? -1]);
  };
  const kept = step.keep ? JSON.stringify(sources.map(keptOf)) : null;
  table.judge({ key, text, before, values, by: xid });
  rows.replace(before, { key, text, since: step.number, cells: makeCells(sources, earlier?.cells), kept });
}
