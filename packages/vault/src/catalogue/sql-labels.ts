/** The encrypted labels of objects in SQL. */

import type { AnyTables, Sql } from "@attestry/platform/internal/db";
import { createMigrator } from "@attestry/platform/internal/sql";
import type { Catalogue } from "./catalogue.ts";
import { toBuffer, toBytes } from "./catalogue-rows.ts";
import { type CatalogueDatabase, catalogueSchema, labelTable } from "./catalogue-schema.ts";

/**
 * Creates the table unless it exists.
 * @throws UNAVAILABLE_STORAGE, for example if the database user may not create tables
 */
export async function createLabelTable(database: CatalogueDatabase): Promise<void> {
  const { hasTable, createTable } = createMigrator(catalogueSchema, database as unknown as Sql<AnyTables>);
  if (await hasTable("vault_label")) return;
  await createTable("vault_label", labelTable).catch(async (error: unknown) => {
    if (!(await hasTable("vault_label"))) throw error; // otherwise another process created it first
  });
}

type SqlLabels = Pick<Catalogue, "addLabel" | "readLabel" | "findLabels" | "removeLabel">;

export function createSqlLabels({ db }: CatalogueDatabase): SqlLabels {
  return {
    async addLabel(id, part, ciphertext) {
      await db
        .insertInto("vault_label")
        .values({ object_id: id, part, sealed: toBuffer(ciphertext) })
        .execute();
    },
    async readLabel(id, part) {
      const rows = await db
        .selectFrom("vault_label")
        .select("sealed")
        .where("object_id", "=", id)
        .$if(part !== undefined, (query) => query.where("part", "=", part as string))
        .orderBy("part")
        .execute();
      return rows.map(({ sealed }) => toBytes(sealed));
    },
    async findLabels(prefix, id) {
      const query = db.selectFrom("vault_label").select("object_id").distinct().where("part", "like", `${prefix}%`);
      return (await (id === undefined ? query : query.where("object_id", "=", id)).execute()).map(
        (row) => row.object_id,
      );
    },
    async removeLabel(id, part) {
      const query = db.deleteFrom("vault_label").where("object_id", "=", id);
      await (part === undefined ? query : query.where("part", "=", part)).execute();
    },
  };
}
