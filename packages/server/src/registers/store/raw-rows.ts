/** Rows of any table as they are, for the audit and the repair. */
import type { ExpressionBuilder, Kysely } from "kysely";
import { take } from "../../db/sql/dialect.ts";
import { insertRows } from "../../db/sql/rows.ts";
import type { AnyTables } from "../../db/sql/schema.ts";
import type { RegisterSql, StoreContext } from "./context.ts";
import { type RegisterTables, registersSchema } from "./schema.ts";

/** The table `turn` holds the write lock, and exists only in shared databases. */
export type TableName = Exclude<keyof RegisterTables, "turn">;

type Column<T extends TableName> = keyof RegisterTables[T] & string;

export const primaryKeys: { readonly [T in TableName]: readonly [Column<T>, ...Column<T>[]] } = {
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

/** Gives columns that a shared database names differently their usual names too. */
export function withOwnNames<T extends TableName>(table: T, rows: readonly object[]): RegisterTables[T][] {
  const renamed = Object.entries(registersSchema.tables[table].sharedColumns ?? {});
  for (const row of rows as Record<string, unknown>[])
    for (const [column, shared] of renamed) row[column] ??= row[shared];
  return rows as RegisterTables[T][];
}

export interface RawRows {
  hasAny(table: TableName): Promise<boolean>;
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

  return {
    async hasAny(table) {
      const all = loose(store)
        .selectFrom(table as string)
        .selectAll();
      return (await take(store.dialect, all.orderBy(primaryKeys[table][0]), 1).execute()).length > 0;
    },
    async find(table, values) {
      if (Object.values(values).some((value) => Array.isArray(value) && value.length === 0)) return [];
      return withOwnNames(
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
