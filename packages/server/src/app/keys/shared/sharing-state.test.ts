import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { encodeHex } from "@attestry/core";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { openLogKeys } from "../../../../../notary/src/log/head-signer.ts";
import { dataFolder } from "../../../../../platform/src/folder/data-folder.ts";
import { openKeysDatabase } from "../../../../test-kit/keys-database.ts";
import { createKeyExchange } from "./key-exchange.ts";
import { deriveSharingKey, listSharingKeys, loadSharingState, prepareNewPassphrase } from "./sharing-state.ts";

test("a new passphrase gives another sharing key, which opens the old one until the next exchange", async (t) => {
  const folder = dataFolder(temporaryFolder(t));
  await openLogKeys(folder.keys, { create: true });
  await prepareNewPassphrase(folder, undefined, "new");
  const state = await loadSharingState(folder, undefined);
  const key = await deriveSharingKey(state.secret, "new");
  assert.notEqual(encodeHex(key), state.secret);
  assert.deepEqual(listSharingKeys(state, key).map(encodeHex), [encodeHex(key), state.secret]);
  await createKeyExchange({ folder, passphrase: undefined }).sync(openKeysDatabase(t).database);
  assert.deepEqual(listSharingKeys(await loadSharingState(folder, undefined), key), [key]);
});

test("a damaged state is not begun again, which would forget the retired keys", async (t) => {
  const folder = dataFolder(temporaryFolder(t));
  await openLogKeys(folder.keys, { create: true });
  writeFileSync(folder.keySharing, "{", { mode: 0o600 });
  await assert.rejects(loadSharingState(folder, undefined), { code: "FATAL_CORRUPT" });
});
