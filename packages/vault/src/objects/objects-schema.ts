/** The tables of ciphertext in a shared database. A data folder has files instead. */
import type { DatabaseSchema, Migrator } from "@attestry/platform/internal/db";

export interface ObjectTables {
  /** `sealed`: the number of its segments, once it is complete. */
  object: { id: string; sealed: number | null };
  segment: { id: string; idx: number; bytes: Uint8Array };
}

async function createTables({ db, dialect, createTable, run }: Migrator): Promise<void> {
  await createTable("object", { columns: { id: "id", "sealed?": "integer" }, key: ["id"] });
  await createTable("segment", { columns: { id: "id", idx: "integer", bytes: "bytes" }, key: ["id", "idx"] });
  await db.schema
    .alterTable("segment")
    .addForeignKeyConstraint("segment_of_object", ["id"], "object", ["id"])
    .execute();
  // Encrypted data cannot be compressed.
  if (dialect.name === "postgres") await run("ALTER TABLE segment ALTER bytes SET STORAGE EXTERNAL");
}

/** Backups and moves skip these tables: they copy the objects one by one, whichever store has them. */
const tableOptions = { allowedChanges: ["UPDATE", "DELETE"], isNotCopied: true } as const;

export const objectsSchema: DatabaseSchema<ObjectTables> = {
  name: "objects",
  title: "The vault's content",
  tables: { object: tableOptions, segment: tableOptions },
  migrations: [{ up: createTables }],
};
