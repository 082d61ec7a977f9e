/** The handle that the registers' queries run on. */
import type { GroupedWrite, Sql, Tables } from "@attestry/platform/internal/db";
import type { RegisterTables } from "./register-schema.ts";

/** The tables, or a transaction on them. */
export type RegisterSql = Sql<RegisterTables>;

/**
 * The registers' open tables. Records and applications are changed only within `withWriteLock`. Every query throws
 * UNAVAILABLE_STORAGE, FATAL_CORRUPT, and nothing that it reads is checked yet.
 */
export interface RegisterStore extends Tables<RegisterTables> {
  /** For messages: "registers.db". */
  readonly location: string;
  /** Whether other notaries may use the store too. */
  readonly isShared: boolean;
  /**
   * Runs a change while no other notary makes one; several changes of this notary may run at the same time.
   * @param catchUp runs first when another notary may have written since this notary's last change
   */
  withWriteLock<T>(change: () => Promise<T>, catchUp: () => Promise<void>): Promise<T>;
  /**
   * One transaction, under the write lock. Its writes are readable once this resolves, and durable once `durably`
   * resolves.
   */
  readonly write: GroupedWrite<RegisterTables>;
  /** Like `write`, for thousands of rows, with the limits of `Tables.bulkTransaction`. */
  readonly writeBulk: GroupedWrite<RegisterTables>;
  /** One durable transaction, for data unrelated to records and applications; allowed at any time. */
  readonly writeWithoutLock: GroupedWrite<RegisterTables>;
}

/**
 * A column of JSON. A damaged one reads as null, which matches no fact, so only that item fails and not the whole
 * query.
 */
export function parseJsonColumn<T>(text: string): T {
  try {
    return JSON.parse(text) as T;
  } catch {
    return null as T; // harmless: reported
  }
}
