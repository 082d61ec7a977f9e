/** The catalogue's objects in SQL: reading and searching their rows. */
import { encodeHex } from "@attestry/core";
import { type RawBuilder, sql } from "kysely";
import { take } from "../../db/sql/dialect.ts";
import type { Catalogue, ObjectQuery, StoredObject } from "./catalogue.ts";
import { missingIndexes } from "./listing-indexes.ts";
import { toObject } from "./rows.ts";
import type { CatalogueDatabase } from "./schema.ts";

export function sqlObjects({
  db,
  dialect,
}: CatalogueDatabase): Pick<Catalogue, "readObject" | "listObjects" | "listIds" | "findObjects" | "missingIndexes"> {
  return {
    missingIndexes: async () => (await missingIndexes({ db, dialect })).map(({ name }) => name),

    async readObject(id: string): Promise<StoredObject | undefined> {
      const row = await db.selectFrom("vault_object").selectAll().where("id", "=", id).executeTakeFirst();
      return row && toObject(row);
    },

    async listObjects(after: string | undefined, limit: number): Promise<StoredObject[]> {
      const query = db
        .selectFrom("vault_object")
        .selectAll()
        .where("id", ">", after ?? "")
        .orderBy("id");
      return (await take(dialect, query, limit).execute()).map(toObject);
    },

    async listIds(after: string | undefined, limit: number): Promise<string[]> {
      const from = after ?? "";
      const rows = db.selectFrom("vault_object").select("id").where("id", ">", from).orderBy("id");
      const events = db.selectFrom("vault_custody").select("object_id as id").distinct().where("object_id", ">", from);
      const lists = [
        await take(dialect, rows, limit).execute(),
        await take(dialect, events.orderBy("id"), limit).execute(),
      ];
      return [...new Set(lists.flat().map(({ id }) => id))].sort().slice(0, limit);
    },

    async findObjects({
      contentHash,
      subject,
      recordClass,
      state,
      below,
      limit,
    }: ObjectQuery): Promise<StoredObject[]> {
      let query = db.selectFrom("vault_object").selectAll().orderBy("stored_index", "desc");
      if (contentHash !== undefined) query = query.where("content_hash", "=", encodeHex(contentHash));
      if (subject !== undefined) query = query.where("subject", "=", subject);
      if (subject !== undefined && dialect.ignoresSpaces) query = query.where(lengthOf("subject"), "=", subject.length);
      // SQLite has no statistics, and would prefer the index of a frequent class. A unary plus hides that index.
      const isHidden = dialect.name === "sqlite" && (contentHash ?? subject) !== undefined;
      const column = (name: string) => (isHidden ? sql<string>`+${sql.ref(name)}` : sql.ref<string>(name));
      if (recordClass !== undefined) query = query.where(column("record_class"), "=", recordClass);
      if (state !== undefined) query = query.where(column("state"), "=", state);
      if (below !== undefined) query = query.where("stored_index", "<", below);
      return (await take(dialect, query, limit).execute()).map(toObject);
    },
  };
}

/** A text column's length on SQL Server, in UTF-16 code units as JavaScript counts them. */
const lengthOf = (column: string): RawBuilder<number> => sql<number>`datalength(${sql.ref(column)}) / 2`;
