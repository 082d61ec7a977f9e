/**
 * The anchors of earlier versions: they had no seals, and stayed in the folder's `anchors.db` even with a shared database.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { AnchorRecord, AnchorStore } from "@attestry/ledger";
import { removeSchemaFile, type Tables } from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";
import { openReadOnly } from "@attestry/platform/internal/sqlite";
import type { CollectionSources } from "../../log/state/collection.ts";
import { memoizeBySources } from "../../log/state/collection.ts";
import { syncHighWaterMark } from "../../log/store/high-water.ts";
import type { LogStore } from "../../log/store/log-store.ts";
import { type IsAnchorSealed, listAnchors, sealAnchor } from "./anchor-seals.ts";
import { type AnchorTables, anchorsSchema } from "./anchors-schema.ts";
import { type AnchorStoreOptions, openAnchorFile } from "./open-anchor-store.ts";
import { createSqlAnchorStore, overwriteAnchor } from "./sql-anchor-store.ts";

interface AnchorUpgradeDeps extends AnchorStoreOptions {
  readonly isSealed: IsAnchorSealed;
  /** Compares the anchors of a file with the log. */
  compareWithLog(file: AnchorStore): Promise<unknown>;
}

const hasAnchorFile = (folder: string): boolean => existsSync(join(folder, "anchors.db"));

/** Call it before the store is opened. Safe to repeat. @throws as `openTables` */
export async function upgradeAnchors(deps: AnchorUpgradeDeps): Promise<void> {
  const { storage, folder, isSealed } = deps;
  if (!hasAnchorFile(folder)) return;

  await using resources = new AsyncDisposableStack();
  const tables =
    storage.isShared && resources.adopt(await openTables(storage, anchorsSchema), (resource) => resource.close());
  const fileStore = resources.adopt(await openAnchorFile(folder), (resource) => resource.close());
  await sealLegacyAnchors(fileStore, deps);
  if (tables === false) return;

  await deps.compareWithLog(fileStore); // the file is read, since the database could hide the copied rows
  for (const origin of readOrigins(folder)) await copyAnchors(fileStore, origin, tables, isSealed);
}

/**
 * Call it once the ledgers have shown that the log, of this size, is no older copy. Safe to repeat.
 * @throws UNAVAILABLE_STORAGE
 */
export async function removeCopiedAnchorFile({ storage, folder }: AnchorStoreOptions, size: number): Promise<void> {
  if (!storage.isShared || !hasAnchorFile(folder)) return;
  await syncHighWaterMark(storage.folder.folder, size);
  removeSchemaFile(storage, anchorsSchema);
}

/** Seals the anchors if none has a seal, in one transaction. An unfinished one is sealed only if this log signed its head. */
async function sealLegacyAnchors(
  fileStore: AnchorStore,
  { folder, origin, signer, hasHead }: AnchorUpgradeDeps,
): Promise<void> {
  if ((await fileStore.ledgers(origin)).length === 0 || hasSeals(folder, origin)) return;
  const sealedRecords: AnchorRecord[] = [];
  for await (const record of listAnchors(fileStore, origin))
    if (record.state === "final" || record.state === "lost" || (await hasHead(record)))
      sealedRecords.push(await sealAnchor(signer, record));
  using db = new DatabaseSync(join(folder, "anchors.db"), { timeout: 5000 });
  const update = db.prepare("UPDATE anchor SET seal = ? WHERE ledger = ? AND size = ? AND origin = ?");
  db.exec("BEGIN IMMEDIATE");
  for (const { seal = null, ledger, size } of sealedRecords) update.run(seal, ledger, size, origin);
  db.exec("COMMIT");
}

/**
 * Copies the file's anchors into the database. Safe to repeat after a crash. Edited anchors are copied as they are, so
 * that the audit still finds them. Of two anchors of one size on one ledger, the sealed one is kept, and if both are
 * sealed, the first final one.
 */
async function copyAnchors(
  fileStore: AnchorStore,
  origin: string,
  tables: Tables<AnchorTables>,
  isSealed: IsAnchorSealed,
): Promise<void> {
  const store = createSqlAnchorStore(tables);
  for await (const record of listAnchors(fileStore, origin)) {
    const { ledger, size, state } = record;
    const [existing] = await store.list(ledger, origin, { covering: size - 1, limit: 1, order: "ascending" });
    if (existing?.size !== size) await store.put(record);
    else if (!(await isSealed(record))) continue;
    else if (!(await isSealed(existing))) await overwriteAnchor(tables, record);
    else if (state === "final") await store.put(record);
  }
}

/** Anchors without seals must stay in their file until the notary starts, since only a notary can seal them. */
export function hasUnsealedAnchors(folder: string): boolean {
  return readOrigins(folder).some((origin) => !hasSeals(folder, origin));
}

/** Whether any anchor of that log has a seal. If none has, an earlier version wrote them. */
function hasSeals(folder: string, origin: string): boolean {
  using db = openReadOnly(join(folder, "anchors.db"));
  if (db.prepare("SELECT 1 FROM pragma_table_info('anchor') WHERE name = 'seal'").get() === undefined) return false;
  return db.prepare("SELECT 1 FROM anchor WHERE origin = ? AND seal IS NOT NULL").get(origin) !== undefined;
}

/** The origins of all logs that have anchors in the folder's file. */
function readOrigins(folder: string): string[] {
  using db = openReadOnly(join(folder, "anchors.db"));
  const rows = db.prepare("SELECT DISTINCT origin FROM anchor").all();
  return rows.map(({ origin }) => String(origin));
}

interface SealSources extends CollectionSources {
  readonly log: Pick<LogStore, "origin">;
}

/** Whether the stored anchors, and the backup's, must have seals. */
interface SealRequirements {
  readonly forStored: boolean;
  readonly forBackup: boolean;
}

/** For the audit and the repair. A file in which no anchor has a seal is an earlier version's. */
export const getSealRequirements: (sources: SealSources) => Promise<SealRequirements> = memoizeBySources(
  async ({ tablesOf, backupTablesOf, log }: SealSources) => {
    async function isSealedIn(anchorTables: Tables<AnchorTables> | undefined): Promise<boolean> {
      if (anchorTables?.dialect.name !== "sqlite") return anchorTables !== undefined;
      const query = anchorTables.db.selectFrom("anchor").select("size").where("origin", "=", log.origin);
      return (await query.where("seal", "is not", null).limit(1).execute()).length > 0;
    }
    const isBackupSealed = await isSealedIn(await backupTablesOf?.(anchorsSchema));
    return {
      forStored: isBackupSealed || (await isSealedIn(await tablesOf(anchorsSchema))),
      forBackup: isBackupSealed,
    };
  },
);
