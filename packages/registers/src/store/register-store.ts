/**
 * Opens the tables of a notary's registers, in `registers.db` or in a shared database. The engine reads and writes their
 * items (`tables/items.ts`); the other files of `store/` have the searches and the queues.
 */

import {
  createWriteGroup,
  type Database,
  type OpenTablesOptions,
  type Storage,
  type Tables,
} from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";
import { type RegisterTables, registersSchema } from "./tables/register-schema.ts";
import type { RegisterStore } from "./tables/store-types.ts";
import { checkWritePrivilege, createSharedWriteLock } from "./tables/write-lock.ts";

export { noteEventsOf, timeOfEvent } from "./tables/application-events.ts";
export type { ItemKind, ItemValues, RegisterItemChange } from "./tables/item-kinds.ts";
export type { NewPendingEntry, PendingEntry } from "./tables/pending-entries.ts";
export type { RegisterStore } from "./tables/store-types.ts";
export * from "./tables/stored-types.ts";

/** Opens the store, or creates it. @throws as `openTables` */
export async function openRegisterStore(storage: Storage, options: OpenTablesOptions = {}): Promise<RegisterStore> {
  const tables = await openTables(storage, registersSchema, options);
  if (storage.database === undefined) return createEmbeddedStore(tables);
  try {
    // The tables may exist before their privileges are granted: then the notary continues without registers.
    if (options.readOnly !== true) await checkWritePrivilege(tables);
  } catch (error) {
    await tables.close();
    throw storage.database.errors.translateOpen(error);
  }
  return createSharedStore(tables, storage.database.createHandle());
}

function createEmbeddedStore(tables: Tables<RegisterTables>): RegisterStore {
  const { transaction: write, bulkTransaction: writeBulk, durably } = tables;
  return {
    ...tables,
    write,
    writeBulk,
    location: "registers.db",
    isShared: false,
    writeWithoutLock: (change) => durably(() => write(change)),
    withWriteLock: (change) => change(),
  };
}

/** @param database for the sessions that hold the write lock */
function createSharedStore(tables: Tables<RegisterTables>, database: Database): RegisterStore {
  const { checkFence, invalidate, withWriteLock } = createSharedWriteLock(database, tables.db);
  const write = createWriteGroup(tables, { begin: checkFence, onUnknownOutcome: invalidate });
  return {
    ...tables,
    write,
    writeBulk: write,
    withWriteLock,
    location: "the database",
    isShared: true,
    writeWithoutLock: createWriteGroup(tables),
    close: () => tables.close().finally(database.close),
  };
}
