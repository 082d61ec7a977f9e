/** Rows of any table as they are, for the audit and the repair. */
import type { ExpressionBuilder, Kysely } from "kysely";
import { take } from "../../db/sql/dialect.ts";
import { insertRows } from "../../db/sql/rows.ts";
import type { AnyTables } from "../../db/sql/schema.ts";
import type { RegisterSql, StoreContext } from "./context.ts";
import { type RegisterTables, registersSchema } from "./schema.ts";

/** The table `turn` holds the write lock, and exists only in shared databases. */
export type TableName = Exclude<keyof RegisterTables, "turn">;

type Row = Record<string, unknown>;

const primaryKeys: { readonly [T in TableName]: readonly (keyof RegisterTables[T] & string)[] } = {
  rules: ["entry"],
  steps: ["register", "number"],
  touched: ["register", "record", "number"],
  records: ["register", "record"],
  found_by: ["register", "key", "record"],
  pending: ["place"],
  secrets: ["digest"],
  blinding: ["secret"],
  secrets_key: ["id"],
  applications: ["register", "number"],
  also_about: ["register", "record", "number"],
  applied_secrets: ["register", "number", "digest"],
  extracts: ["entry"],
  erasures: ["entry"],
  objections: ["register", "application", "party"],
  orders: ["register", "number"],
  ordered: ["register", "record", "number"],
  proposals: ["register", "id"],
  news: ["id"],
  follows: ["id"],
  followed: ["register", "record", "follow"],
  deliveries: ["id"],
  places: ["register", "digest", "record"],
  likenesses: ["register", "record", "digest"],
};

/** The columns that identify a row in its table. */
export function keyOfRow<T extends TableName>(table: T, row: RegisterTables[T]): Partial<RegisterTables[T]> {
  return Object.fromEntries(primaryKeys[table].map((column) => [column, row[column]])) as Partial<RegisterTables[T]>;
}

export interface RawRows {
  /** The next rows in the order of the primary key. */
  scan<T extends TableName>(
    table: T,
    after: RegisterTables[T] | undefined,
    limit: number,
  ): Promise<RegisterTables[T][]>;
  /** The rows with these values; an array stands for any of its members, 500 at most. */
  find<T extends TableName>(
    table: T,
    values: { readonly [C in keyof RegisterTables[T]]?: unknown },
  ): Promise<RegisterTables[T][]>;
  add<T extends TableName>(table: T, row: RegisterTables[T]): Promise<void>;
  /** On a shared database this needs more than the notary's own privileges. */
  remove<T extends TableName>(table: T, row: RegisterTables[T]): Promise<void>;
}

export function createRawRows(store: StoreContext): RawRows {
  const loose = ({ db }: RegisterSql): Kysely<AnyTables> => db as unknown as Kysely<AnyTables>;
  const matching = (values: object) => (is: ExpressionBuilder<AnyTables, string>) =>
    is.and(Object.entries(values).map(([column, value]) => is(column, Array.isArray(value) ? "in" : "=", value)));

  function named<T extends TableName>(table: T, rows: readonly Row[]): RegisterTables[T][] {
    const renamed = Object.entries(registersSchema.tables[table].sharedColumns ?? {});
    for (const row of rows) for (const [column, shared] of renamed) row[column] ??= row[shared];
    return rows as RegisterTables[T][];
  }

  return {
    async scan(table, after, limit) {
      const key: readonly string[] = primaryKeys[table];
      const all = key.reduce(
        (query, column) => query.orderBy(column),
        loose(store)
          .selectFrom(table as string)
          .selectAll(),
      );
      if (after === undefined) return named(table, await take(store.dialect, all, limit).execute());
      // One query for each length of the common prefix, the longest first: each is a range of the index.
      const rows: Row[] = [];
      for (let same = key.length - 1; same >= 0 && rows.length < limit; same--) {
        const prefix = Object.fromEntries(key.slice(0, same).map((column) => [column, (after as Row)[column]]));
        const later = all.where(key[same] as string, ">", (after as Row)[key[same] as string]);
        rows.push(
          ...(await take(
            store.dialect,
            same === 0 ? later : later.where(matching(prefix)),
            limit - rows.length,
          ).execute()),
        );
      }
      return named(table, rows);
    },
    async find(table, values) {
      if (Object.values(values).some((value) => Array.isArray(value) && value.length === 0)) return [];
      return named(
        table,
        await loose(store)
          .selectFrom(table as string)
          .selectAll()
          .where(matching(values))
          .execute(),
      );
    },
    add: (table, row) => store.write((on) => insertRows(on, table, [row])),
    async remove(table, row) {
      await store.write((on) =>
        loose(on)
          .deleteFrom(table as string)
          .where(matching(keyOfRow(table, row)))
          .execute(),
      );
    },
  };
}
