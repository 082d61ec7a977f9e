import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { filesIn } from "../../../notary/test-kit/storage.ts";
import { refusal, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { addMigration, first, second, testMigrations } from "../../test-kit/migrations.contract.ts";
import { openTables } from "./open-tables.ts";

testMigrations("SQLite", async (t) => filesIn(temporaryFolder(t)));

test("a reader sees an older file as if it were migrated, and leaves it as it is", async (t) => {
  const storage = filesIn(temporaryFolder(t));
  const older = await openTables(storage, first);
  await older.db.insertInto("notes").values({ id: 1, text: "a" }).execute();
  await older.close();
  const path = join(storage.folder.folder, "notes.db");
  const before = readFileSync(path);
  const reader = await openTables(storage, second, { readOnly: true });
  assert.equal((await reader.db.selectFrom("notes").select("state").executeTakeFirst())?.state, "read");
  await assert.rejects(reader.db.deleteFrom("notes").execute(), refusal("UNAVAILABLE_STORAGE"));
  assert.deepEqual(await reader.check(), []);
  await reader.close();
  assert.ok(readFileSync(path).equals(before));
});

test("a file that is empty, or another program's, is not taken for the store", async (t) => {
  const storage = filesIn(temporaryFolder(t));
  writeFileSync(join(storage.folder.folder, "notes.db"), "");
  await assert.rejects(openTables(storage, first, { readOnly: true }), refusal("FATAL_CORRUPT"));
  await (await openTables(storage, first)).close();
  const other = { ...addMigration(first, async () => {}), file: { name: "notes.db", applicationId: 7 } };
  await assert.rejects(openTables(storage, other), refusal("FATAL_CORRUPT"));
});
