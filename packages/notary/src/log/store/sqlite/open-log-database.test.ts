import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import type { DatabaseSchema } from "../../../../../platform/src/db/sql/schema-types.ts";
import { temporaryFolder } from "../../../../../server/test-kit/notary.ts";
import { logSchema } from "../log-schema.ts";
import { migrateSqliteLog, openDatabase } from "./open-log-database.ts";

const origin = "log.example.gov";
const next: DatabaseSchema = {
  ...logSchema,
  migrations: [...logSchema.migrations, { up: ({ addColumn }) => addColumn("log", "added", "integer", 7) }],
};

test("a future migration runs once on an existing or a new log, and this version then refuses the file", async (t) => {
  const [existing, empty] = [temporaryFolder(t), temporaryFolder(t)];
  openDatabase(existing, { origin, readOnly: false }).close();
  for (const folder of [existing, empty]) {
    await migrateSqliteLog(folder, origin, next);
    await migrateSqliteLog(folder, origin, next);
    using database = new DatabaseSync(join(folder, "log.db"));
    assert.deepEqual({ ...database.prepare("SELECT origin, added FROM log").get() }, { origin, added: 7 });
    assert.throws(() => openDatabase(folder, { origin, readOnly: true }), { code: "FATAL_VERSION" });
  }
});
