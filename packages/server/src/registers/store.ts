/**
 * The store of a notary's registers, in `registers.db` or in a shared database. Its methods are the functions in
 * `store/`, one file for each group of tables. Steps and rule files are in the log; those not yet there are pending.
 */
import type { Database } from "../db/shared/database.ts";
import { createWriteGroup } from "../db/shared/write-group.ts";
import type { OpenOptions, Tables } from "../db/sql/schema.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import * as applications from "./store/applications.ts";
import type { StoreContext } from "./store/context.ts";
import { type ItemKind, type ItemValues, readItems } from "./store/item-kinds.ts";
import * as news from "./store/news.ts";
import * as pending from "./store/pending.ts";
import { createRawRows, type RawRows } from "./store/raw-rows.ts";
import * as records from "./store/records.ts";
import { type RegisterTables, registersSchema } from "./store/schema.ts";
import * as secrets from "./store/secrets.ts";
import * as steps from "./store/steps.ts";
import { checkMayChange, createWriteLock } from "./store/write-lock.ts";

export type { NewPending, Pending } from "./store/effects.ts";
export { isRequestEvent, requestEventsOf, timeOfEvent } from "./store/events.ts";
export type { ItemChange, ItemKind, ItemValues } from "./store/item-kinds.ts";
export * from "./store/values.ts";

type Functions = typeof applications & typeof news & typeof pending & typeof records & typeof secrets & typeof steps;

const functions: Functions = { ...applications, ...news, ...pending, ...records, ...secrets, ...steps };

/** The functions of `store/`, with their first parameter (the store's context) bound. */
export type StoreMethods = BoundFunctions & {
  readonly rows: RawRows;
  readItems<K extends ItemKind>(kind: K, register: string, ids: readonly string[]): Promise<Map<string, ItemValues[K]>>;
};

type BoundFunctions = {
  readonly [Name in keyof Functions]: Functions[Name] extends (store: StoreContext, ...rest: infer A) => infer R
    ? (...rest: A) => R
    : never;
};

/**
 * Writes are readable once they resolve, and durable once `durably` resolves. Records and applications are changed only
 * within `withWriteLock`. All methods throw UNAVAILABLE_STORAGE, FATAL_CORRUPT.
 */
export interface RegisterStore extends StoreMethods, Pick<Tables<RegisterTables>, "durably" | "purge" | "close"> {
  /** For the comparison with the log (`examine/collections.ts`). */
  readonly tables: Tables<RegisterTables>;
  /** The store's location, for messages: "registers.db". */
  readonly location: string;
  /** Whether other notaries may use the store too. */
  readonly isShared: boolean;
  /**
   * Runs a change while no other notary makes one; several changes of this notary may run at the same time.
   * @param catchUp runs first when another notary may have written since this notary's last change
   */
  withWriteLock<T>(change: () => Promise<T>, catchUp: () => Promise<void>): Promise<T>;
}

/** Opens the store, or creates it. @throws as `openTables` */
export async function openRegisterStore(storage: Storage, options: OpenOptions = {}): Promise<RegisterStore> {
  const tables = await openTables(storage, registersSchema, options);
  if (storage.database === undefined) return embeddedStore(tables);
  try {
    // The tables may exist before their privileges are granted: then the notary continues without registers.
    if (options.readOnly !== true) await checkMayChange(tables);
  } catch (error) {
    await tables.close();
    throw storage.database.errors.translateOpen(error);
  }
  return sharedStore(tables, storage.database.share());
}

function embeddedStore(tables: Tables<RegisterTables>): RegisterStore {
  const { db, dialect, transaction, bulkTransaction: writeBulk, durably, purge, close } = tables;
  const writeAnytime: StoreContext["write"] = (change) => durably(() => transaction(change));
  return {
    ...storeMethods({ db, dialect, durably, write: transaction, writeBulk, writeAnytime, droppedUntil: 0 }),
    ...{ tables, location: "registers.db", isShared: false, durably, purge, close },
    withWriteLock: (change) => change(),
  };
}

/** @param database for the sessions that hold the write lock */
function sharedStore(tables: Tables<RegisterTables>, database: Database): RegisterStore {
  const { db, dialect, durably, purge } = tables;
  const writeLock = createWriteLock(database, db);
  const write = createWriteGroup(tables, { begin: writeLock.check, doubt: writeLock.doubt });
  const writeAnytime = createWriteGroup(tables);
  return {
    ...storeMethods({ db, dialect, durably, write, writeBulk: write, writeAnytime, droppedUntil: 0 }),
    ...{ tables, location: "the database", isShared: true, durably, purge },
    withWriteLock: writeLock.withWriteLock,
    close: () => tables.close().finally(database.close),
  };
}

function storeMethods(store: StoreContext): StoreMethods {
  const entries = Object.entries<(store: StoreContext, ...rest: never[]) => unknown>(functions);
  const bound = entries.map(([name, run]) => [name, async (...rest: never[]) => run(store, ...rest)]);
  return {
    ...(Object.fromEntries(bound) as BoundFunctions),
    rows: createRawRows(store),
    readItems: (...query) => readItems(store, ...query),
  };
}
