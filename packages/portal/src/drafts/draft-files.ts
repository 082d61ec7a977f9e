/**
 * The files that are attached to drafts (IndexedDB 3.0). Each is encrypted with a key of its own, which only its draft
 * holds. So a file cannot be read once its draft is gone, even if a closed tab has left it behind.
 */
import { encodeBase64Url } from "@attestry/core";
import { msPerDay } from "@attestry/core/internal/units";
import { clear, createStore, del, delMany, get, keys, set } from "idb-keyval";
import { decryptBytes, encryptBytes } from "./draft-cipher.ts";
import type { FileReference } from "./encode-values.ts";

/** More than an application's document may have. A file is encrypted in memory. */
const maxFileBytes = 32 * 1024 * 1024;
const maxAgeMs = 7 * msPerDay;
const store = createStore("attestry-drafts", "files");

const createSecret = (): string => encodeBase64Url(crypto.getRandomValues(new Uint8Array(32)));

/** Undefined for a file that is too large. Also deletes what closed tabs have left. @throws DOMException */
export async function storeDraftFile(file: File): Promise<FileReference | undefined> {
  if (file.size > maxFileBytes) return undefined;
  const reference = { id: `${Date.now()} ${createSecret()}`, key: createSecret(), name: file.name, type: file.type };
  const ciphertext = await encryptBytes(reference.key, new Uint8Array(await file.arrayBuffer()));
  const expiredIds = (await keys<string>(store)).filter((id) => id <= String(Date.now() - maxAgeMs));
  await delMany(expiredIds, store);
  await set(reference.id, ciphertext, store);
  return reference;
}

/** Undefined if it is not stored any more. @throws DOMException */
export async function readDraftFile({ id, key, name, type }: FileReference): Promise<File | undefined> {
  const ciphertext = await get<Uint8Array>(id, store);
  return ciphertext && new File([await decryptBytes(key, ciphertext)], name, { type });
}

export const deleteDraftFile = ({ id }: FileReference): Promise<void> => del(id, store);

export const clearDraftFiles = (): Promise<void> => clear(store);
