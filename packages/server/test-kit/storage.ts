/** Opens single stores, as a notary does. */
import type { Storage } from "../src/db/storage.ts";
import { openSharedDatabase, storageOf } from "../src/db/storage.ts";
import { dataFolder } from "../src/folder/data-folder.ts";
import type { LogStore } from "../src/log/store/log-store.ts";
import { openLogIn } from "../src/log/store/open.ts";
import type { SharedLogOptions } from "../src/log/store/shared/log-store.ts";

/** Storage in the files of a data folder, without a shared database. */
export function filesIn(folder: string): Storage {
  return storageOf(dataFolder(folder));
}

/** Opens a store in a shared database, for which it needs no data folder. The store holds the connections open. */
export async function openIn<T>(url: string, open: (storage: Storage) => Promise<T>): Promise<T> {
  const storage = storageOf(dataFolder("no-data-folder"), await openSharedDatabase(url));
  return open(storage).finally(() => storage.close());
}

export async function openLogAt(url: string, options: SharedLogOptions): Promise<LogStore> {
  const database = await openSharedDatabase(url);
  return openLogIn(database, options).finally(() => database.close());
}
