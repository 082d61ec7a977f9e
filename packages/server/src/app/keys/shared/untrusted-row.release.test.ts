/** The row of the shared keys is in a database that is not trusted, and earlier versions had no such row. */
import assert from "node:assert/strict";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { dataFolder } from "../../../../../platform/src/folder/data-folder.ts";
import { postgresForTests } from "../../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../../platform/test-kit/postgres/until.ts";
import { openCatalogue } from "../../../../../vault/src/catalogue/sql-catalogue.ts";
import { openLocalKeyring } from "../../../../../vault/src/load-vault-keys.ts";
import {
  listKeyringIds,
  readinessOf,
  rotateVaultKey,
  startKeyOffice,
} from "../../../../test-kit/postgres/key-office.ts";
import { replaceLogKeys } from "../replace-log-keys.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;
const isKeysRow = "name = 'shared keys'";
const keepRow = `CREATE TABLE public.kept AS SELECT * FROM attestry.note WHERE ${isKeysRow}`;
const deleteRow = `DELETE FROM attestry.note WHERE ${isKeysRow}`;
const rollBackRow = `${deleteRow}; INSERT INTO attestry.note SELECT * FROM public.kept`;

test("an edited, deleted or rolled-back row raises an alarm, takes no key away, and is written again", {
  skip,
}, async (t) => {
  const office = await startKeyOffice(t, postgres);
  const { server, deed } = office.first;
  const outdatedData = office.copyKeys();
  await office.sql(keepRow);
  const key = await rotateVaultKey(server);
  const [content] = (await office.sql(`SELECT content FROM attestry.note WHERE ${isKeysRow}`)).flat();
  const [{ secret = "" } = {}] = (await openLocalKeyring(dataFolder(office.data), undefined)).exportKeys();
  const ciphertext = Buffer.from(JSON.parse(String(content)).ciphertext, "base64");
  for (const text of [key, secret, "PRIVATE KEY"]) assert.ok(!ciphertext.includes(text), "the row is encrypted");

  const edit = `UPDATE attestry.note SET content = replace(content, '"revision":', '"revision":9'), seal = 'x' WHERE ${isKeysRow}`;
  const report = t.mock.method(server.notary.state.mismatches, "report");
  for (const tampering of [rollBackRow, deleteRow, edit]) {
    report.mock.resetCalls();
    await office.sql(tampering);
    await office.first.store();
    assert.ok(report.mock.callCount() > 0, tampering);
    assert.deepEqual(listKeyringIds(office.data, "vault"), [key], tampering);
  }
  await server.close();
  assert.equal((await (await office.start(outdatedData)).read(deed.id)).length, deed.content.length);
  assert.deepEqual(listKeyringIds(outdatedData, "vault"), [key]);
});

test("a notary from which the database hides a rotation is not ready, and wraps nothing with the old key", {
  skip,
}, async (t) => {
  const office = await startKeyOffice(t, postgres);
  const outdatedData = office.copyKeys();
  const putBackKeys = (table: string): string => `UPDATE attestry.vault_object AS object
    SET wrapped_key = kept.wrapped_key, wrapper_id = kept.wrapper_id FROM ${table} AS kept WHERE kept.id = object.id`;
  await office.sql(`${keepRow}; CREATE TABLE public.older AS SELECT * FROM attestry.vault_object`);
  const key = await rotateVaultKey(office.first.server);
  await office.first.server.close();
  await office.sql("CREATE TABLE public.newer AS SELECT * FROM attestry.vault_object");
  await office.sql(`${rollBackRow}; ${putBackKeys("public.older")}`);

  const outdated = await office.start(outdatedData);
  assert.match(await readinessOf(outdated), /lacks the vault's key that the last rotation made/);
  await assert.rejects(createVaultClient(outdated).beginUpload({ size: 1 }), { code: "UNAVAILABLE_KEYS" });
  await office.sql(putBackKeys("public.newer"));
  await office.start(office.data);
  await createVaultClient(outdated).beginUpload({ size: 1 });
  assert.deepEqual(await office.sql("SELECT wrapper_id FROM attestry.vault_upload"), [[key]]);
});

test("folders that diverged under an earlier version heal when their notaries start", { skip }, async (t) => {
  const office = await startKeyOffice(t, postgres);
  const { server, deed } = office.first;
  // An earlier version's rotation: the new key is in one folder, and neither in the database nor in the log.
  rmSync(dataFolder(office.data).keySharing);
  const outdatedData = office.copyKeys();
  const newerData = office.copyKeys();
  const keyring = await openLocalKeyring(dataFolder(newerData), undefined);
  await keyring.addKey();
  const catalogue = await openCatalogue(server.notary.storage);
  for (const stored of await catalogue.listKeys(keyring.id, undefined, 10)) {
    const wrappedKey = await keyring.wrap(await keyring.unwrap(stored.wrappedKey, stored.id), stored.id);
    await catalogue.replaceKey(stored, wrappedKey, keyring.id);
  }
  await catalogue.close();
  await server.close();
  await office.sql(deleteRow);

  const outdated = await office.start(outdatedData);
  assert.match(await readinessOf(outdated), new RegExp(`lacks the vault's key ${keyring.id}`));
  await assert.rejects(createVaultClient(outdated).beginUpload({ size: 1 }), { code: "UNAVAILABLE_KEYS" });
  await assert.rejects(outdated.read(deed.id), /Start a notary that has the key/);
  await (await office.start(newerData)).close();
  rmSync(newerData, { recursive: true });
  await waitUntil(async () => (await readinessOf(outdated)) === "ready");
  assert.equal((await outdated.read(deed.id)).length, deed.content.length);
  assert.equal((await createVaultClient(outdated).keys()).key, keyring.id);
  assert.deepEqual(outdated.notary.state.mismatches.list(), []);
});

test("a key that the database refuses to share is not used", { skip }, async (t) => {
  const office = await startKeyOffice(t, postgres);
  const { server, vault } = office.first;
  const keyIds = listKeyringIds(office.data, "vault");
  await office.sql(`ALTER TABLE attestry.note ADD CHECK (NOT ${isKeysRow}) NOT VALID`);
  await assert.rejects(vault.rotate({ forget: true }));
  assert.deepEqual(listKeyringIds(office.data, "vault"), keyIds);
  assert.deepEqual((await office.sql("SELECT wrapper_id FROM attestry.vault_object")).flat(), keyIds);
  await server.close();
  await assert.rejects(replaceLogKeys(office));
  assert.deepEqual((await office.start(office.data)).notary.keyChanges, []);
});

test("after a theft, the log's new keys do not reach a copy of the old folder", { skip }, async (t) => {
  const office = await startKeyOffice(t, postgres);
  const stolenData = office.copyKeys();
  const readLogKey = (data: string): string => readFileSync(join(data, "keys", "log-es256.pem"), "utf8");
  const stolenKey = readLogKey(stolenData);
  await office.first.server.close();
  await replaceLogKeys({ ...office, stolenSince: new Date(Date.now() - 1000) });
  await assert.rejects(office.start(stolenData), /after a theft/);
  assert.equal(readLogKey(stolenData), stolenKey);
  const joined = await office.start(office.copyKeys());
  assert.equal(await readinessOf(joined), "ready");
  assert.deepEqual(joined.notary.state.mismatches.list(), []);
});
