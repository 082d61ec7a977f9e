/** The catalogue's uploads in SQL: their rows, the lock of their writer, and the storage ids of their content. */
import { AttestryError } from "@attestry/core";
import { insertRows, type Tables } from "@attestry/platform/internal/db";
import { limitRows } from "@attestry/platform/internal/sql";
import { type RawBuilder, sql } from "kysely";
import type { Catalogue, LockedUpload, UploadContent, UploadLock, UploadRow, UploadTail } from "./catalogue.ts";
import { parseUploadRow, toBuffer, toContentColumns, toTailColumns, toUploadRow } from "./catalogue-rows.ts";
import type { CatalogueTables } from "./catalogue-schema.ts";

type UploadMethods = Pick<
  Catalogue,
  | "addUpload"
  | "addLabelledUploads"
  | "readUpload"
  | "lockUpload"
  | "unlockUpload"
  | "saveTail"
  | "saveCopy"
  | "saveContent"
  | "removeUpload"
  | "touchUpload"
  | "listUploads"
  | "usesStorageId"
>;

export function createSqlUploads({ db, dialect, transaction }: Tables<CatalogueTables>): UploadMethods {
  const read = async (id: string): Promise<UploadRow | undefined> => {
    const row = await db.selectFrom("vault_upload").selectAll().where("id", "=", id).executeTakeFirst();
    return row && parseUploadRow(row);
  };
  const save = async (id: string, holder: string, changes: object): Promise<void> => {
    const update = db.updateTable("vault_upload").set(changes).where("id", "=", id).where("lock_holder", "=", holder);
    if ((await update.executeTakeFirst()).numUpdatedRows === 0n) throw lockedError(id);
  };
  return {
    addUpload: async (upload) => void (await db.insertInto("vault_upload").values(toUploadRow(upload)).execute()),
    addLabelledUploads: (uploads) =>
      transaction(async (tx) => {
        const rows = uploads.map(({ upload }) => toUploadRow(upload));
        const labels = uploads.flatMap(({ upload, label }) =>
          Object.entries(label).map(([part, ciphertext]) => ({
            object_id: upload.id,
            part,
            sealed: toBuffer(ciphertext),
          })),
        );
        await insertRows(tx, "vault_upload", rows);
        await insertRows(tx, "vault_label", labels);
      }),
    readUpload: read,

    async lockUpload(id: string, { holder, now, expiresAt }: UploadLock): Promise<LockedUpload> {
      const query = db.selectFrom("vault_upload").select("lock_holder").where("id", "=", id);
      const previousHolder = (await query.executeTakeFirst())?.lock_holder;
      if (previousHolder === undefined) throw new AttestryError("NOT_FOUND", "There is no such upload.");
      const update = db
        .updateTable("vault_upload")
        .set({ lock_holder: holder, lock_until: expiresAt, touched_at: now })
        .where("id", "=", id)
        .where("lock_holder", "=", previousHolder);
      const lockUpdate = previousHolder === holder ? update : update.where("lock_until", "<", now);
      const isAcquired = (await lockUpdate.executeTakeFirst()).numUpdatedRows > 0n;
      const upload = await read(id);
      if (upload === undefined) throw new AttestryError("NOT_FOUND", "There is no such upload.");
      if (!isAcquired) throw lockedError(id);
      return { ...upload, previousHolder: previousHolder === "" ? undefined : previousHolder };
    },

    async unlockUpload(id: string, holder: string, isFullyStored: boolean): Promise<void> {
      const update = db.updateTable("vault_upload").set({ lock_until: 0, ...(isFullyStored && { lock_holder: "" }) });
      await update.where("id", "=", id).where("lock_holder", "=", holder).execute();
    },

    saveTail: (id: string, holder: string, tail: UploadTail | undefined) => save(id, holder, toTailColumns(tail)),
    saveCopy: (id, holder, { storageId, header, tail, seal = null }) =>
      save(id, holder, {
        place: storageId === id ? null : storageId,
        header: toBuffer(header),
        ...toTailColumns(tail),
        seal,
      }),
    saveContent: (id: string, holder: string, content: UploadContent, seal?: string) =>
      save(id, holder, { ...toTailColumns(undefined), ...toContentColumns(content), seal: seal ?? null }),
    removeUpload: async (id) => void (await db.deleteFrom("vault_upload").where("id", "=", id).execute()),
    touchUpload: async (id, now) =>
      void (await db.updateTable("vault_upload").set({ touched_at: now }).where("id", "=", id).execute()),

    async listUploads(afterId: string | undefined, limit: number, metadata?: string): Promise<UploadRow[]> {
      const query = db
        .selectFrom("vault_upload")
        .selectAll()
        .where("id", ">", afterId ?? "")
        .$if(metadata !== undefined, (all) => all.where("metadata", "=", metadata ?? ""))
        .orderBy("id");
      return (await limitRows(dialect, query, limit).execute()).map(parseUploadRow);
    },

    async usesStorageId(storageId: string): Promise<boolean> {
      // Uploads are queried before objects, so that an upload that becomes an object between the queries is still
      // found.
      const uploadQuery = db.selectFrom("vault_upload").select("id").where(hasStorageId(storageId, "lock_holder"));
      if ((await uploadQuery.executeTakeFirst()) !== undefined) return true;
      // Nearly all ciphertexts are stored under their object's id. No index has the other places.
      const ownObject = await db
        .selectFrom("vault_object")
        .select(["state", "place"])
        .where("id", "=", storageId)
        .executeTakeFirst();
      if (ownObject?.state === "whole" && ownObject.place === null) return true;
      const objectQuery = db
        .selectFrom("vault_object")
        .select("id")
        .where("state", "=", "whole")
        .where(hasStorageId(storageId));
      return (await objectQuery.executeTakeFirst()) !== undefined;
    },
  };
}

/** Matches rows whose storage id (the column `place`), or the column named by `extraColumn`, has that value. */
function hasStorageId(storageId: string, extraColumn?: string): RawBuilder<boolean> {
  const extraCondition = extraColumn === undefined ? sql`` : sql` or ${sql.ref(extraColumn)} = ${storageId}`;
  return sql<boolean>`((id = ${storageId} and place is null) or place = ${storageId}${extraCondition})`;
}

function lockedError(id: string): AttestryError {
  const data = { id };
  return new AttestryError("CONFLICT_LOCKED", "Another client is writing this upload. Try again later.", { data });
}
