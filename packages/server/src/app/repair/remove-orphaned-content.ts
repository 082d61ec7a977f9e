/** Removes ciphertext that belongs to no vault object: reappeared content of an erased object, and orphaned rows. */

import type { AuditFinding } from "@attestry/notary/internal/audit";
import type { Storage } from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";
import { isObjectId } from "@attestry/vault/internal/objects";
import {
  catalogueSchema,
  createSqlCatalogue,
  listOrphanedSegmentIds,
  objectsSchema,
  scanObjects,
} from "@attestry/vault/internal/tables";
import { openVaultObjectStore } from "../backup/vault-objects.ts";
import type { RepairEvidence } from "./repair-evidence.ts";

export interface OrphanedContentDeps {
  readonly storage: Storage;
  readonly database: string | undefined;
  readonly evidence: RepairEvidence;
}

const isErasedButStored = ({ record, problem }: AuditFinding): boolean => record === "object" && problem === "older";

/**
 * Call it only after the catalogue is fully repaired. It does nothing while a vault object is damaged, since the
 * orphaned ciphertext may be that object's only copy.
 * @param findings what the audit found after all other repairs
 * @returns what was repaired
 */
export async function removeOrphanedContent(
  deps: OrphanedContentDeps,
  findings: readonly AuditFinding[],
): Promise<string[]> {
  const { storage, evidence } = deps;
  if (findings.some((finding) => "object" in finding.at && !isErasedButStored(finding))) return [];
  await using resources = new AsyncDisposableStack();
  const catalogue = createSqlCatalogue(
    resources.adopt(await openTables(storage, catalogueSchema), (resource) => resource.close()),
  );
  const repaired: string[] = [];
  for (const { at } of findings.filter(isErasedButStored)) {
    const row = await catalogue.readObject(String(at["object"]));
    if (row?.state !== "erased" || (await catalogue.usesStorageId(row.storageId))) continue;
    await using objectResources = new AsyncDisposableStack();
    const objects = objectResources.adopt(
      await openVaultObjectStore(storage.folder.folder, deps.database, false),
      (store) => store.close(),
    );
    // Only metadata is saved as evidence, because erased content must not survive there.
    await evidence.saveRow("object", { object: row.id, stat: await objects.stat(row.storageId) });
    await objects.remove(row.storageId);
    repaired.push(`the content of the erased record ${row.id}, which is removed`);
  }
  if (storage.database === undefined) return repaired;
  const tables = resources.adopt(await openTables(storage, objectsSchema), (resource) => resource.close());
  const { db } = tables;
  const ids = await listOrphanedSegmentIds(tables);
  // Complete content may be a vault object's under another id, and the notary's sweep would remove it without a trace.
  // Incomplete content is what an interrupted upload or removal leaves, and is left to the sweep.
  for await (const { id, sealed } of scanObjects(tables)) if (sealed !== null || !isObjectId(id)) ids.push(id);
  for (const id of ids) {
    if (await catalogue.usesStorageId(id)) continue;
    for (const { idx } of await db.selectFrom("segment").select("idx").where("id", "=", id).execute()) {
      const segment = db.selectFrom("segment").selectAll().where("id", "=", id).where("idx", "=", idx);
      await evidence.saveRow("segment", await segment.executeTakeFirstOrThrow());
    }
    for (const row of await db.selectFrom("object").selectAll().where("id", "=", id).execute())
      await evidence.saveRow("object", row);
    for (const table of ["segment", "object"] as const) await db.deleteFrom(table).where("id", "=", id).execute();
    repaired.push(`the stray content ${id}, which is removed`);
  }
  return repaired;
}
