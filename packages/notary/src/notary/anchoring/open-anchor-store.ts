/** Opens a notary's anchors: `anchors.db`, or the table in its shared database. */
import type { Signer } from "@attestry/core";
import { type AnchorRecord, type AnchorStore, openSqliteAnchorStore } from "@attestry/ledger";
import type { Storage } from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";
import { syncHighWaterMark } from "../../log/store/high-water.ts";
import type { IsAnchorSealed } from "./anchor-seals.ts";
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

export interface AnchorUpgradeDeps extends AnchorStoreOptions {
  readonly isSealed: IsAnchorSealed;
  /** Compares the anchors of a file with the log. */
  compareWithLog(file: AnchorStore): Promise<unknown>;
}

/** Brings the anchors of earlier versions into today's form. Both steps are safe to repeat. */
export interface AnchorUpgrade {
  /** Runs before the store is opened. @throws as `openTables` */
  begin(deps: AnchorUpgradeDeps): Promise<void>;
  /** Runs once the ledgers have shown that the log, of this size, is no older copy. @throws UNAVAILABLE_STORAGE */
  finish(storage: Storage, size: number): Promise<void>;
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
