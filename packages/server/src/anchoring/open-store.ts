/** Opens a notary's anchors: `anchors.db`, or the table in its shared database. */
import { type AnchorStore, openSqliteAnchorStore } from "@attestry/ledger";
import { hasFile, removeFile } from "../db/left-file.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import { anchorsSchema, migrateAnchors } from "./schema.ts";
import { type AnchorAdoption, adoptAnchors, type IsAnchorSealed, listAnchors, readOrigins } from "./seals.ts";
import { sharedAnchors } from "./sql-store.ts";

export interface AnchorStoreOptions extends AnchorAdoption {
  readonly storage: Storage;
  /** Whether the database may be an older copy, so that the folder must keep its own file. */
  readonly serveOnly?: boolean | undefined;
}

/** Moves the anchors that an earlier version left in the folder into a shared database. @throws as `openTables` */
export async function openAnchorStore(options: AnchorStoreOptions, isSealed: IsAnchorSealed): Promise<AnchorStore> {
  const { storage } = options;
  if (!storage.isShared) return openFile(options);
  await using opening = new AsyncDisposableStack();
  const store = opening.adopt(sharedAnchors(await openTables(storage, anchorsSchema)), (one) => one.close());
  if (hasFile(storage, anchorsSchema)) {
    await copyFile(options, store, isSealed);
    if (options.serveOnly !== true) removeFile(storage, anchorsSchema);
  }
  opening.move();
  return store;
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
 * Safe to repeat after a crash. Edited anchors are copied as they are, so that the audit still finds them. If two
 * folders have an anchor of one size on one ledger, the first final one is kept.
 */
async function copyFile(options: AnchorStoreOptions, store: AnchorStore, isSealed: IsAnchorSealed): Promise<void> {
  await using opened = new AsyncDisposableStack();
  const file = opened.adopt(await openFile(options), (one) => one.close());
  for (const origin of readOrigins(options.folder))
    for await (const record of listAnchors(file, origin)) {
      const { ledger, size, state } = record;
      const [known] = await store.list(ledger, origin, { covering: size - 1, limit: 1, order: "ascending" });
      if (known?.size !== size || (state === "final" && (await isSealed(record)))) await store.put(record);
    }
}
