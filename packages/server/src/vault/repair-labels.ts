/** Removes the labels that the notary did not write, and restores lost file names from a backup. */
import type { Repaired, SaveEvidence } from "../db/mending.ts";
import type { Tables } from "../db/sql/schema.ts";
import type { Catalogue, StoredObject } from "./catalogue/catalogue.ts";
import { toBytes } from "./catalogue/rows.ts";
import type { CatalogueTables } from "./catalogue/schema.ts";
import type { KeyWrapper } from "./keys/key-wrapper.ts";
import { examineLabel, sealLostFileName } from "./labels.ts";
import { pages } from "./pages.ts";
import { type ObjectHistory, unlessDamaged } from "./state/history.ts";
import { isLabelStated } from "./state/stated.ts";

interface LabelRepair extends Repaired, Pick<Tables<CatalogueTables>, "db"> {
  readonly keys?: Pick<KeyWrapper, "unwrap"> | undefined;
  readonly saveEvidence: SaveEvidence;
}

/** Call it after the objects' rows are repaired. @param copies the catalogue itself, then a backup's if there is one */
export async function repairLabels(
  repair: LabelRepair,
  [catalogue, older]: readonly Catalogue[],
  objects: ReadonlyMap<string, ObjectHistory>,
): Promise<void> {
  if (catalogue === undefined) return;
  await removeForeign(repair, catalogue, objects);
  for (const [id, { facts, stated }] of objects) {
    if (facts.state !== "whole" || !isLabelStated(id, stated)) continue;
    const object = await catalogue.readObject(id).catch(unlessDamaged);
    if (object !== undefined) await restoreFileName(repair, catalogue, older, object);
  }
}

async function removeForeign(
  { db, keys, saveEvidence, mended, needsBackup }: LabelRepair,
  catalogue: Catalogue,
  objects: ReadonlyMap<string, ObjectHistory>,
): Promise<void> {
  const isWhole = needsBackup.length === 0;
  const read = async (after: string | undefined) => (await catalogue.listLabelled(after, 500)).map((id) => ({ id }));
  for await (const { id } of pages(read)) {
    const key = (await catalogue.readUpload(id)) ?? (await catalogue.readObject(id).catch(unlessDamaged));
    const isErased = objects.get(id)?.facts.state === "erased";
    if (!isErased && (key === undefined ? !isWhole : keys === undefined)) continue;
    for (const row of await db.selectFrom("vault_label").selectAll().where("object_id", "=", id).execute()) {
      const label = !isErased && key && keys ? await examineLabel(keys, key, [toBytes(row.sealed)]) : "damaged";
      if (label === undefined || (label !== "damaged" && Object.hasOwn(label, row.part))) continue;
      await saveEvidence("vault_label", row);
      await db.deleteFrom("vault_label").where("object_id", "=", id).where("part", "=", row.part).execute();
      mended.push(`the label of ${id}, which is removed`);
    }
  }
}

/**
 * Restores a file name from the backup. If the backup lacks it too, it is marked as lost, which ends the alarm. A later
 * repair can still restore it.
 */
async function restoreFileName(
  { db, keys, mended }: LabelRepair,
  catalogue: Catalogue,
  older: Catalogue | undefined,
  object: StoredObject,
): Promise<void> {
  if (keys === undefined) return;
  const { id } = object;
  const hasName = async (parts: readonly Uint8Array[]): Promise<boolean> => {
    const label = await examineLabel(keys, object, parts);
    return typeof label === "object" && Boolean(label.file);
  };
  const stored = await catalogue.readLabel(id, "file");
  if (await hasName(stored)) return;
  const copies = (await older?.readLabel(id, "file")) ?? [];
  const isRestored = await hasName(copies);
  if (!isRestored && stored.length > 0) return;
  const sealed = isRestored ? copies[0] : await sealLostFileName(keys, object);
  if (sealed === undefined) return;
  await db.deleteFrom("vault_label").where("object_id", "=", id).where("part", "=", "file").execute();
  await catalogue.addLabel(id, "file", sealed);
  mended.push(isRestored ? `the label of ${id}` : `the label of ${id}, without its file name until a backup has it`);
}
