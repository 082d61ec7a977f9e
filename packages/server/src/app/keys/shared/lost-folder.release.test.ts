/** After each kind of key change, the folder of the notary that made it is lost, and the office loses nothing. */
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeHex } from "@attestry/core";
import { dataFolder } from "../../../../../platform/src/folder/data-folder.ts";
import { readPublicKey } from "../../../../../platform/src/keys/file-signer.ts";
import { postgresForTests } from "../../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../../platform/test-kit/postgres/until.ts";
import { confirmRestore, findingsOf, type RunningCopy, startCopy } from "../../../../test-kit/backup.ts";
import { eventually } from "../../../../test-kit/bare-features.ts";
import { temporaryFolder } from "../../../../test-kit/notary.ts";
import {
  type KeyOffice,
  listKeyringIds,
  readinessOf,
  rotateVaultKey,
  startKeyOffice,
} from "../../../../test-kit/postgres/key-office.ts";
import { backUp } from "../../backup/backup.ts";
import { restore } from "../../backup/restore.ts";
import { changePassphrase } from "../change-passphrase.ts";
import { replaceLogKeys } from "../replace-log-keys.ts";
import { replaceRegistersKey } from "../replace-registers-key.ts";
import { retireCustodyKey, retireTimeStampKeys } from "../retire-keys.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;

const readCertificates = async ({ url }: { readonly url: string }): Promise<string> =>
  (await fetch(`${url}/tsa/certificates`)).text();

const readOwnKey = async (data: string): Promise<string> =>
  encodeHex((await readPublicKey(dataFolder(data).custodyKey)).bytes);

/** The notary serves the office's stored file and its title's name, and logs the reading. */
async function checkServes(notary: RunningCopy, { first }: KeyOffice): Promise<void> {
  assert.equal(await readinessOf(notary), "ready");
  assert.ok(Buffer.from(first.deed.content).equals(await notary.read(first.deed.id)));
  assert.match(await notary.title("T-1"), /A\. Moreau/);
}

async function checkBackupRestores(t: TestContext, data: string, office: KeyOffice): Promise<void> {
  const home = temporaryFolder(t);
  const location = join(home, "backup");
  const { snapshot } = await backUp({ data, database: office.database, location });
  assert.deepEqual(snapshot.problems, []);
  await restore({ location, data: join(home, "copy") });
  const copy = await startCopy(t, { data: join(home, "copy") });
  await confirmRestore(copy);
  await checkServes(copy, office);
  await copy.close();
}

test("the vault's key: running and stopped notaries, their backups and old join files all get it", {
  skip,
}, async (t) => {
  const office = await startKeyOffice(t, postgres);
  const runningData = office.copyKeys();
  const stoppedData = office.copyKeys();
  const running = await office.start(runningData);
  const key = await rotateVaultKey(office.first.server, running);
  await office.first.server.close();
  rmSync(office.data, { recursive: true });

  await checkServes(running, office);
  assert.deepEqual(listKeyringIds(runningData, "vault"), [key], "the old key is deleted there too");
  await running.close();
  await checkBackupRestores(t, stoppedData, office);
  await checkServes(await office.start(stoppedData), office);
  assert.deepEqual(await findingsOf({ data: stoppedData, database: office.database }), []);
});

test("the log's, the registers', the notary's own and the time stamp keys outlast their folder", {
  skip,
}, async (t) => {
  const office = await startKeyOffice(t, postgres);
  const { database, first } = office;
  const folders = Array.from({ length: 4 }, office.copyKeys);
  const oldCertificates = await readCertificates(first.server);
  await first.server.close();
  /** Changes a key in a folder that has missed all earlier changes, and deletes the folder. */
  async function changeAndLose<T>(change: (data: string) => Promise<T>): Promise<T> {
    const data = office.copyKeys();
    return change(data).finally(() => rmSync(data, { recursive: true }));
  }
  async function startOnce<T>(data: string | undefined, use: (notary: RunningCopy) => Promise<T>): Promise<T> {
    const notary = await office.start(data ?? "");
    return use(notary).finally(() => notary.close());
  }

  await changeAndLose((data) => replaceLogKeys({ data, database }));
  await startOnce(folders[0], async (notary) => {
    await checkServes(notary, office);
    assert.equal(notary.notary.keyChanges.length, 1);
  });

  await changeAndLose((data) => replaceRegistersKey({ data, database }));
  await startOnce(folders[1], (notary) => checkServes(notary, office));
  assert.equal(listKeyringIds(folders[1] ?? "", "registers").length, 1);
  assert.notDeepEqual(listKeyringIds(folders[1] ?? "", "registers"), listKeyringIds(office.data, "registers"));

  const running = await office.start(folders[2] ?? "");
  const certificates = await changeAndLose(async (data) => {
    await retireTimeStampKeys(data);
    return startOnce(data, readCertificates);
  });
  assert.notEqual(certificates, oldCertificates);
  await waitUntil(async () => (await readCertificates(running)) === certificates);

  const ownKey = await changeAndLose(async (data) => {
    await retireCustodyKey(data);
    return startOnce(data, async () => readOwnKey(data));
  });
  assert.notEqual(ownKey, await readOwnKey(office.data));
  assert.match(await readinessOf(running), /Restart this notary/);
  // It cannot check what the new key has signed, such as that key's own enrollment. That is no reason for an alarm.
  await running.notary.issuers.reload();
  await eventually("the outdated notary drops its mismatch", () => running.notary.state.mismatches.list().length === 0);
  await running.close();

  const data = folders[3] ?? "";
  await startOnce(data, async (notary) => {
    await checkServes(notary, office);
    assert.equal(await readOwnKey(data), ownKey);
    assert.equal(await readCertificates(notary), certificates);
    assert.deepEqual(notary.notary.state.mismatches.list(), []);
  });
  assert.deepEqual(await findingsOf({ data, database }), []);
  await checkBackupRestores(t, data, office);
});

test("a new passphrase loses no key that the folder had missed, and shuts out folders with the old one", {
  skip,
}, async (t) => {
  const office = await startKeyOffice(t, postgres);
  const changedData = office.copyKeys();
  const otherData = office.copyKeys();
  await rotateVaultKey(office.first.server);
  await office.first.server.close();
  rmSync(office.data, { recursive: true });
  const passphrase = "a new passphrase";
  await changePassphrase(changedData, { current: undefined, next: passphrase });
  const changed = await office.start(changedData, { passphrase });
  await checkServes(changed, office);
  await rotateVaultKey(changed);
  await changed.close();
  await assert.rejects(office.start(changedData, { passphrase: "mistyped" }), { code: "USAGE_PASSPHRASE" });
  rmSync(changedData, { recursive: true });

  await assert.rejects(office.start(otherData), /attestry key replace passphrase/);
  await changePassphrase(otherData, { current: undefined, next: passphrase });
  await checkServes(await office.start(otherData, { passphrase }), office);
});
