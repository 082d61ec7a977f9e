/** Rows of any table as they are. Nothing that is read here is checked yet. */
import type { Kysely } from "kysely";
import { take } from "../../db/sql/dialect.ts";
import type { AnyTables } from "../../db/sql/schema.ts";
import type { RegisterSql } from "./context.ts";
import type { RegisterTables } from "./schema.ts";

export interface RawRows {
  hasAny(table: keyof RegisterTables): Promise<boolean>;
  /** The rows with these values. */
  find<T extends keyof RegisterTables>(table: T, values: Partial<RegisterTables[T]>): Promise<RegisterTables[T][]>;
}

export function createRawRows({ db, dialect }: RegisterSql): RawRows {
  const all = (table: string) => (db as unknown as Kysely<AnyTables>).selectFrom(table).selectAll();
  return {
    hasAny: async (table) => (await take(dialect, all(table), 1).execute()).length > 0,
    find: async (table, values) =>
      (await all(table)
        .where((is) => is.and(values as AnyTables[string]))
        .execute()) as never,
  };
}
