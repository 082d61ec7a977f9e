/** Opens single stores, as a notary does. */

import type { Storage } from "../../platform/src/db/storage.ts";
import { createStorage, openSharedDatabase } from "../../platform/src/db/storage.ts";
import { dataFolder } from "../../platform/src/folder/data-folder.ts";
import type { LogStore } from "../src/log/store/log-store.ts";
import { openLogInDatabase } from "../src/log/store/open-log-store.ts";
import type { SharedLogOptions } from "../src/log/store/shared/shared-log-store.ts";

/** Storage in the files of a data folder, without a shared database. */
export function filesIn(folder: string): Storage {
  return createStorage(dataFolder(folder));
}

/** Opens a store in a shared database, for which it needs no data folder. The store holds the connections open. */
export async function openIn<T>(url: string, open: (storage: Storage) => Promise<T>): Promise<T> {
  const storage = createStorage(dataFolder("no-data-folder"), await openSharedDatabase(url));
  return open(storage).finally(() => storage.close());
}

export async function openLogAt(url: string, options: SharedLogOptions): Promise<LogStore> {
  const database = await openSharedDatabase(url);
  return openLogInDatabase(database, options).finally(() => database.close());
}
