/** Collections whose rows have no entry in the log, but the notary's seal in their column `seal`. */
import { AttestryError } from "@attestry/core";
import type { AnyTables, Tables } from "@attestry/platform/internal/db";
import type { SealedContent } from "@attestry/platform/internal/keys";
import { checkWidths, deleteRows, readWidths, updateRows } from "@attestry/platform/internal/sql";
import type { Proved } from "../map/notary-state.ts";
import type { Collection, CollectionDeclaration, CollectionSources } from "./collection.ts";
import { createCollectionStore } from "./collection-store.ts";
import { findRows, rowKeyOf } from "./stored-rows.ts";

export interface SealedDeclaration<Row extends object> extends CollectionDeclaration<Row> {
  /** What the seal covers. */
  content(row: Omit<Row, "seal">): SealedContent;
  /** Whether the log says that the row has ended. Without this, a row that was deleted can be put back. */
  hasEnded?(row: Row, sources: CollectionSources): Promise<boolean>;
  /** Set if a row is removed only after its end is in the log. A running notary then ignores it without an alarm. */
  readonly isRemovedAfterEnd?: true;
}

export type SealedCollection<Row extends object> = SealedDeclaration<Row> & Collection<Row>;

export function defineSealedCollection<Row extends { readonly seal: string | null }>(
  declaration: SealedDeclaration<Row>,
): SealedCollection<Row> {
  return {
    ...declaration,
    trust: "sealed",
    async getExpectation(_target, { stored }, sources) {
      if (stored === undefined) return { status: "absent" };
      const { hasValidSeal, hasCurrentSeal = hasValidSeal } = sources;
      const content = declaration.content(stored);
      const seal = stored.seal ?? undefined;
      if (!(await hasCurrentSeal(content, seal)))
        return { status: "absent", isTolerated: await hasValidSeal(content, seal) };
      if (!(await declaration.hasEnded?.(stored, sources))) return { status: "any" };
      const finding = { problem: "older", description: "has ended by the log, but is stored again" } as const;
      return {
        status: "absent",
        finding,
        isTolerated: declaration.isRemovedAfterEnd === true && hasCurrentSeal !== hasValidSeal,
      };
    },
  };
}

/** Writes are durable when they resolve. */
export interface SealedStore<Row> {
  /** The rows with these values. One that has ended, or that the notary did not write, is left out. */
  find(values: Partial<Row>): Promise<Proved<Row>[]>;
  /** @throws CONFLICT_EXISTS; MALFORMED_REQUEST for a value that is wider than its column */
  add(row: Omit<Row, "seal">): Promise<void>;
  /** Adds all of them, or none. @throws as `add` */
  addAll(rows: readonly Omit<Row, "seal">[]): Promise<void>;
  /** Does nothing if the row has been removed. */
  update(row: Omit<Row, "seal">): Promise<void>;
  /** Resolves to whether the row existed, so that only one of two callers succeeds. */
  remove(key: Partial<Row>): Promise<boolean>;
}

export function createSealedStore<Row extends object>(
  collection: SealedCollection<Row>,
  sources: CollectionSources & { readonly seal: NonNullable<CollectionSources["seal"]> },
): SealedStore<Row> {
  const { schema, table } = collection;
  const { check } = createCollectionStore(collection, sources);
  const withSeal = async (row: Omit<Row, "seal">) => ({ ...row, seal: await sources.seal(collection.content(row)) });

  async function write<T>(change: (connection: Tables<AnyTables>) => Promise<T>): Promise<T> {
    const tables = await sources.tablesOf(schema);
    if (tables === undefined) throw new AttestryError("UNAVAILABLE_STORAGE", `${schema.title} does not exist.`);
    return tables.durably(() => change(tables));
  }

  async function addAll(rows: readonly Omit<Row, "seal">[]): Promise<void> {
    const values = await Promise.all(rows.map(withSeal));
    const widths = await readWidths(schema);
    for (const row of values) checkWidths(widths, table, row);
    await write(({ db }) => db.insertInto(table).values(values).execute());
  }

  return {
    async find(values) {
      const stored = (await findRows(await sources.tablesOf(schema), collection, values)) as Row[];
      return (await Promise.all(stored.map(check))).flatMap(({ row }) => (row === undefined ? [] : [row]));
    },
    add: (row) => addAll([row]),
    addAll,
    async update(row) {
      const values = await withSeal(row);
      await write((connection) => updateRows(connection, table, rowKeyOf(collection, row), values));
    },
    remove: async (key) => (await write((connection) => deleteRows(connection, table, rowKeyOf(collection, key)))) > 0,
  };
}
