/** Copies vault objects into a backup and back. They stay encrypted, and each is copied once. */

import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { isAttestryError } from "@attestry/core";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { openStorage } from "@attestry/platform/internal/db";
import type { KeyWrapper } from "@attestry/vault/internal/keys";
import { createSegmentStream, type ObjectStore } from "@attestry/vault/internal/objects";
import { openObjectStore } from "@attestry/vault/internal/tables";
import { openConfiguredStore, readVaultConfig } from "@attestry/vault/internal/vault";
import { readRows } from "./read-rows.ts";
import { type BackupWriter, segmentName } from "./repository/backup-writer.ts";
import type { BackupRepository } from "./repository/repository.ts";

/** A row of the catalogue. */
export interface VaultObjectRow {
  readonly id: string;
  readonly place?: string | null;
  readonly subject?: string;
  /** An upload has none. */
  readonly state?: string;
  readonly segments: number;
  readonly content_hash: string;
  readonly header: Uint8Array;
  readonly wrapped_key: Uint8Array;
  readonly wrapper_id: string;
}

export const storageIdOf = ({ id, place }: VaultObjectRow): string => place ?? id;

/** Selects the uploads that already have a custody event. Each becomes an object when the notary starts. */
export const committedCondition = "id IN (SELECT object_id FROM vault_custody)";

/** The vault objects in a copied data folder that have content. */
export function* listCompleteObjects(folder: string): Generator<VaultObjectRow> {
  yield* readRows<VaultObjectRow>(folder, "vault.db", "vault_object", "state = 'whole'");
  yield* readRows<VaultObjectRow>(folder, "vault.db", "vault_upload", committedCondition);
}

export function countCompleteObjects(folder: string): number {
  return listCompleteObjects(folder).reduce((count) => count + 1, 0);
}

export function listErasedObjects(folder: string): VaultObjectRow[] {
  return [...readRows<VaultObjectRow>(folder, "vault.db", "vault_object", "state = 'erased'")];
}

/**
 * Drops unfinished uploads, so that their clients start again: an upload that was resumed from an earlier state would
 * use its nonces twice.
 */
export function dropUploads(folder: string): void {
  if (!existsSync(join(folder, "vault.db"))) return;
  using db = new DatabaseSync(join(folder, "vault.db"));
  db.exec(`PRAGMA secure_delete = ON; DELETE FROM vault_upload WHERE NOT ${committedCondition}`);
  if (db.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'vault_label'").get() === undefined) return;
  db.exec(
    "DELETE FROM vault_label WHERE object_id NOT IN (SELECT id FROM vault_object UNION SELECT id FROM vault_upload)",
  );
}

/** Opens the object store that `vault.json` names; by default, the one in the data folder or the shared database. */
export async function openVaultObjectStore(
  data: string,
  database: string | undefined,
  readOnly: boolean,
): Promise<ObjectStore> {
  const folder = dataFolder(data);
  const { objects } = readVaultConfig(folder.vaultConfig);
  if (objects !== undefined) return openConfiguredStore(objects, data);
  const storage = await openStorage(folder, database);
  return openObjectStore(storage, { readOnly }).finally(() => storage.close());
}

export interface ObjectSource {
  readonly objects: Pick<ObjectStore, "readSegment">;
  loadKeys(): Promise<Pick<KeyWrapper, "unwrap">>;
}

/**
 * Copies a vault object's segments that the backup lacks. Each segment is first decrypted as a check, so a damaged one
 * never gets into the backup.
 */
export async function backUpObject(
  row: VaultObjectRow,
  { objects, loadKeys }: ObjectSource,
  writer: Pick<BackupWriter, "has" | "add">,
): Promise<"stored" | "missing" | "damaged"> {
  const storageId = storageIdOf(row);
  const missingSegments = new Set<number>();
  for (let index = 0; index < row.segments; index++)
    if (!(await writer.has(segmentName(storageId, index)))) missingSegments.add(index);
  if (missingSegments.size === 0) return "stored";
  const { unwrap } = await loadKeys();
  try {
    const stream = createSegmentStream(await unwrap(row.wrapped_key, row.id), row.id, row.header);
    const hash = createHash("sha256");
    for (let index = 0; index < row.segments; index++) {
      const segment = await objects.readSegment(storageId, index);
      if (segment === undefined) return "missing";
      const isLast = index === row.segments - 1;
      hash.update(stream.decryptSegment(index, segment, isLast));
      if (isLast && hash.digest("hex") !== row.content_hash) return "damaged";
      if (missingSegments.has(index)) await writer.add(segmentName(storageId, index), segment);
    }
    return "stored";
  } catch (error) {
    if (isAttestryError(error) && error.code === "FATAL_CORRUPT") return "damaged";
    throw error;
  }
}

/**
 * Copies a vault object into the object store, unless it is there.
 * @returns false when the backup lacks a part of it
 */
export async function restoreObject(
  row: VaultObjectRow,
  repository: BackupRepository,
  objects: ObjectStore,
): Promise<boolean> {
  const storageId = storageIdOf(row);
  if ((await objects.stat(storageId))?.sealed !== undefined) return true;
  for (let index = 0; index < row.segments; index++) {
    const segment = await repository.read(segmentName(storageId, index));
    if (segment === undefined) return false;
    await objects.writeSegment(storageId, index, segment);
  }
  await objects.seal(storageId, row.segments);
  return true;
}
