import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { filesIn } from "../../../notary/test-kit/storage.ts";
import { createSqliteTables } from "../../../platform/src/db/sqlite/sqlite-tables.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import type { ObjectQuery } from "./catalogue.ts";
import { catalogueSchema } from "./catalogue-schema.ts";
import { openCatalogue } from "./sql-catalogue.ts";
import { createSqlObjects } from "./sql-objects.ts";

test("each listing uses the index of its rarest term, and those by class or state need no sorting", async (t) => {
  const folder = temporaryFolder(t);
  await (await openCatalogue(filesIn(folder))).close();
  using database = new DatabaseSync(join(folder, "vault.db"));
  const prepared = t.mock.method(database, "prepare");
  const { findObjects } = createSqlObjects(createSqliteTables(database, catalogueSchema));
  const plans: [Omit<ObjectQuery, "limit">, RegExp][] = [
    [{ recordClass: "deed" }, /^SEARCH .* \(record_class=\? AND stored_index<\?\)$/],
    [{ state: "erased" }, /^SEARCH .* \(state=\? AND stored_index<\?\)$/],
    [{ recordClass: "deed", state: "whole" }, /^SEARCH .* \(record_class=\? AND state=\? AND stored_index<\?\)$/],
    [{ recordClass: "deed", state: "whole", subject: "lot 7" }, /^SEARCH .* \(subject=\?\)/],
    [{ recordClass: "deed", contentHash: new Uint8Array(32) }, /^SEARCH .* \(content_hash=\?\)/],
  ];
  for (const [query, plan] of plans) {
    await findObjects({ ...query, beforeStoredIndex: 9, limit: 50 });
    const steps = database.prepare(`EXPLAIN QUERY PLAN ${prepared.mock.calls.at(-1)?.arguments[0]}`).all();
    assert.match(steps.map((step) => step["detail"]).join("\n"), plan);
  }
});

test("a catalogue without an index is read as it is, and gets the index when it is opened for writing", async (t) => {
  const folder = temporaryFolder(t);
  await (await openCatalogue(filesIn(folder))).close();
  using database = new DatabaseSync(join(folder, "vault.db"));
  database.exec("DROP INDEX vault_object_by_state");
  for (const readOnly of [true, false]) {
    const catalogue = await openCatalogue(filesIn(folder), { readOnly });
    assert.deepEqual(await catalogue.listMissingIndexes(), readOnly ? ["vault_object_by_state"] : []);
    await catalogue.close();
  }
});
