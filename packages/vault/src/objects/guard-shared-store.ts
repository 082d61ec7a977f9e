/** Keeps a restored copy from changing an object store that the old notary may still use. */
import { AttestryError } from "@attestry/core";
import { describeIsolation, readWriterState } from "@attestry/platform/internal/folder";
import type { ObjectStore } from "./object-store.ts";

/**
 * An erasure still destroys the copy's own key. Its ciphertext counts as retained, so a sweep removes it once the copy has
 * taken over.
 * @param folder the data folder
 */
export function guardSharedStore(store: ObjectStore, folder: string): ObjectStore {
  function isShared(): boolean {
    const { isolated } = readWriterState(folder);
    return isolated !== undefined && isolated.hasOwnStore !== true;
  }

  const guard =
    <Args extends unknown[]>(
      code: "UNAVAILABLE_STORAGE" | "POLICY_RETAINED",
      change: (...args: Args) => Promise<void>,
    ) =>
    async (...args: Args): Promise<void> => {
      const reason = describeIsolation("object store of that notary, except to read");
      if (isShared()) throw new AttestryError(code, reason, { data: { reason } });
      return change(...args);
    };

  if (!isShared()) return store;
  return {
    ...store,
    writeSegment: guard("UNAVAILABLE_STORAGE", store.writeSegment),
    seal: guard("UNAVAILABLE_STORAGE", store.seal),
    ...(store.writeNew && { writeNew: guard("UNAVAILABLE_STORAGE", store.writeNew) }),
    remove: guard("POLICY_RETAINED", store.remove),
  };
}
