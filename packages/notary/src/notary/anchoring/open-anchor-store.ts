/** Opens a notary's anchors: `anchors.db`, or the table in its shared database. */
import type { Signer } from "@attestry/core";
import { type AnchorRecord, type AnchorStore, openSqliteAnchorStore } from "@attestry/ledger";
import type { Storage } from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";
import { syncHighWaterMark } from "../../log/store/high-water.ts";
import { anchorsSchema, migrateAnchors } from "./anchors-schema.ts";
import { createSqlAnchorStore } from "./sql-anchor-store.ts";

export interface AnchorStoreOptions {
  readonly storage: Storage;
  /** Folder of `anchors.db`. */
  readonly folder: string;
  readonly origin: string;
  /** The log's ES256 key. */
  readonly signer: Signer;
  /** Whether the log's keys signed a head of that size and root hash. */
  hasHead(head: Pick<AnchorRecord, "size" | "rootHash">): Promise<boolean>;
}

/** @throws as `openTables` */
export async function openAnchorStore({ storage, folder }: AnchorStoreOptions): Promise<AnchorStore> {
  if (!storage.isShared) return openAnchorFile(folder);
  const store = createSqlAnchorStore(await openTables(storage, anchorsSchema));
  // `log.mark` is synced before an anchor is stored. Restoring an older database would remove the anchor too, and then
  // only `log.mark` shows that the log had been longer.
  return { ...store, put: (record) => syncHighWaterMark(storage.folder.folder).then(() => store.put(record)) };
}

/** @throws as `openTables` */
export async function openAnchorFile(folder: string): Promise<AnchorStore> {
  await migrateAnchors(folder);
  return openSqliteAnchorStore(folder);
}
