import assert from "node:assert/strict";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { filesIn } from "../../../notary/test-kit/storage.ts";
import { refusal, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { addObject, testCatalogue } from "../../test-kit/catalogue.contract.ts";
import { openCatalogue } from "./sql-catalogue.ts";

testCatalogue("SQLite", async (t) => {
  const folder = temporaryFolder(t as Parameters<typeof temporaryFolder>[0]);
  return { isShared: false, open: () => openCatalogue(filesIn(folder)) };
});

test("SQLite: the wrapped key of an erased object is removed from all files", async (t) => {
  const folder = temporaryFolder(t);
  const catalogue = await openCatalogue(filesIn(folder));
  t.after(() => catalogue.close());
  const stored = await addObject(catalogue);
  const wrappedKey = (await catalogue.readObject(stored.id))?.wrappedKey ?? new Uint8Array();
  const files = () => globSync("**", { cwd: folder }).filter((name) => name.includes("vault.db"));
  const holders = () => files().filter((name) => readFileSync(join(folder, name)).includes(wrappedKey));
  assert.ok(holders().length > 0);
  await catalogue.addEvent({
    objectId: stored.id,
    sequence: 1,
    event: new Uint8Array(9),
    statement: new Uint8Array(9),
  });
  await catalogue.settleEvent(stored.id, 1, 20, { ...stored, state: "erased", erasedAt: 1_800_000_000, events: 2 });
  assert.deepEqual(holders(), []);
});

test("SQLite: a catalogue of the previous version is migrated", async (t) => {
  const folder = temporaryFolder(t);
  const before = await openCatalogue(filesIn(folder));
  const { id } = await addObject(before);
  await before.close();
  const database = new DatabaseSync(join(folder, "vault.db"));
  for (const table of ["vault_object", "vault_upload"]) database.exec(`ALTER TABLE ${table} DROP COLUMN place`);
  database.exec("ALTER TABLE vault_upload DROP COLUMN seal; UPDATE vault_schema SET version = 1");
  database.close();
  for (let again = 0; again < 2; again++) {
    const catalogue = await openCatalogue(filesIn(folder));
    assert.equal((await catalogue.readObject(id))?.storageId, id);
    await catalogue.close();
  }
});

test("SQLite: an invalid row, a damaged file and a newer schema have different errors", async (t) => {
  const folder = temporaryFolder(t);
  await assert.rejects(openCatalogue(filesIn(folder), { readOnly: true }), refusal("NOT_FOUND"));
  const catalogue = await openCatalogue(filesIn(folder));
  const { id } = await addObject(catalogue);
  await catalogue.close();
  const path = join(folder, "vault.db");
  for (const change of ["size = -1", "content_hash = 'x'", "holds = '{}'", "state = 'gone'"]) {
    const database = new DatabaseSync(path);
    database.exec(`BEGIN; UPDATE vault_object SET ${change};`);
    database.exec("COMMIT");
    database.close();
    const opened = await openCatalogue(filesIn(folder), { readOnly: true });
    await assert.rejects(opened.readObject(id), refusal("FATAL_CORRUPT"), change);
    await opened.close();
  }
  const database = new DatabaseSync(path);
  database.exec("UPDATE vault_schema SET version = version + 1");
  database.close();
  await assert.rejects(openCatalogue(filesIn(folder)), refusal("FATAL_VERSION"));
  writeFileSync(path, "no database at all, whatever its name says");
  await assert.rejects(openCatalogue(filesIn(folder)), refusal("FATAL_CORRUPT"));
});
