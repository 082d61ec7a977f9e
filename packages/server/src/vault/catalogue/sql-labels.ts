/**
 * The encrypted labels of objects in SQL. Their table is not part of the schema's version:
 * a catalogue is whole without it, and an earlier program can use one that has it.
 */
import { type RawBuilder, sql } from "kysely";
import type { Catalogue } from "./catalogue.ts";
import type { CatalogueDatabase, Flavour } from "./flavours.ts";
import { fromBytes, toBytes } from "./rows.ts";

const findTable: Readonly<Record<Flavour["name"], RawBuilder<unknown>>> = {
  sqlite: sql`select 1 as found from sqlite_schema where name = 'vault_label'`,
  postgres: sql`select 1 as found where to_regclass('vault_label') is not null`,
  sqlserver: sql`select 1 as found where object_id('attestry.vault_label') is not null`,
};

async function hasLabelTable({ db, flavour }: CatalogueDatabase): Promise<boolean> {
  return (await findTable[flavour.name].execute(db)).rows.length > 0;
}

/** Creates it unless it exists. @throws the driver's error, as for a user who may create no tables */
export async function createLabelTable(database: CatalogueDatabase): Promise<void> {
  if (await hasLabelTable(database)) return;
  const { types, tableEnd } = database.flavour;
  try {
    await database.db.schema
      .createTable("vault_label")
      .addColumn("object_id", sql.raw(types.id), (column) => column.notNull())
      .addColumn("part", sql.raw(types.id), (column) => column.notNull())
      .addColumn("sealed", sql.raw(types.bytes), (column) => column.notNull())
      .addPrimaryKeyConstraint("vault_label_key", ["object_id", "part"])
      .modifyEnd(sql.raw(tableEnd))
      .execute();
  } catch (error) {
    if (!(await hasLabelTable(database))) throw error; // else another process was first
  }
}

export function sqlLabels(database: CatalogueDatabase): Pick<Catalogue, "addLabel" | "readLabel" | "removeLabel"> {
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
    async readLabel(id) {
      if (!(await hasTable())) return [];
      const rows = await db
        .selectFrom("vault_label")
        .select("sealed")
        .where("object_id", "=", id)
        .orderBy("part")
        .execute();
      return rows.map(({ sealed }) => toBytes(sealed));
    },
    async removeLabel(id) {
      if (await hasTable()) await db.deleteFrom("vault_label").where("object_id", "=", id).execute();
    },
  };
}
