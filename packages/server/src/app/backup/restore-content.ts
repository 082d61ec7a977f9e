/** Gives a restored folder the content of its stored files, and repeats the erasures that came after its snapshot. */
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import type { LaterErasure } from "@attestry/platform/internal/folder";
import { type ObjectsConfig, readVaultConfig } from "@attestry/vault/internal/vault";
import { chooseObjectStore, type ObjectStoreChoice, type RecordsPlace } from "./choose-object-store.ts";
import { filesAtOnce } from "./concurrency.ts";
import { adoptDatabase, type DatabaseState } from "./database/surviving-database.ts";
import { reapplyKeyErasures, reapplyValueErasures } from "./erasures.ts";
import type { SnapshotChoice } from "./increments/read-backup.ts";
import { describePendingObject, leaveUnfinished, listPendingIds, type PendingObject } from "./pending-objects.ts";
import type { BackupLocation, BackupRepository } from "./repository/repository.ts";
import type { Snapshot } from "./repository/snapshot.ts";
import {
  dropUploads,
  listCompleteObjects,
  listErasedObjects,
  openVaultObjectStore,
  restoreObject,
  storageIdOf,
} from "./vault-objects.ts";
import type { Heartbeat } from "./writer/heartbeats.ts";

export interface ContentOptions extends BackupLocation, ObjectStoreChoice {
  readonly data: string;
  readonly database?: string | undefined;
  /** Called after each vault object. */
  readonly onObject?: (() => void) | undefined;
}

export interface RestoredContent {
  /** The data that was left out, because it was erased after the snapshot. */
  readonly erased: readonly LaterErasure[];
  /** The data that could not be restored, as sentences. */
  readonly problems: readonly string[];
  /** The stored files that had not reached the backup. `problems` names them too. */
  readonly notArrived: readonly PendingObject[];
  /** Whether `vault.json` named an object store, and no longer does. */
  readonly hasLeftObjectStore: boolean;
  readonly recordsPlace: RecordsPlace;
  /** Set if the copy goes on with the database that has outlived the server. */
  readonly survivingDatabase?: DatabaseState;
}

export async function restoreContent(
  repository: BackupRepository,
  choice: SnapshotChoice,
  options: ContentOptions,
  newObjectStore: ObjectsConfig | undefined,
): Promise<RestoredContent> {
  dropUploads(options.data);
  const objectStore = await chooseObjectStore(options, newObjectStore);
  const { erased, notArrived, problems } = await restoreObjects(repository, choice, options);
  erased.push(...reapplyValueErasures(options.data, choice.newestSnapshot.erased, choice.snapshot.treeSize));
  return { ...objectStore, erased, notArrived, problems: [...problems, ...notArrived.map(describePendingObject)] };
}

/** A surviving database has the stored files and the erasures, or goes with an object store that has them. */
export async function keepContent(
  options: ContentOptions & { readonly database: string },
  snapshot: Snapshot,
  lastHeartbeat: Heartbeat | undefined,
): Promise<RestoredContent> {
  const survivingDatabase = await adoptDatabase(options, snapshot, lastHeartbeat);
  const recordsPlace = readVaultConfig(dataFolder(options.data).vaultConfig).objects ? "object-store" : "database";
  return { survivingDatabase, recordsPlace, hasLeftObjectStore: false, erased: [], notArrived: [], problems: [] };
}

async function restoreObjects(
  repository: BackupRepository,
  choice: SnapshotChoice,
  { data, database, keepObjectStore = false, onObject }: ContentOptions,
): Promise<{ erased: LaterErasure[]; notArrived: PendingObject[]; problems: string[] }> {
  await using resources = new AsyncDisposableStack();
  const objects = resources.adopt(await openVaultObjectStore(data, database, false), (store) => store.close());
  const erasedIds = new Set(choice.newestSnapshot.erased.objects);
  const pendingIds = listPendingIds(choice);
  const notArrived: PendingObject[] = [];
  const erasedRows = listErasedObjects(data);
  const erased: LaterErasure[] = [];
  const problems: string[] = [];
  await mapConcurrently(listCompleteObjects(data), filesAtOnce, async (row) => {
    if (erasedIds.has(row.id)) {
      erased.push({ object: row.id, subject: row.subject });
      erasedRows.push(row);
    } else if (keepObjectStore) {
      if ((await objects.stat(storageIdOf(row))) === undefined)
        problems.push(`The stored record ${row.id} is not in the object store. It may have been erased since.`);
    } else if (!(await restoreObject(row, repository, objects))) {
      if (pendingIds.has(row.id)) notArrived.push(await leaveUnfinished(row, objects));
      else problems.push(`The stored record ${row.id} is missing or damaged in the backup.`);
    }
    onObject?.();
  });
  if (!keepObjectStore) await mapConcurrently(erasedRows.map(storageIdOf), filesAtOnce, objects.remove); // an earlier attempt may have copied them
  reapplyKeyErasures(
    data,
    erased.flatMap((erasure) => ("object" in erasure ? erasure.object : [])),
  );
  return { erased, notArrived, problems };
}
