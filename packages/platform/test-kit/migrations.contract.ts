/** The contract tests of the migration runner, for every kind of database. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { refusal } from "../../server/test-kit/notary.ts";
import { openTables } from "../src/db/open-tables.ts";
import type { AnyTables, DatabaseSchema, Migration } from "../src/db/sql/schema-types.ts";
import type { Storage } from "../src/db/storage.ts";

export const first: DatabaseSchema = {
  name: "notes",
  title: "The store of notes",
  file: { name: "notes.db", hasGroupCommit: true },
  tables: {
    notes: { allowedChanges: [], sharedName: "note", sharedColumns: { text: "content" } },
    tags: { allowedChanges: [] },
  },
  migrations: [
    { up: ({ createTable }) => createTable("notes", { columns: { id: "integer", text: "long" }, key: ["id"] }) },
  ],
};

export function addMigration(schema: DatabaseSchema, up: Migration["up"]): DatabaseSchema {
  return { ...schema, migrations: [...schema.migrations, { up }] };
}

export const second: DatabaseSchema = addMigration(first, async ({ db, addColumn, createTable }) => {
  await addColumn("notes", "state", "id", "new");
  await db.updateTable("notes").set({ state: "read" }).where("id", "=", 1).execute();
  await createTable("tags", { columns: { id: "serial", name: "name" }, indexes: [["name"]] });
});

/** @param skip why the tests cannot run here, when they cannot */
export function testMigrations(kind: string, create: (t: TestContext) => Promise<Storage>, skip?: string): void {
  test(`${kind}: older tables are migrated, wholly or not at all, and newer ones refused`, {
    skip: skip ?? false,
  }, async (t) => {
    const storage = await create(t);
    await assert.rejects(openTables(storage, first, { readOnly: true }), refusal("NOT_FOUND"));
    const older = await openTables<AnyTables>(storage, first);
    const notes = [1, 2].map((id) => ({ id, text: `note ${id}` }));
    await older.db.insertInto("notes").values(notes).execute();
    await assert.rejects(older.db.insertInto("notes").values(notes).execute(), refusal("CONFLICT_EXISTS"));
    await older.close();
    await assert.rejects(older.db.selectFrom("notes").selectAll().execute(), refusal("UNAVAILABLE_STORAGE"));

    const failing = addMigration(second, ({ run }) => run("select nothing from nowhere"));
    await assert.rejects(openTables(storage, failing), refusal("FATAL_CORRUPT"));
    await (await openTables(storage, first)).close(); // the database still has version 1

    for (const readOnly of [false, false, true]) {
      const { db, close } = await openTables(storage, second, { readOnly });
      const rows = await db
        .selectFrom("notes")
        .select(["text as text", "state"])
        .orderBy("id")
        .execute()
        .finally(close);
      assert.deepEqual(rows.map(Object.values), [
        ["note 1", "read"],
        ["note 2", "new"],
      ]);
    }
    for (const readOnly of [false, true])
      await assert.rejects(openTables(storage, first, { readOnly }), {
        code: "FATAL_VERSION",
        data: { found: 2, known: 1 },
      });
  });
}
