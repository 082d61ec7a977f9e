/**
 * The encrypted labels of objects in SQL. Their table is not part of the schema's version: a catalogue is valid without
 * the table, and an earlier release can use a catalogue that has it.
 */
import { createMigrator } from "../../db/sql/migrator.ts";
import type { AnyTables, Sql } from "../../db/sql/schema.ts";
import type { Catalogue } from "./catalogue.ts";
import { fromBytes, toBytes } from "./rows.ts";
import { type CatalogueDatabase, catalogueSchema, labelTable } from "./schema.ts";

export async function hasLabelTable({ db, dialect }: CatalogueDatabase): Promise<boolean> {
  return (await dialect.findTable("vault_label").execute(db)).rows.length > 0;
}

/**
 * Creates the table unless it exists.
 * @throws UNAVAILABLE_STORAGE, for example if the database user may not create tables
 */
export async function createLabelTable(database: CatalogueDatabase): Promise<void> {
  if (await hasLabelTable(database)) return;
  try {
    await createMigrator(catalogueSchema, database as unknown as Sql<AnyTables>).createTable("vault_label", labelTable);
  } catch (error) {
    if (!(await hasLabelTable(database))) throw error; // otherwise another process created it first
  }
}

export function sqlLabels(
  database: CatalogueDatabase,
): Pick<Catalogue, "addLabel" | "readLabel" | "findLabels" | "removeLabel"> {
  const { db } = database;
  let isCreated = false;
  const hasTable = async (): Promise<boolean> => isCreated || hasLabelTable(database);
  return {
    async addLabel(id, part, sealed) {
      if (!isCreated) await createLabelTable(database);
      isCreated = true;
      await db
        .insertInto("vault_label")
        .values({ object_id: id, part, sealed: fromBytes(sealed) })
        .execute();
    },
    async readLabel(id, part) {
      if (!(await hasTable())) return [];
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
      if (!(await hasTable())) return [];
      const all = db.selectFrom("vault_label").select("object_id").distinct().where("part", "like", `${prefix}%`);
      return (await (id === undefined ? all : all.where("object_id", "=", id)).execute()).map((row) => row.object_id);
    },
    async removeLabel(id, part) {
      if (!(await hasTable())) return;
      const query = db.deleteFrom("vault_label").where("object_id", "=", id);
      await (part === undefined ? query : query.where("part", "=", part)).execute();
    },
  };
}
