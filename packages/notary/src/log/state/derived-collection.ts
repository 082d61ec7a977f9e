/**
 * Collections whose rows are carried by the notary's events, so that a feature needs to declare nothing else. Each such
 * event states the next version of the fact `rows TABLE`. So two changes cannot overtake each other, and a lost event
 * still shows which table it changed.
 */
import type { CborValue } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import type { AnyRow } from "@attestry/platform/internal/sql";
import { type Fact, nextFactVersion, type Proved } from "../map/notary-state.ts";
import type { Collection, CollectionDeclaration, CollectionSources, NotaryEvent } from "./collection.ts";
import { type CollectionStore, createCollectionStore } from "./collection-store.ts";
import { rowKeyOf, serializeKey } from "./stored-rows.ts";

interface RowWrite {
  readonly table: string;
  readonly key: AnyRow;
  /** Undefined for a removal. */
  readonly row: AnyRow | undefined;
  readonly entryIndex: number;
}

/** For each table: how many events have changed it, and the last change under each key. */
export type WritesByTable = Map<string, { count: number; readonly rows: Map<string, RowWrite> }>;

export interface DerivedSources extends CollectionSources {
  /** The changes that the known events carry, and the entries whose events are lost. */
  readHistory(): Promise<{ readonly writtenRows: WritesByTable; readonly lostEntries: readonly number[] }>;
}

/** What an event must have to carry a change. The row is written when that event is recorded. */
export interface RowChange {
  readonly details: Readonly<Record<string, CborValue>>;
  readonly statedFacts: readonly StatedFact[];
}

/** All methods throw as `CollectionStore.read`. */
export interface DerivedStore<Row> extends CollectionStore<Row> {
  /** All rows: none can be missing. */
  list(): Promise<Proved<Row>[]>;
  /**
   * All rows as the log's events have written them. It reads no stored row, so it notices no edit of one. Use it to
   * choose and count rows, and `read` those that are shown.
   */
  listLogged(): Promise<Row[]>;
  /** How many events have changed the table. What was computed from `listLogged` holds while this stays the same. */
  countChanges(): Promise<number>;
  preparePut(row: Row): Promise<RowChange>;
  prepareRemove(key: Partial<Row>): Promise<RowChange>;
}

const noSecret = new Uint8Array();

async function readVersion(
  { table }: CollectionDeclaration<object>,
  { notaryState }: CollectionSources,
): Promise<Fact> {
  return (await notaryState.factStore(noSecret).read([`rows ${table}`]))[0] as Fact;
}

export type DerivedCollection<Row extends object> = Collection<Row, DerivedSources> & { readonly isEventSourced: true };

export function defineDerivedCollection<Row extends object>(
  declaration: CollectionDeclaration<Row>,
): DerivedCollection<Row> {
  const { table } = declaration;
  return {
    ...declaration,
    trust: "derived",
    isEventSourced: true,
    keysChangedBy: (event) =>
      writesOf(event).flatMap((write) => (write.table === table ? [write.key as Partial<Row>] : [])),
    rowsWrittenBy: (event) =>
      writesOf(event).flatMap((write) => (write.table === table && write.row ? [write.row as Partial<Row>] : [])),
    async *requiredRows(sources) {
      for (const { key } of (await sources.readHistory()).writtenRows.get(table)?.rows.values() ?? [])
        yield key as Partial<Row>;
    },
    async getExpectation(target, _copies, sources) {
      if (await hasLostChange(declaration, sources))
        return { status: "lost", isTolerated: true, missingData: `a change of the table ${table}` }; // the lost event is named
      const { writtenRows } = await sources.readHistory();
      const { row, entryIndex } = writtenRows.get(table)?.rows.get(serializeKey(rowKeyOf(declaration, target))) ?? {};
      const location = entryIndex === undefined ? {} : { entry: entryIndex };
      return row === undefined
        ? { status: "absent", at: location }
        : { status: "present", row: row as Partial<Row>, at: location };
    },
  };
}

async function hasLostChange(declaration: CollectionDeclaration<object>, sources: DerivedSources): Promise<boolean> {
  const { writtenRows, lostEntries } = await sources.readHistory();
  return (
    lostEntries.length > 0 &&
    (await readVersion(declaration, sources)).version > (writtenRows.get(declaration.table)?.count ?? 0)
  );
}

export function createDerivedStore<Row extends object>(
  collection: DerivedCollection<Row>,
  sources: DerivedSources,
): DerivedStore<Row> {
  const store = createCollectionStore(collection, sources);
  const { schema, table } = collection;
  const encode = (row: object): CborValue => new Map(Object.entries(row));

  async function prepareChange(key: Partial<Row>, row: Row | undefined): Promise<RowChange> {
    await sources.notaryState.log.refresh();
    const version = await readVersion(collection, sources);
    await store.read(key); // an edited row is not overwritten: the repair keeps it as evidence
    return {
      details: { write: [table, encode(rowKeyOf(collection, key)), row === undefined ? null : encode(row)] },
      statedFacts: [nextFactVersion(noSecret, version, new Uint8Array(32))],
    };
  }

  async function checkNoChangeIsLost(): Promise<void> {
    if (await hasLostChange(collection, sources))
      throw sources.notaryState.log.mismatches.report({ part: schema.name, kind: table });
  }

  return {
    ...store,
    preparePut: (row) => prepareChange(row, row),
    prepareRemove: (key) => prepareChange(key, undefined),
    async listLogged() {
      await checkNoChangeIsLost();
      const writes = (await sources.readHistory()).writtenRows.get(table)?.rows.values() ?? [];
      return [...writes].flatMap(({ row }) => (row === undefined ? [] : [row as Row]));
    },
    async countChanges() {
      await checkNoChangeIsLost();
      return (await sources.readHistory()).writtenRows.get(table)?.count ?? 0;
    },
    async list() {
      await checkNoChangeIsLost();
      const rows: (Proved<Row> | undefined)[] = [];
      for await (const key of collection.requiredRows?.(sources) ?? []) rows.push(await store.read(key));
      return rows.filter((row) => row !== undefined);
    },
  };
}

/** Adds the change that an event carries, if any. */
export function addWrites(writesByTable: WritesByTable, event: NotaryEvent): void {
  for (const write of writesOf(event)) {
    const tableWrites = writesByTable.get(write.table) ?? { count: 0, rows: new Map<string, RowWrite>() };
    writesByTable.set(write.table, tableWrites);
    tableWrites.count += 1;
    if (write.entryIndex > (tableWrites.rows.get(serializeKey(write.key))?.entryIndex ?? -1))
      tableWrites.rows.set(serializeKey(write.key), write);
  }
}

export function writesOf({ details, entryIndex }: NotaryEvent): RowWrite[] {
  const { write } = details;
  const [table, key, row] = Array.isArray(write) ? write : [];
  if (typeof table !== "string" || !(key instanceof Map)) return [];
  return [
    { table, key: Object.fromEntries(key), row: row instanceof Map ? Object.fromEntries(row) : undefined, entryIndex },
  ];
}
