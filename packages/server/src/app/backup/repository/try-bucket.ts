/** Tries all that a backup does in a bucket, before the first backup depends on it. */
import { randomUUID } from "node:crypto";
import { AttestryError, encodeUtf8, equalBytes, isAttestryError } from "@attestry/core";
import type { LockState } from "@attestry/platform/internal/folder";
import { discardCiphertext } from "@attestry/vault/internal/objects";
import type { BackupStore, StoreCredentials } from "./backup-store.ts";
import { openBackupStore } from "./open-backup-store.ts";

/**
 * Lists, writes, reads, locks and deletes one small file. Under Object Lock that file stays.
 * @returns the state of the locks, if they would not protect a backup
 * @throws USAGE, USAGE_FILE, NOT_FOUND, UNAVAILABLE_STORAGE
 */
export async function tryBucket(location: string, credentials: StoreCredentials): Promise<LockState | undefined> {
  const store = await openBackupStore(location, credentials);
  const name = `trial-${randomUUID()}.txt`;
  const content = encodeUtf8("attestry init has tried this location. You can delete this file.\n");
  await store.put(name, content);
  if (!equalBytes((await store.get(name)) ?? new Uint8Array(), content))
    throw new AttestryError("UNAVAILABLE_STORAGE", `${location} did not return the file that was written to it.`);
  const lockState = await tryLock(store, name);
  await discardCiphertext(store, name);
  return lockState;
}

async function tryLock(store: BackupStore, name: string): Promise<LockState | undefined> {
  try {
    const locks = await store.readLocks?.();
    if (locks === "no-period") return { state: "partial" };
    if (locks === "fixed") return { state: locks };
    await locks?.extend(name, Number.POSITIVE_INFINITY);
    return undefined;
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return { state: "refused", problem: error.message };
  }
}
