/** Repairs data other than rows: code that was put into a database, renewals, and the content of vault objects. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { equalBytes } from "@attestry/core";
import { writeAtomically } from "@attestry/files";
import { describePlanted, findPlanted, removePlanted, replacesTable } from "../../db/planted.ts";
import type { Storage } from "../../db/storage.ts";
import { openTables } from "../../db/tables.ts";
import { checkFiles } from "../../log/audit/files.ts";
import type { LogStore } from "../../log/store/log-store.ts";
import { auditRenewals } from "../../renewal/audit.ts";
import { renewalsFolder } from "../../renewal/folder.ts";
import { listRenewals } from "../../renewal/stored.ts";
import { catalogueSchema } from "../../vault/catalogue/schema.ts";
import type { KeyWrapper } from "../../vault/keys/key-wrapper.ts";
import { openObjects, restoreRecord, storageIdOf, storeRecord } from "../backup/records.ts";
import { segmentName } from "../backup/repository/writer.ts";
import { schemas } from "../schemas.ts";
import { formerTriggers } from "../upgrade/triggers.ts";
import type { Evidence } from "./evidence.ts";
import type { Older } from "./older.ts";

/**
 * Drops the triggers, views and other code that the audit names, which could undo a repair. Damaged files are skipped.
 * @returns descriptions of what was dropped, and the names of the damaged files
 */
export async function dropPlantedCode(
  storage: Storage,
  { saveRow }: Evidence,
): Promise<{ mended: string[]; damaged: Set<string> }> {
  const found = await checkFiles(storage, schemas, formerTriggers);
  const damaged = new Set(found.filter(({ problem }) => problem !== "extra").map(({ at }) => String(at["file"])));
  const mended: string[] = [];
  if (storage.database !== undefined)
    for (const planted of await findPlanted(storage.database)) {
      if (replacesTable(planted, schemas)) continue;
      await saveRow(storage.database.kind === "postgres" ? "pg_catalog" : "sys", planted);
      await removePlanted(storage.database, planted);
      mended.push(`${describePlanted(planted)}, which is removed`);
    }
  for (const { at } of found) {
    const file = String(at["file"]);
    if (at["file"] === undefined || damaged.has(file)) continue;
    using database = new DatabaseSync(join(storage.folder.folder, file));
    const query = "SELECT lower(type) AS type, name, sql FROM sqlite_schema WHERE lower(type) = ? AND name = ?";
    for (const row of database.prepare(query).all(at["type"] ?? "", at["name"] ?? "")) {
      await saveRow("sqlite_schema", { file, ...row });
      database.exec(`DROP ${row["type"]} "${String(row["name"]).replaceAll('"', '""')}"`);
      mended.push(`the ${row["type"]} "${row["name"]}" in ${file}, which is removed`);
    }
  }
  return { mended, damaged };
}

/** Restores damaged or missing renewal files from the backup's copy, if they pass their audit there. */
export async function restoreRenewals(
  data: string,
  copy: string,
  log: LogStore,
  evidence: Evidence,
): Promise<string[]> {
  const flawed = async (folder: string): Promise<unknown[]> =>
    Array.fromAsync(auditRenewals(folder, log), ({ at }) => at["file"]);
  const files = listRenewals(renewalsFolder(copy)).map((number) => `renewals/${number}.db`);
  const own = files.length === 0 ? [] : await flawed(data);
  const wanted = files.filter((file) => own.includes(file) || !existsSync(join(data, file)));
  const bad = wanted.length === 0 ? [] : await flawed(copy);
  const taken = wanted.filter((file) => !bad.includes(file));
  for (const file of taken) {
    if (existsSync(join(data, file))) await evidence.saveFile(join(data, file));
    await writeAtomically(join(data, file), readFileSync(join(copy, file)), {
      mode: 0o600,
      folderMode: 0o700,
      sync: "content-and-name",
    });
  }
  return taken;
}

export interface ContentParts {
  readonly storage: Storage;
  readonly database: string | undefined;
  readonly older: Older;
  readonly keys: Pick<KeyWrapper, "unwrap">;
  readonly evidence: Evidence;
}

/**
 * Restores the content of each of these vault objects from the backup, if the stored content is damaged and the
 * backup's is intact (it decrypts and has the right hash).
 */
export async function restoreContent(parts: ContentParts, ids: ReadonlySet<string>): Promise<string[]> {
  const { storage, older, keys, evidence } = parts;
  await using opened = new AsyncDisposableStack();
  const { db } = opened.adopt(await openTables(storage, catalogueSchema), (one) => one.close());
  const objects = opened.adopt(await openObjects(storage.folder.folder, parts.database, false), (one) => one.close());
  const copy = { readSegment: (id: string, at: number) => older.repository.read(segmentName(id, at)) };
  const nowhere = { has: async () => false, add: async () => {} };
  const mended: string[] = [];
  for (const id of ids) {
    const row = await db.selectFrom("vault_object").selectAll().where("id", "=", id).executeTakeFirst();
    if (row?.state !== "whole") continue;
    const isWholeIn = async (source: typeof copy): Promise<boolean> =>
      (await storeRecord(row, { objects: source, keys: async () => keys }, nowhere)) === "stored";
    const place = storageIdOf(row);
    const stat = await objects.stat(place).catch(() => undefined); // harmless: probe
    if ((stat?.sealed === row.segments && (await isWholeIn(objects))) || !(await isWholeIn(copy))) continue;
    await evidence.saveRow("object", { object: id, stat });
    for (let at = 0; at <= row.segments; at++) {
      const [bytes, right] = [
        await objects.readSegment(place, at).catch(() => undefined), // harmless: probe
        await copy.readSegment(place, at),
      ];
      if (bytes && !(right && equalBytes(bytes, right))) await evidence.saveRow("segment", { object: id, at, bytes });
    }
    await objects.remove(place);
    if (await restoreRecord(row, older.repository, objects)) mended.push(`the content of the stored record ${id}`);
  }
  return mended;
}
