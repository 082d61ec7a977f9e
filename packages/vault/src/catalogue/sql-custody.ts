/** The catalogue's custody events in SQL, and the changes of objects that follow from them. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { insertRows, runPrepared, splitIntoBatches, type Tables } from "@attestry/platform/internal/db";
import { limitRows } from "@attestry/platform/internal/sql";
import type { Catalogue, CustodyRow, LoggedCustodyRow, ObjectFacts } from "./catalogue.ts";
import { parseCustodyRow, toBuffer, toBytes, toFactColumns, toInteger } from "./catalogue-rows.ts";
import type { CatalogueDatabase, CatalogueTables } from "./catalogue-schema.ts";

type CustodyMethods = Pick<
  Catalogue,
  | "addEvent"
  | "addFirstEvents"
  | "withdrawEvent"
  | "settleEvent"
  | "settleFirstEvents"
  | "readEvents"
  | "listPending"
  | "scanEvents"
>;

export function createSqlCustody({ db, dialect, transaction, purge }: Tables<CatalogueTables>): CustodyMethods {
  async function settle(change: (tx: CatalogueDatabase) => Promise<void>): Promise<void> {
    try {
      await transaction(change);
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
      await transaction(change); // another process created an object meanwhile
    }
  }

  return {
    async addEvent({ objectId, sequence, event, statement }): Promise<void> {
      const values = { object_id: objectId, sequence, event: toBuffer(event), statement: toBuffer(statement) };
      await db.insertInto("vault_custody").values(values).execute();
    },

    addFirstEvents: (events) =>
      transaction(async (tx) => {
        for (const { objectId, uploadSeal } of events)
          await runPrepared(tx, "seal vault_upload", [uploadSeal, objectId], ([seal, id]) =>
            tx.db.updateTable("vault_upload").set({ seal }).where("id", "=", id),
          );
        const ids = events.map(({ objectId }) => objectId);
        if ((await selectKeys(tx, "vault_upload", ids)).size < ids.length)
          throw new AttestryError("NOT_FOUND", "There is no such upload.");
        const rows = events.map(({ objectId: object_id, sequence, event, statement }) => {
          return { object_id, sequence, event: toBuffer(event), statement: toBuffer(statement), entry_index: null };
        });
        await insertRows(tx, "vault_custody", rows);
      }),

    settleFirstEvents: (objects) =>
      settle(async (tx) => {
        for (const { id, storedIndex } of objects) await saveEntryIndex(tx, id, 0, storedIndex);
        await createObjects(tx, objects);
      }),

    async withdrawEvent(objectId: string, sequence: number): Promise<void> {
      const query = db.deleteFrom("vault_custody").where("object_id", "=", objectId).where("sequence", "=", sequence);
      await query.where("entry_index", "is", null).execute();
    },

    async settleEvent(objectId, sequence, entryIndex, newFacts): Promise<void> {
      await settle(async (tx) => {
        if (entryIndex !== null) await saveEntryIndex(tx, objectId, sequence, entryIndex);
        if (sequence === 0) await createObjects(tx, [newFacts]);
        else await updateObject(tx, sequence, newFacts);
      });
      if (newFacts.state === "erased") await purge(); // otherwise SQLite's write-ahead log would still have the erased key
    },

    async readEvents(objectId: string): Promise<CustodyRow[]> {
      const query = db.selectFrom("vault_custody").selectAll().where("object_id", "=", objectId).orderBy("sequence");
      return (await query.execute()).map(parseCustodyRow);
    },

    async listPending(limit, objectId): Promise<CustodyRow[]> {
      const pendingQuery = db.selectFrom("vault_custody").selectAll().where("entry_index", "is", null);
      const query = objectId === undefined ? pendingQuery : pendingQuery.where("object_id", "=", objectId);
      const rows = await limitRows(dialect, query.orderBy("object_id").orderBy("sequence"), limit).execute();
      return rows.filter(({ object_id }, index) => object_id !== rows[index - 1]?.object_id).map(parseCustodyRow);
    },

    async scanEvents(afterIndex: number, limit: number): Promise<LoggedCustodyRow[]> {
      const query = db.selectFrom("vault_custody").selectAll().where("entry_index", ">", afterIndex);
      const orderedQuery = query.orderBy("entry_index").orderBy("object_id").orderBy("sequence");
      const rows = await limitRows(dialect, orderedQuery, limit).execute();
      return rows.map((row) => ({ ...parseCustodyRow(row), entryIndex: toInteger(row.entry_index) }));
    },
  };
}

async function saveEntryIndex(tx: CatalogueDatabase, id: string, sequence: number, entryIndex: number): Promise<void> {
  const values = [entryIndex, toBuffer(new Uint8Array()), id, sequence] as const;
  await runPrepared(tx, "settle vault_custody", values, ([entry_index, statement, id, sequence]) =>
    tx.db
      .updateTable("vault_custody")
      .set({ entry_index, statement })
      .where("object_id", "=", id)
      .where("sequence", "=", sequence)
      .where("entry_index", "is", null),
  );
}

/** The columns that an object takes over from its upload, by the ids that the table has. */
async function selectKeys(tx: CatalogueDatabase, table: "vault_upload" | "vault_object", ids: readonly string[]) {
  const query = tx.db.selectFrom(table).select(["id", "header", "wrapped_key", "wrapper_id", "place"]);
  const pages = await Array.fromAsync(splitIntoBatches(tx.dialect, ids), (batch) =>
    query.where("id", "in", batch).execute(),
  );
  return new Map(pages.flat().map((row) => [row.id, row]));
}

/** Turns the uploads into the objects, with the same keys. */
async function createObjects(tx: CatalogueDatabase, objects: readonly ObjectFacts[]): Promise<void> {
  const ids = objects.map(({ id }) => id);
  // Uploads are read first, so that one which another process turns into its object meanwhile is still found.
  const uploads = await selectKeys(tx, "vault_upload", ids);
  const existing = await selectKeys(tx, "vault_object", ids);
  const rows = objects.flatMap((facts) => {
    if (existing.has(facts.id)) return [];
    const upload = uploads.get(facts.id);
    if (upload === undefined) throw new AttestryError("FATAL_CORRUPT", "There is no upload to turn into an object.");
    const bytes = { header: toBuffer(toBytes(upload.header)), wrapped_key: toBuffer(toBytes(upload.wrapped_key)) };
    return { ...toFactColumns(facts), ...bytes, wrapper_id: upload.wrapper_id, place: upload.place };
  });
  await insertRows(tx, "vault_object", rows);
  for (const batch of splitIntoBatches(tx.dialect, ids))
    await tx.db.deleteFrom("vault_upload").where("id", "in", batch).execute();
}

async function updateObject({ db }: CatalogueDatabase, sequence: number, facts: ObjectFacts): Promise<void> {
  const { id, ...changes } = toFactColumns(facts);
  const keyChange = facts.state === "erased" ? { wrapped_key: toBuffer(new Uint8Array()) } : {};
  const update = db.updateTable("vault_object").set({ ...changes, ...keyChange });
  await update.where("id", "=", id).where("events", "=", sequence).execute();
}
