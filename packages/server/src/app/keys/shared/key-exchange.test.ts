import assert from "node:assert/strict";
import { cpSync, existsSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { emptyRoot } from "@attestry/core";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { createHeadSigner, openLogKeys } from "../../../../../notary/src/log/head-signer.ts";
import { dataFolder } from "../../../../../platform/src/folder/data-folder.ts";
import { testCases } from "../../../../test-kit/cases.ts";
import { openKeysDatabase } from "../../../../test-kit/keys-database.ts";
import { emptyBundle } from "./key-bundle.ts";
import { createKeyExchange } from "./key-exchange.ts";
import { createKeysRow, encryptRow } from "./keys-row.ts";
import { createSharedKeyrings } from "./shared-keys.ts";
import { loadSharingState, saveSharingState, sharingKeyIdOf } from "./sharing-state.ts";

/** Two notaries with the same keys of the log, and no other keys yet. */
async function setUp(t: TestContext) {
  const { database, sql } = openKeysDatabase(t);
  function createNotary() {
    const folder = dataFolder(temporaryFolder(t));
    const onTampering = t.mock.fn();
    const exchange = createKeyExchange({ folder, passphrase: undefined, onTampering });
    return {
      folder,
      exchange,
      countAlarms: () => onTampering.mock.callCount(),
      ...createSharedKeyrings(exchange, database),
    };
  }
  const [first, second] = [createNotary(), createNotary()];
  const logKeys = await openLogKeys(first.folder.keys, { create: true });
  cpSync(first.folder.keys, second.folder.keys, { recursive: true });
  return { database, sql, first, second, logKeys, row: createKeysRow(database) };
}

for (const [name, statement] of Object.entries({
  "rolled-back": "DELETE FROM note; INSERT INTO note SELECT * FROM kept",
  deleted: "DELETE FROM note",
  unsealed: "UPDATE note SET seal = 'x'",
  overwritten: "UPDATE note SET content = 'x', seal = 'x'",
}))
  test(`the ${name} row revives no retired key, takes none away, raises one alarm and is written again`, async (t) => {
    const { database, sql, first, second } = await setUp(t);
    const keyring = await first.open("vault");
    await second.refresh();
    sql("CREATE TABLE kept AS SELECT * FROM note");
    await keyring.addKey();
    await keyring.retire(new Set());
    const { id } = keyring;
    sql(statement);
    assert.equal(await first.exchange.hasChanged(database), true);
    await first.refresh();
    await second.refresh();
    assert.deepEqual(first.listIds("vault"), [id]);
    assert.deepEqual(second.listIds("vault"), [id]);
    assert.equal(first.countAlarms(), 1);
    assert.equal(second.countAlarms(), 0);
  });

test("an exchange without news writes nothing", async (t) => {
  const { database, first, second } = await setUp(t);
  await first.refresh();
  await second.refresh();
  assert.equal(await first.exchange.hasChanged(database), false);
});

test("a notary that loses the race for the row makes its change again, on the winner's keys", async (t) => {
  const { database, sql, first, second } = await setUp(t);
  await first.refresh();
  sql("CREATE TABLE earlier AS SELECT * FROM note");
  const { id } = await first.open("vault");
  sql("CREATE TABLE winner AS SELECT * FROM note; REPLACE INTO note SELECT * FROM earlier");
  await second.exchange.sync(database, (bundle) => {
    sql("REPLACE INTO note SELECT * FROM winner");
    return { ...bundle, retiredIds: ["other"] };
  });
  assert.deepEqual(second.listIds("vault"), [id]);
});

test("a key that the database refuses to share is not used", async (t) => {
  const { sql, first } = await setUp(t);
  sql("PRAGMA query_only = ON");
  await assert.rejects(first.open("vault"), /readonly/);
  assert.deepEqual(first.listIds("vault"), []);
});

test("the second notary takes the first one's key, and makes none", async (t) => {
  const { first, second } = await setUp(t);
  const { id } = await first.open("registers");
  assert.equal((await second.open("registers")).id, id);
});

test("a notary fetches the key of a file that another has wrapped, but no retired one", async (t) => {
  const { first, second } = await setUp(t);
  const [writer, reader] = [await first.open("vault"), await second.open("vault")];
  const dataKey = new Uint8Array(32).fill(7);
  const old = await writer.wrap(dataKey, "file");
  await writer.addKey();
  await writer.retire(new Set());
  assert.deepEqual(Uint8Array.from(await reader.unwrap(await writer.wrap(dataKey, "file"), "file")), dataKey);
  await assert.rejects(reader.unwrap(old, "file"), /Start a notary that has the key/);
});

test("a key in use is not retired, nor is any newer one", async (t) => {
  const { first } = await setUp(t);
  const keyring = await first.open("vault");
  for (let count = 0; count < 3; count++) await keyring.addKey();
  const ids = first.listIds("vault");
  await keyring.retire(new Set(ids.slice(1, 2)));
  assert.deepEqual(first.listIds("vault"), ids.slice(1));
});

test("retiring all keys deletes each folder's keyring", async (t) => {
  const { database, first, second } = await setUp(t);
  const keyring = await first.open("vault");
  await second.retireAll("vault");
  await first.exchange.pull(database);
  assert.equal(existsSync(first.folder.vaultKeyring), false);
  assert.throws(() => keyring.id, { code: "UNAVAILABLE_KEYS" });
});

test("a notary starts on a database without tables", async (t) => {
  const { database, sql, first } = await setUp(t);
  sql("DELETE FROM part; DROP TABLE note");
  await assert.doesNotReject(first.exchange.pull(database));
});

testCases(
  "a notary's row under another passphrase is overwritten",
  async (wasOwn: boolean, t) => {
    const { first, logKeys, row } = await setUp(t);
    const key = new Uint8Array(32);
    const foreign = await encryptRow({ revision: 1, bundle: emptyBundle }, key, logKeys.es256);
    await row.replace(undefined, foreign);
    const earlierKeys = [{ id: "first" }, { id: wasOwn ? sharingKeyIdOf(key) : "second" }];
    await saveSharingState(first.folder, { ...(await loadSharingState(first.folder, undefined)), earlierKeys });
    await first.refresh();
    return (await row.readSeal()) !== foreign.seal;
  },
  { "if this folder has replaced that passphrase": [true, true], "never otherwise": [false, "UNAVAILABLE_KEYS"] },
);

testCases(
  "a notary writes the row",
  async (isReplaced: boolean, t) => {
    const { first, logKeys } = await setUp(t);
    const keys = isReplaced ? await openLogKeys(temporaryFolder(t), { create: true }) : logKeys;
    const head = { size: 1, rootHash: emptyRoot, time: 1 };
    const { database } = openKeysDatabase(t, { ...head, ...(await createHeadSigner("log.example", keys).sign(head)) });
    await first.exchange.sync(database);
    return (await createKeysRow(database).read()) !== undefined;
  },
  { "while its keys sign the log": [false, true], "not once they were replaced": [true, "UNAVAILABLE_KEYS"] },
);
