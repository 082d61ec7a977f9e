/** Moves the `access.db` that an earlier version left in a data folder into the shared database. */
import { encodeHex, sha256 } from "@attestry/core";
import { hasFile, removeFile } from "../db/left-file.ts";
import { addMissingRows } from "../db/sql/rows.ts";
import type { Sql, Tables } from "../db/sql/schema.ts";
import { type Storage, storageOf } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import { type AccessTables, accessSchema } from "./schema.ts";

/**
 * Adds the rows that the database lacks, in one transaction, and then removes the file. So it is safe to repeat after a
 * crash. Rows are copied as they are: the log still decides which of them count.
 * @param keepsFile whether the database may be an older copy, so that the folder must keep its file
 * @throws as `openTables`
 */
export async function moveAccess(storage: Storage, shared: Tables<AccessTables>, keepsFile: boolean): Promise<void> {
  if (!storage.isShared || !hasFile(storage, accessSchema)) return;
  const file = await openTables(storageOf(storage.folder), accessSchema);
  await shared.transaction((on) => copyRows(file, on)).finally(file.close);
  if (!keepsFile) removeFile(storage, accessSchema);
}

async function copyRows({ db: from }: Sql<AccessTables>, on: Sql<AccessTables>): Promise<void> {
  const { db } = on;
  const digestOf = ({ event }: { readonly event: Uint8Array }): string => encodeHex(sha256(event));
  const events = new Set((await db.selectFrom("actions").select("event").execute()).map(digestOf));
  for (const { sequence: _, ...row } of await from.selectFrom("actions").selectAll().orderBy("sequence").execute())
    if (!events.has(digestOf(row))) await db.insertInto("actions").values(row).execute();
  const ids = new Set((await db.selectFrom("credentials").select("id").execute()).map(({ id }) => id));
  for (const { place: _, ...row } of await from.selectFrom("credentials").selectAll().orderBy("place").execute()) {
    if (!ids.has(row.id)) await db.insertInto("credentials").values(row).execute();
    // A folder that was copied as a whole has the same tokens as its original, and may have revoked one of them.
    else if (row.revoked_at !== null) {
      const live = db.updateTable("credentials").where("id", "=", row.id).where("revoked_at", "is", null);
      await live.set({ revoked_at: row.revoked_at }).execute();
    }
  }
  await addMissingRows(on, "sessions", ["key"], await from.selectFrom("sessions").selectAll().execute());
  await addMissingRows(on, "invitations", ["key"], await from.selectFrom("invitations").selectAll().execute());
}
