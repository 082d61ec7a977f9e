/** The wrapped keys of the catalogue's objects and uploads in SQL, for the rotation of key-encryption keys. */

import { limitRows } from "@attestry/platform/internal/sql";
import { sql } from "kysely";
import type { Catalogue, WrappedDataKey } from "./catalogue.ts";
import { toBuffer, toBytes, toInteger } from "./catalogue-rows.ts";
import type { CatalogueDatabase } from "./catalogue-schema.ts";

export function createSqlKeys({
  db,
  dialect,
}: CatalogueDatabase): Pick<Catalogue, "listKeys" | "countKeys" | "listWrapperIds" | "replaceKey"> {
  const tables = ["vault_object", "vault_upload"] as const;
  const hasKey = sql<boolean>`wrapped_key <> ${toBuffer(new Uint8Array())}`; // an erased object has no key
  return {
    async listKeys(excludedWrapperId: string, afterId: string | undefined, limit: number): Promise<WrappedDataKey[]> {
      const lists = await Promise.all(
        tables.map((table) => {
          const query = db.selectFrom(table).select(["id", "wrapped_key", "wrapper_id"]).where(hasKey);
          const pageQuery = query
            .where("wrapper_id", "<>", excludedWrapperId)
            .where("id", ">", afterId ?? "")
            .orderBy("id");
          return limitRows(dialect, pageQuery, limit).execute();
        }),
      );
      const rows = lists.flat().sort((a, b) => (a.id < b.id ? -1 : 1));
      return rows.slice(0, limit).map(({ id, wrapped_key, wrapper_id }) => {
        return { id, wrappedKey: toBytes(wrapped_key), wrapperId: wrapper_id };
      });
    },

    async countKeys(excludedWrapperId: string): Promise<number> {
      let count = 0;
      for (const table of tables) {
        const query = db
          .selectFrom(table)
          .select(({ fn }) => fn.countAll().as("count"))
          .where(hasKey);
        count += toInteger((await query.where("wrapper_id", "<>", excludedWrapperId).executeTakeFirst())?.count);
      }
      return count;
    },

    async listWrapperIds(): Promise<string[]> {
      const lists = await Promise.all(
        tables.map((table) => db.selectFrom(table).select("wrapper_id").distinct().where(hasKey).execute()),
      );
      return [...new Set(lists.flat().map(({ wrapper_id }) => wrapper_id))].sort();
    },

    async replaceKey(previous: WrappedDataKey, wrappedKey: Uint8Array, wrapperId: string): Promise<boolean> {
      const changes = { wrapped_key: toBuffer(wrappedKey), wrapper_id: wrapperId };
      for (const table of tables) {
        const update = db.updateTable(table).set(changes).where("id", "=", previous.id);
        const { numUpdatedRows } = await update
          .where("wrapped_key", "=", toBuffer(previous.wrappedKey))
          .executeTakeFirst();
        if (numUpdatedRows > 0n) return true;
      }
      return false;
    },
  };
}
