/** Applies the changes from PostgreSQL's replication stream to the stored rows, one write at a time. */
import { type CellSource, hasValue, isKnown, keyText, makeCells } from "../state/cells.ts";
import type { Version } from "../state/rows.ts";
import type { Tuple } from "../stream/pgoutput.ts";
import type { Streamed } from "../stream/slot.ts";
import type { Step, TableStep } from "./table.ts";

/** A row's values from the stream, by column name. The stream leaves out generated columns. */
type Sent = ReadonlyMap<string, Tuple[number]>;

/** Returns a handler for the stream's messages. @param tables the guarded tables, by PostgreSQL object id */
export function follower(step: Step, tables: ReadonlyMap<number, TableStep>): (message: Streamed, xid: number) => void {
  const sentColumns = new Map<number, readonly string[]>();
  const compared = (relation: number): TableStep[] =>
    [tables.get(relation) ?? []].flat().filter(({ columns }) => columns);
  return (message, xid) => {
    if (message.kind === "relation") sentColumns.set(message.relation, message.columns);
    else if (message.kind === "truncate") {
      for (const table of message.relations.flatMap(compared))
        for (const prefix of [...table.rows.occupied()].sort())
          for (const version of table.rows.bucket(prefix)) remove(table, version, xid);
    } else {
      const names = sentColumns.get(message.relation) ?? [];
      const named = (tuple: Tuple | undefined): Sent | undefined =>
        tuple && new Map(names.map((name, at) => [name, tuple[at]]));
      for (const table of compared(message.relation))
        write(step, table, named(message.before), named(message.after), xid);
    }
  };
}

function remove(table: TableStep, before: Version, xid: number): void {
  table.judge({ key: before.key, text: before.text, before, values: undefined, by: xid });
  table.rows.replace(before, undefined);
}

/**
 * The row's key as text. Undefined if the key's columns had other names when the row was written; the next scan then
 * finds the change.
 */
function keyOf({ layout }: TableStep, sent: Sent | undefined, otherwise?: Sent): string | undefined {
  const values = layout.key.map((name) => sent?.get(name) ?? otherwise?.get(name));
  return values.every((value) => typeof value === "string") ? keyText(values) : undefined;
}

function write(step: Step, table: TableStep, was: Sent | undefined, is: Sent | undefined, xid: number): void {
  const { rows, columns = [] } = table;
  const [oldText, text] = [keyOf(table, was ?? is), is && keyOf(table, is, was)];
  const old = oldText === undefined ? undefined : rows.get(rows.keyOf(oldText));
  if (old !== undefined && oldText !== text) remove(table, old, xid);
  if (is === undefined || text === undefined) return;
  const key = rows.keyOf(text);
  const before = oldText === text ? old : rows.get(key);
  const oldValues: Tuple = old?.kept ? JSON.parse(old.kept) : [];
  const values = new Map<string, string | null>();
  const sources = columns.map(({ name }, at): CellSource => {
    const value = is.get(name);
    if (value === undefined) return is.has(name) && old !== undefined ? at : undefined;
    if (before !== undefined && hasValue(before.cells, at, value)) return before === old ? at : value;
    if (before === undefined || isKnown(before.cells, at)) values.set(name, value);
    return value;
  });
  if (before !== undefined && values.size === 0) return;
  const kept = step.keep
    ? JSON.stringify(
        sources.map((source, at) =>
          typeof source === "number" ? (is.get(columns[at]?.name ?? "") ?? oldValues[at]) : source,
        ),
      )
    : null;
  table.judge({ key, text, before, values, by: xid });
  rows.replace(before, { key, text, since: step.number, cells: makeCells(sources, old?.cells), kept });
}
