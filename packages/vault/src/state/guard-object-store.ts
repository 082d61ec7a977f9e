/** Checks every removal of ciphertext against the log, because the id to remove comes from an untrusted row. */
import type { ObjectStore } from "../objects/object-store.ts";
import type { ObjectReader } from "./object-reader.ts";

/**
 * Wraps the store so that `remove` throws UNAVAILABLE_MISMATCH for the ciphertext of an object that is not erased.
 * @param checkStore rejects if the store is not this notary's, where a removal would seem to succeed
 */
export function guardObjectStore(
  objects: ObjectStore,
  reader: Pick<ObjectReader, "isCiphertextInUse" | "reportMismatch">,
  checkStore?: () => Promise<void>,
): ObjectStore {
  const remove: ObjectStore["remove"] = async (id) => {
    await checkStore?.();
    if (await reader.isCiphertextInUse(id)) throw reader.reportMismatch(id);
    return objects.remove(id);
  };
  return Object.assign(Object.create(objects) as ObjectStore, { remove });
}
