/** The context of each function of the store. */
import type { Write } from "../../db/shared/write-group.ts";
import type { Sql, Tables } from "../../db/sql/schema.ts";
import type { RegisterTables } from "./schema.ts";

/** The tables, or a transaction on them. */
export type RegisterSql = Sql<RegisterTables>;

export interface StoreContext extends RegisterSql, Pick<Tables<RegisterTables>, "durably"> {
  /**
   * One transaction, under the write lock. Its writes are readable once this resolves, and durable once `durably`
   * resolves.
   */
  readonly write: Write<RegisterTables>;
  /** Like `write`, for thousands of rows, with the limits of `Tables.bulkTransaction`. */
  readonly writeBulk: Write<RegisterTables>;
  /** One durable transaction, for data unrelated to records and applications; allowed at any time. */
  readonly writeAnytime: Write<RegisterTables>;
  /** The time up to which unsigned applications have been deleted. */
  droppedUntil: number;
}

/**
 * A column of JSON. A damaged one reads as null, which matches no fact, so only that item fails and not the whole
 * query.
 */
export function fromJson<T>(text: string): T {
  try {
    return JSON.parse(text) as T;
  } catch {
    return null as T; // harmless: reported
  }
}
