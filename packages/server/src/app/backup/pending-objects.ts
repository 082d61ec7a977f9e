/** Vault objects that a snapshot or increment lists before their content is in the backup (docs/format/backup.md). */
import type { ObjectStore } from "@attestry/vault/internal/objects";
import type { SnapshotChoice } from "./increments/read-backup.ts";
import { type BackupWriter, segmentName } from "./repository/backup-writer.ts";
import { storageIdOf, type VaultObjectRow } from "./vault-objects.ts";

/** A stored file whose entry was restored, but whose content had not reached the backup. */
export interface PendingObject {
  readonly object: string;
  readonly subject?: string | undefined;
}

/** A segment has 1 MiB. */
const maxSegmentsInSnapshot = 4;

/** Whether a snapshot may leave this object to the increments: it is large, whole at the notary, and has not arrived. */
export async function canFollowLater(
  row: VaultObjectRow,
  objects: Pick<ObjectStore, "stat">,
  writer: Pick<BackupWriter, "has">,
): Promise<boolean> {
  if (row.segments <= maxSegmentsInSnapshot || (await writer.has(segmentName(storageIdOf(row), row.segments - 1))))
    return false;
  return (await objects.stat(storageIdOf(row)))?.sealed !== undefined;
}

/** The ids of the objects that were on their way in this state. They may have arrived since. */
export function listPendingIds({ snapshot, increments }: Pick<SnapshotChoice, "snapshot" | "increments">): Set<string> {
  const ids = new Set(snapshot.pendingObjects);
  for (const { pendingObjects = [], settledObjects = [] } of increments) {
    for (const id of pendingObjects) ids.add(id);
    for (const id of settledObjects) ids.delete(id);
  }
  return ids;
}

/**
 * Leaves an unfinished object in the restored store, which a repair can complete. A notary knows its store by the objects in
 * it (`confirm-store.ts`), and would otherwise refuse one that has none of its newest.
 */
export async function leaveUnfinished(row: VaultObjectRow, objects: ObjectStore): Promise<PendingObject> {
  const storageId = storageIdOf(row);
  if ((await objects.stat(storageId)) === undefined) await objects.writeSegment(storageId, 0, new Uint8Array(1));
  return { object: row.id, subject: row.subject };
}

export function describePendingObject({ object, subject = "an upload" }: PendingObject): string {
  return `The stored record ${object} (${subject}) had not reached the backup; its entry had. Put it back from its source: attestry repair --original FILE`;
}
