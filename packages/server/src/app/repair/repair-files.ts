/** Repairs data other than rows: code that was put into a database, renewals, and the content of vault objects. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { equalBytes } from "@attestry/core";
import { writeAtomically } from "@attestry/files";
import { auditRenewals, checkDatabaseFiles } from "@attestry/notary/internal/audit";
import type { LogStore } from "@attestry/notary/internal/log";
import { renewalsFolder } from "@attestry/notary/internal/notary";
import { listRenewals } from "@attestry/notary/internal/stored-renewals";
import {
  describeForeignCode,
  findForeignCode,
  removeForeignCode,
  replacesTable,
  type Storage,
} from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";
import type { KeyWrapper } from "@attestry/vault/internal/keys";
import { catalogueSchema } from "@attestry/vault/internal/tables";
import { allSchemas } from "../all-schemas.ts";
import { segmentName } from "../backup/repository/backup-writer.ts";
import { backUpObject, openVaultObjectStore, restoreObject, storageIdOf } from "../backup/vault-objects.ts";
import { formerTriggers } from "../upgrade/former-triggers.ts";
import type { BackupCopy } from "./backup-copy.ts";
import type { RepairEvidence } from "./repair-evidence.ts";

/**
 * Drops the triggers, views and other code that the audit names, which could undo a repair. Damaged files are skipped.
 * @returns descriptions of what was dropped, and the names of the damaged files
 */
export async function dropForeignCode(
  storage: Storage,
  { saveRow }: RepairEvidence,
): Promise<{ mended: string[]; damagedFiles: Set<string> }> {
  const findings = await checkDatabaseFiles(storage, allSchemas, formerTriggers);
  const damagedFiles = new Set(
    findings.filter(({ problem }) => problem !== "extra").map(({ at }) => String(at["file"])),
  );
  const repaired: string[] = [];
  if (storage.database !== undefined)
    for (const foreignCode of await findForeignCode(storage.database)) {
      if (replacesTable(foreignCode, allSchemas)) continue;
      await saveRow(storage.database.kind === "postgres" ? "pg_catalog" : "sys", foreignCode);
      await removeForeignCode(storage.database, foreignCode);
      repaired.push(`${describeForeignCode(foreignCode)}, which is removed`);
    }
  for (const { at } of findings) {
    const file = String(at["file"]);
    if (at["file"] === undefined || damagedFiles.has(file)) continue;
    using database = new DatabaseSync(join(storage.folder.folder, file));
    const query = "SELECT lower(type) AS type, name, sql FROM sqlite_schema WHERE lower(type) = ? AND name = ?";
    for (const row of database.prepare(query).all(at["type"] ?? "", at["name"] ?? "")) {
      await saveRow("sqlite_schema", { file, ...row });
      database.exec(`DROP ${row["type"]} "${String(row["name"]).replaceAll('"', '""')}"`);
      repaired.push(`the ${row["type"]} "${row["name"]}" in ${file}, which is removed`);
    }
  }
  return { mended: repaired, damagedFiles };
}

/** Restores damaged or missing renewal files from the backup's copy, if they pass their audit there. */
export async function restoreRenewals(
  data: string,
  backupPath: string,
  log: LogStore,
  evidence: RepairEvidence,
): Promise<string[]> {
  const listDamagedFiles = async (folder: string): Promise<unknown[]> =>
    Array.fromAsync(auditRenewals(folder, log), ({ at }) => at["file"]);
  const files = listRenewals(renewalsFolder(backupPath)).map((number) => `renewals/${number}.db`);
  const damagedLocally = files.length === 0 ? [] : await listDamagedFiles(data);
  const neededFiles = files.filter((file) => damagedLocally.includes(file) || !existsSync(join(data, file)));
  const damagedInBackup = neededFiles.length === 0 ? [] : await listDamagedFiles(backupPath);
  const restoredFiles = neededFiles.filter((file) => !damagedInBackup.includes(file));
  for (const file of restoredFiles) {
    if (existsSync(join(data, file))) await evidence.saveFile(join(data, file));
    await writeAtomically(join(data, file), readFileSync(join(backupPath, file)), {
      mode: 0o600,
      folderMode: 0o700,
      sync: "content-and-name",
    });
  }
  return restoredFiles;
}

export interface RestoreContentDeps {
  readonly storage: Storage;
  readonly database: string | undefined;
  readonly backupCopy: BackupCopy;
  readonly keys: Pick<KeyWrapper, "unwrap">;
  readonly evidence: RepairEvidence;
}

/**
 * Restores the content of each of these vault objects from the backup, if the stored content is damaged and the
 * backup's is intact (it decrypts and has the right hash).
 */
export async function restoreContent(deps: RestoreContentDeps, ids: ReadonlySet<string>): Promise<string[]> {
  const { storage, backupCopy, keys, evidence } = deps;
  await using resources = new AsyncDisposableStack();
  const { db } = resources.adopt(await openTables(storage, catalogueSchema), (resource) => resource.close());
  const objects = resources.adopt(await openVaultObjectStore(storage.folder.folder, deps.database, false), (resource) =>
    resource.close(),
  );
  const backupSource = {
    readSegment: (id: string, index: number) => backupCopy.repository.read(segmentName(id, index)),
  };
  const discardingWriter = { has: async () => false, add: async () => {} };
  const repaired: string[] = [];
  for (const id of ids) {
    const row = await db.selectFrom("vault_object").selectAll().where("id", "=", id).executeTakeFirst();
    if (row?.state !== "whole") continue;
    const isIntactIn = async (source: typeof backupSource): Promise<boolean> =>
      (await backUpObject(row, { objects: source, loadKeys: async () => keys }, discardingWriter)) === "stored";
    const storageId = storageIdOf(row);
    const stat = await objects.stat(storageId).catch(() => undefined); // harmless: probe
    if ((stat?.sealed === row.segments && (await isIntactIn(objects))) || !(await isIntactIn(backupSource))) continue;
    await evidence.saveRow("object", { object: id, stat });
    for (let index = 0; index <= row.segments; index++) {
      const bytes = await objects.readSegment(storageId, index).catch(() => undefined); // harmless: probe
      const backupBytes = await backupSource.readSegment(storageId, index);
      if (bytes && !(backupBytes && equalBytes(bytes, backupBytes)))
        await evidence.saveRow("segment", { object: id, at: index, bytes });
    }
    await objects.remove(storageId);
    if (await restoreObject(row, backupCopy.repository, objects))
      repaired.push(`the content of the stored record ${id}`);
  }
  return repaired;
}
