import assert from "node:assert/strict";
import { cpSync, rmSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { openLogKeys } from "../../../../../notary/src/log/head-signer.ts";
import type { Notary } from "../../../../../notary/src/notary/notary.ts";
import { dataFolder } from "../../../../../platform/src/folder/data-folder.ts";
import { openOrCreatePublicKey } from "../../../../../platform/src/keys/file-signer.ts";
import { readNotaryKeys, saveOwnKeys } from "../../../../../platform/src/keys/own-keys.ts";
import { stub } from "../../../../test-kit/cases.ts";
import { openKeysDatabase } from "../../../../test-kit/keys-database.ts";
import { createKeyExchange } from "./key-exchange.ts";
import { createKeysRow } from "./keys-row.ts";
import { prepareSharedKeys, pullSharedKeys } from "./shared-keys.ts";

async function startNewLog(t: TestContext, serveOnly: boolean) {
  const { database } = openKeysDatabase(t);
  const folder = dataFolder(temporaryFolder(t));
  const start = await prepareSharedKeys({ folder, database: "no address" });
  await openLogKeys(folder.keys, { create: true });
  const checks: (() => unknown)[] = [];
  const notary = stub<Notary>({ storage: { database }, addReadinessCheck: (check) => void checks.push(check) });
  await start(notary, { serveOnly, async createTimeStampKeys() {} });
  return { database, folder, checkReadiness: () => Promise.all(checks.map((check) => check())) };
}

test("a notary is no longer ready once another has replaced a key that it signs with", async (t) => {
  const { database, folder, checkReadiness } = await startNewLog(t, false);
  await checkReadiness();
  const other = dataFolder(temporaryFolder(t));
  cpSync(folder.keys, other.keys, { recursive: true });
  await saveOwnKeys(other, await readNotaryKeys(other));
  rmSync(other.custodyKey);
  await openOrCreatePublicKey(other.custodyKey, {});
  await createKeyExchange({ folder: other, passphrase: undefined }).sync(database);
  await assert.rejects(checkReadiness(), { code: "UNAVAILABLE_KEYS" });
});

test("a notary that only serves shares nothing", async (t) =>
  assert.equal(await createKeysRow((await startNewLog(t, true)).database).read(), undefined));

test("a folder that has keys does not go on without asking the database for newer ones", async (t) => {
  const { folder } = await startNewLog(t, true);
  await assert.rejects(pullSharedKeys({ folder, database: "no address" }), { code: "USAGE" });
});
