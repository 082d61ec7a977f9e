// Concurrent writes are synced together, and one that fails does not affect the others.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import type { DatabaseSchema } from "../sql/schema-types.ts";
import { createSqliteTables } from "./sqlite-tables.ts";

const schema: DatabaseSchema<{ one: { value: number } }> = {
  name: "one",
  title: "The store",
  file: { name: "one.db", hasGroupCommit: true },
  tables: { one: { allowedChanges: [] } },
  migrations: [],
};

test("a write is visible to others once it is durable, and a failed write leaves nothing", async (t) => {
  const path = join(temporaryFolder(t), "one.db");
  using database = new DatabaseSync(path);
  using other = new DatabaseSync(path);
  database.exec("PRAGMA journal_mode = WAL; CREATE TABLE one (value INTEGER PRIMARY KEY)");
  const { durably, transaction } = createSqliteTables(database, schema);
  const put = (...values: number[]): Promise<void> =>
    transaction(async ({ db }) => {
      for (const value of values) await db.insertInto("one").values({ value }).execute();
    });
  const seen = (): unknown[] =>
    other
      .prepare("SELECT value FROM one")
      .all()
      .map(({ value }) => value);
  await durably(async () => {
    await Promise.all([put(1), assert.rejects(put(2, 1), { code: "CONFLICT_EXISTS" }), put(3)]);
    assert.deepEqual(seen(), []);
  });
  assert.deepEqual(seen(), [1, 3]);

  const lost = durably(async () => {
    await put(4);
    database.exec("ROLLBACK"); // as SQLite does when the disk is full
  });
  await assert.rejects(lost, (error: Error) => /no transaction/.test(String(error.cause)));
  await durably(() => put(5));
  assert.deepEqual(seen(), [1, 3, 5]);

  await durably(() =>
    transaction(async ({ db }) => {
      await db.insertInto("one").values({ value: 6 }).execute();
      await new Promise(setImmediate);
      assert.deepEqual(seen(), [1, 3, 5], "a group waits for a write that is under way");
    }),
  );
  assert.deepEqual(seen(), [1, 3, 5, 6]);

  await durably(() => Promise.all([assert.rejects(put(7, 1), { code: "CONFLICT_EXISTS" }), put(8)]));
  assert.deepEqual(seen(), [1, 3, 5, 6, 8], "the first write of a group fails alone too");
});
