/** Opens a notary's anchors: `anchors.db`, or the table in its shared database. */
import { type AnchorStore, openSqliteAnchorStore } from "@attestry/ledger";
import { hasFile, removeFile } from "../db/left-file.ts";
import type { Tables } from "../db/sql/schema.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import { syncHighWaterMark } from "../log/store/high-water.ts";
import { type AnchorTables, anchorsSchema, migrateAnchors } from "./schema.ts";
import { type AnchorAdoption, adoptAnchors, type IsAnchorSealed, listAnchors, readOrigins } from "./seals.ts";
import { overwriteAnchor, sharedAnchors } from "./sql-store.ts";

export interface AnchorStoreOptions extends AnchorAdoption {
  readonly storage: Storage;
}

/**
 * Opens the anchor store. With a shared database, first copies in the anchors that an earlier version left in the
 * folder.
 * @param compare compares the folder's anchors with the log. It reads the file, since the database could hide the
 * copied rows.
 * @throws as `openTables`
 */
export async function openAnchorStore(
  options: AnchorStoreOptions,
  isSealed: IsAnchorSealed,
  compare: (file: AnchorStore) => Promise<unknown>,
): Promise<AnchorStore> {
  const { storage } = options;
  if (!storage.isShared) return openFile(options);
  await using opening = new AsyncDisposableStack();
  const tables = opening.adopt(await openTables(storage, anchorsSchema), (one) => one.close());
  if (hasFile(storage, anchorsSchema)) {
    await using reading = new AsyncDisposableStack();
    const file = reading.adopt(await openFile(options), (one) => one.close());
    await compare(file);
    for (const origin of readOrigins(options.folder)) await copyAnchors(file, origin, tables, isSealed);
  }
  opening.move();
  const store = sharedAnchors(tables);
  // `log.mark` is synced before an anchor is stored. Restoring an older database would remove the anchor too, and then
  // only `log.mark` shows that the log had been longer.
  return { ...store, put: (record) => syncHighWaterMark(storage.folder.folder).then(() => store.put(record)) };
}

/**
 * Removes the file that `openAnchorStore` has copied. Call it only if the database is not an older copy.
 * @param size the log's size
 * @throws UNAVAILABLE_STORAGE
 */
export async function removeMovedAnchors(storage: Storage, size: number): Promise<void> {
  if (!storage.isShared || !hasFile(storage, anchorsSchema)) return;
  await syncHighWaterMark(storage.folder.folder, size);
  removeFile(storage, anchorsSchema);
}

async function openFile(options: AnchorAdoption): Promise<AnchorStore> {
  await migrateAnchors(options.folder);
  await using opening = new AsyncDisposableStack();
  const store = opening.adopt(openSqliteAnchorStore(options.folder), (one) => one.close());
  await adoptAnchors(store, options);
  opening.move();
  return store;
}

/**
 * Copies the file's anchors into the database. Safe to repeat after a crash. Edited anchors are copied as they are, so
 * that the audit still finds them. Of two anchors of one size on one ledger, the sealed one is kept, and if both are
 * sealed, the first final one.
 */
async function copyAnchors(
  file: AnchorStore,
  origin: string,
  tables: Tables<AnchorTables>,
  isSealed: IsAnchorSealed,
): Promise<void> {
  const store = sharedAnchors(tables);
  for await (const record of listAnchors(file, origin)) {
    const { ledger, size, state } = record;
    const [known] = await store.list(ledger, origin, { covering: size - 1, limit: 1, order: "ascending" });
    if (known?.size !== size) await store.put(record);
    else if (!(await isSealed(record))) continue;
    else if (!(await isSealed(known))) await overwriteAnchor(tables, record);
    else if (state === "final") await store.put(record);
  }
}
