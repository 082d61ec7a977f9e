/**
 * The files that are attached to drafts (IndexedDB 3.0). Each is encrypted with a key of its own, which only its draft
 * holds. So a file cannot be read once its draft is gone, even if a closed tab has left it behind.
 */
import { encodeBase64Url } from "@attestry/core";
import { decryptBytes, encryptBytes } from "./draft-cipher.ts";
import type { FileReference } from "./encode-values.ts";

/** More than an application's document may have. A file is encrypted in memory. */
const maxFileBytes = 32 * 1024 * 1024;
const maxAgeMs = 7 * 86_400_000;
const storeName = "files";

const createSecret = (): string => encodeBase64Url(crypto.getRandomValues(new Uint8Array(32)));

/** Resolves when the transaction is complete. @throws DOMException if the browser's storage is full or unavailable */
function withStore<Value>(work: (store: IDBObjectStore) => IDBRequest<Value>): Promise<Value> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open("attestry-drafts", 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(storeName);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const transaction = opening.result.transaction(storeName, "readwrite");
      const request = work(transaction.objectStore(storeName));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
      opening.result.close();
    };
  });
}

/** Undefined for a file that is too large. Also deletes what closed tabs have left. @throws DOMException */
export async function storeDraftFile(file: File): Promise<FileReference | undefined> {
  if (file.size > maxFileBytes) return undefined;
  const reference = { id: `${Date.now()} ${createSecret()}`, key: createSecret(), name: file.name, type: file.type };
  const ciphertext = await encryptBytes(reference.key, new Uint8Array(await file.arrayBuffer()));
  await withStore((store) => {
    store.delete(IDBKeyRange.upperBound(String(Date.now() - maxAgeMs)));
    return store.put(ciphertext, reference.id);
  });
  return reference;
}

/** Undefined if it is not stored any more. @throws DOMException */
export async function readDraftFile({ id, key, name, type }: FileReference): Promise<File | undefined> {
  const ciphertext = await withStore<Uint8Array | undefined>((store) => store.get(id));
  return ciphertext && new File([await decryptBytes(key, ciphertext)], name, { type });
}

export const deleteDraftFile = ({ id }: FileReference): Promise<void> => withStore((store) => store.delete(id));

export const clearDraftFiles = (): Promise<void> => withStore((store) => store.clear());
