/** The data that the page stores on this device: the signing key, and a journal of dropped files (IndexedDB 3.0). */
import { promisifyRequest } from "idb-keyval";

export interface DeviceDatabase {
  /** Undefined when the key does not exist. */
  get<Value>(store: StoreName, key: IDBValidKey): Promise<Value | undefined>;
  /** All values of a store, ordered by key. */
  getAll<Value>(store: StoreName): Promise<Value[]>;
  /** Atomic. Resolves when the values are durable, even if the browser ends now. */
  put(store: StoreName, ...values: readonly object[]): Promise<void>;
  remove(store: StoreName, keys: readonly IDBValidKey[]): Promise<void>;
}

export type StoreName = "keys" | "journal";

/**
 * The values of both stores have their key as `id`. The stores of `idb-keyval` cannot have that layout, and do not wait
 * for the disk.
 * @throws DOMException if the browser's storage is unavailable
 */
export async function openDatabase(name = "attestry-notarize"): Promise<DeviceDatabase> {
  const openRequest = indexedDB.open(name, 1);
  openRequest.onupgradeneeded = () => {
    for (const store of ["keys", "journal"]) openRequest.result.createObjectStore(store, { keyPath: "id" });
  };
  const db = await promisifyRequest(openRequest);

  async function write(store: StoreName, work: (objectStore: IDBObjectStore) => void): Promise<void> {
    const transaction = db.transaction(store, "readwrite", { durability: "strict" });
    work(transaction.objectStore(store));
    await promisifyRequest(transaction);
  }

  return {
    get: (store, key) => promisifyRequest(db.transaction(store).objectStore(store).get(key)),
    getAll: (store) => promisifyRequest(db.transaction(store).objectStore(store).getAll()),
    put: (store, ...values) =>
      write(store, (objectStore) => {
        for (const value of values) objectStore.put(value);
      }),
    remove: (store, keys) =>
      write(store, (objectStore) => {
        for (const key of keys) objectStore.delete(key);
      }),
  };
}
