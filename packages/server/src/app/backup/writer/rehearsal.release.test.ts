// A copy beside a running office, and the ways in which a copy takes over.
import assert from "node:assert/strict";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { sha256 } from "@attestry/core";
import { createAccessClient, createNotaryClient, createVaultClient } from "@attestry/core/client";
import type { LedgerConfig } from "../../../../../notary/src/notary/anchoring/ledger-config.ts";
import { startMailServer } from "../../../../../notary/test-kit/mail.ts";
import { postgresForTests } from "../../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../../platform/test-kit/postgres/until.ts";
import { startMockS3 } from "../../../../../platform/test-kit/s3/mock.ts";
import { noPdfText, textOf } from "../../../../../registers/test-kit/counter.ts";
import { type TestServer, temporaryFolder } from "../../../../test-kit/notary.ts";
import { checkPaper, handOutPaper, startOnFolder, startRestored } from "../../../../test-kit/reopening.ts";
import type { ServerOptions } from "../../server.ts";
import { backUp } from "../backup.ts";
import { openBackupStore } from "../repository/open-backup-store.ts";
import { markAsCopied } from "../require-confirmation.ts";
import { type RestoreOptions, restore } from "../restore.ts";
import { createHeartbeatWriter, listHeartbeats } from "./heartbeats.ts";

const statusOf = ({ url }: TestServer) => createNotaryClient({ url }).status();
const awaitCode = (server: TestServer, code: string | undefined) =>
  waitUntil(async () => (await statusOf(server)).takeover === code);

/** Silence never decides, so that a busy machine cannot pass for a crash. */
async function startOffice(t: TestContext, options: Partial<ServerOptions> = {}) {
  const location = temporaryFolder(t);
  const settings = { registers: [], backups: { location }, heartbeatTimes: { intervalMs: 400, silenceMs: 3_600_000 } };
  const office = await startOnFolder(t, { ...settings, ...options });
  const store = await openBackupStore(location, {});
  await handOutPaper(office);
  await backUp({ data: office.data, location });
  await waitUntil(async () => (await listHeartbeats(store, office.notary.origin)).length > 0);
  return { office, location, settings, store };
}

async function storeFile({ url, token, issuer }: TestServer): Promise<string> {
  const vault = createVaultClient({ url, token });
  const content = crypto.getRandomValues(new Uint8Array(100));
  const id = await vault.beginUpload({ size: content.length });
  await vault.append(id, 0, content);
  await vault.commit(id, await issuer.statement({ digest: sha256(content) }), "filing");
  return id;
}

test("a rehearsal writes nothing outside its folder, until a person says that the office is gone", async (t) => {
  const [s3, smtp, data] = [await startMockS3(t), await startMailServer(t), temporaryFolder(t)];
  const { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: secret, AWS_ENDPOINT_URL: endpoint } = s3.env;
  const credentials = `[default]\naws_access_key_id = ${id}\naws_secret_access_key = ${secret}\n`;
  writeFileSync(join(data, "s3.secret"), credentials, { mode: 0o600 });
  const objects = { kind: "s3", url: s3.url, endpoint, region: s3.region, credentialsFile: "s3.secret" };
  writeFileSync(join(data, "vault.json"), JSON.stringify({ objects }));
  smtp.configure(data);
  const { office, location, settings } = await startOffice(t, { data });
  const fileId = await storeFile(office);
  await backUp({ data, location });

  const uses = new Set<string>();
  const noteUse = (name: string): Promise<never> => Promise.reject(new Error(`${uses.add(name).size} in use`));
  s3.intercept = ({ method, key }) => {
    if (key === "ping") uses.add("ping");
    else if (!["GET", "HEAD"].includes(method)) uses.add("store");
    return undefined;
  };
  const ledger = { name: "shared", submitAnchor: () => noteUse("ledger") };
  const open = async ({ origin }: { origin: string }) =>
    origin === office.notary.origin ? { ledger, about: {} } : noteUse("ledger");
  const fetch = async (_url: string, { method }: RequestInit) =>
    method === "POST" ? noteUse("witness") : new Response("", { status: 404 });
  const securityLog = join(temporaryFolder(t), "security.log");
  writeFileSync(securityLog, "");
  const folder = temporaryFolder(t);
  await restore({ location, data: folder, keepObjectStore: true });
  const copy = await startOnFolder(t, {
    ...settings,
    data: folder,
    securityLog,
    pingUrl: `${endpoint}/records/ping`,
    witnesses: [{ url: "http://witness.invalid", verifierKeys: [], fetch }],
    witnessWait: 1,
    anchoring: [{ name: "shared", kind: "ledger", everyMs: 100, everyEntries: 1, open } as unknown as LedgerConfig],
  });
  const admin = { url: copy.url, token: copy.token };
  const sendMail = async () => {
    const headers = { authorization: `Bearer ${copy.token}`, "content-type": "application/json" };
    return (await copy.fetch("/v1/notices/test", { method: "POST", headers, body: "{}" })).text();
  };

  await awaitCode(copy, "rehearsal");
  await assert.rejects(copy.client.confirm("all"), /needs a name of its own/);
  await copy.client.decide();
  assert.equal((await copy.client.confirm("all")).takeover, "rehearsal");
  const paper = await handOutPaper(copy);
  await checkPaper(office, paper);
  assert.equal((await statusOf(office)).closed, undefined);
  await assert.rejects(storeFile(copy), { code: "UNAVAILABLE_STORAGE" });
  await createVaultClient(admin).erase(fileId, "order 7", "practice");
  await assert.rejects(createAccessClient(admin).startBackup(), /uses no backup/);
  await assert.rejects(backUp({ data: folder, location }), /uses no backup/);
  assert.match(await sendMail(), /uses no mail/);
  await copy.checks.run();
  await office.close();
  assert.equal((await copy.client.review()).takeover, "rehearsal", "the office may only be restarting");
  assert.deepEqual([...uses], []);
  assert.equal(readFileSync(securityLog, "utf8"), "");

  assert.equal((await copy.client.takeOver()).takeover, undefined);
  await storeFile(copy);
  assert.doesNotMatch(await sendMail(), /problem/);
  await copy.checks.run();
  await waitUntil(() => uses.size === 4);
  await backUp({ data: folder, location });
  assert.equal((await restore({ location, data: temporaryFolder(t) })).snapshot.origin, (await statusOf(copy)).origin);
});

test("a rehearsal's papers say that they are not valid", { skip: noPdfText }, async (t) => {
  const { office, location, settings } = await startOffice(t);
  const copy = await startRestored(t, location, settings);
  const readPaper = async () => textOf(await (await copy.fetch("/v1/entries/0/certificate.pdf")).bytes());
  await awaitCode(copy, "rehearsal");
  assert.equal(copy.notary.agency?.isRehearsal, true, "the counter's papers ask this");
  await copy.client.decide();
  await copy.client.confirm("all");
  assert.match(await readPaper(), /REHEARSAL: NOT VALID/);
  await office.close();
  await copy.client.takeOver();
  assert.doesNotMatch(await readPaper(), /REHEARSAL/);
});

test("a rehearsal that is behind the office is not told to restore a newer copy", async (t) => {
  const { office, location, settings } = await startOffice(t);
  const data = temporaryFolder(t);
  await restore({ location, data, isRehearsal: true });
  const copy = await startOnFolder(t, { ...settings, data });
  await checkPaper(copy, await handOutPaper(office));
  await assert.rejects(copy.notary.checkReady(), /expected of a rehearsal.* attestry reopen --decide /);
});

test("after a crash, a reopened copy takes over by itself, unless it sees only a copy of the backup", async (t) => {
  const { office, location, settings, store } = await startOffice(t);
  await office.close();
  await createHeartbeatWriter(store, location, office.notary.origin).write(0, false); // as a crash leaves it
  const heartbeatTimes = { intervalMs: 400, silenceMs: 1 };
  const disk = temporaryFolder(t);
  cpSync(location, disk, { recursive: true });
  const blind = await startRestored(t, disk, { registers: [], heartbeatTimes });
  await awaitCode(blind, "unknown");
  assert.equal((await blind.client.confirm("all")).takeover, "unknown");

  const early = await startRestored(t, location, settings);
  assert.equal((await early.client.confirm("all")).takeover, "waiting");
  await early.close();
  await assert.rejects(backUp({ data: early.data, location }), /uses no backup/);
  const copy = await startOnFolder(t, { ...settings, data: early.data, heartbeatTimes });
  await copy.notary.isolation.ended;
  await backUp({ data: copy.data, location });
});

test("if a copy takes over from a running office, that stays open and says so, and a restore asks", async (t) => {
  const { office, location, settings } = await startOffice(t);
  const restoreRoot = async (options: Partial<RestoreOptions> = {}) =>
    (await restore({ location, data: temporaryFolder(t), ...options })).snapshot.rootHash;
  const copy = await startRestored(t, location, settings);
  await copy.client.takeOver();
  assert.ok(copy.notary.isolation.isIsolated(), "it is still closed");
  await copy.client.confirm("all");
  await awaitCode(office, "replaced");
  await copy.close();
  const { snapshot: ofCopy } = await backUp({ data: copy.data, location });
  await assert.rejects(backUp({ data: office.data, location }), /has taken over the backup/);
  await handOutPaper(office);
  const store = await openBackupStore(location, {});
  const { origin } = office.notary;
  await waitUntil(async () => (await listHeartbeats(store, origin, ofCopy.number)).some(({ term }) => term === 0));
  await assert.rejects(restoreRoot(), /Two copies .*Writer 1: .* 1 entries.*Writer 2: /);

  await office.client.takeOver();
  const access = createAccessClient({ url: office.url, token: office.token });
  await waitUntil(async () => (await access.backups()).running === undefined);
  assert.equal((await access.backups()).failure, undefined);
  assert.equal(await restoreRoot({ writer: 1 }), ofCopy.rootHash);
  assert.equal(await restoreRoot(), (await statusOf(office)).rootHash);
});

test("a copy from other tools asks if it cannot see the backup that its notary wrote to", async (t) => {
  const { office, location, settings } = await startOffice(t);
  await office.close();
  rmSync(location, { recursive: true }); // as on a cloned machine that lacks the share
  await markAsCopied({ data: office.data });
  const copy = await startOnFolder(t, { ...settings, data: office.data });
  assert.equal((await copy.client.confirm("all")).takeover, "unknown");
});

test("an office that only a script backs up can take its backup back", async (t) => {
  const location = temporaryFolder(t);
  const office = await startOnFolder(t, { registers: [] });
  await backUp({ data: office.data, location });
  const copy = await startRestored(t, location, { registers: [] });
  await copy.client.confirm("all");
  await backUp({ data: copy.data, location });
  await assert.rejects(backUp({ data: office.data, location }), /reopen --take-over/);
  await office.client.takeOver();
  await backUp({ data: office.data, location });
});

test("a copy that an earlier version has reopened after a rollback is the writer, unless it is a rehearsal", async (t) => {
  const { office, location } = await startOffice(t);
  await office.close();
  const [rehearsal, data] = [temporaryFolder(t), temporaryFolder(t)];
  await restore({ location, data: rehearsal, isRehearsal: true });
  await restore({ location, data });
  await assert.rejects(backUp({ data, location }), /uses no backup/);
  for (const folder of [rehearsal, data]) rmSync(join(folder, "unconfirmed.json")); // as version 0.5 reopens
  await assert.rejects(backUp({ data: rehearsal, location }), /uses no backup/);
  await backUp({ data, location });
});

test("a move's final backup that is restored again does not take the backup from the moved office", async (t) => {
  const [finalLocation, location, data] = [temporaryFolder(t), temporaryFolder(t), temporaryFolder(t)];
  const old = await startOnFolder(t, { registers: [] });
  await old.close();
  await backUp({ data: old.data, location: finalLocation, isFinal: true });
  const office = await startRestored(t, finalLocation, { registers: [] });
  await backUp({ data: office.data, location });
  await restore({ location: finalLocation, data });
  await backUp({ data, location });
  await handOutPaper(office);
  await backUp({ data: office.data, location });
  await assert.rejects(backUp({ data, location }), { code: "VERIFY_CONSISTENCY" });
});

const postgres = postgresForTests();
test("the notaries of one database are one writer", { skip: postgres.skip ?? false }, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const { office, location, settings } = await startOffice(t);
  const copy = await startRestored(t, location, { ...settings, database });
  await awaitCode(copy, "rehearsal");
  const data = temporaryFolder(t);
  cpSync(join(copy.data, "keys"), join(data, "keys"), { recursive: true });
  await assert.rejects(markAsCopied({ data, database }), /running on this database/);
  const other = await startOnFolder(t, { ...settings, data, database });
  assert.equal((await statusOf(other)).takeover, "rehearsal");
  await office.close();
  await copy.client.takeOver();
  await copy.client.confirm("all");
  await other.notary.isolation.ended;
  await waitUntil(() => other.notary.isolation.getState().term === copy.notary.isolation.getState().term);
  for (const notary of [copy, other, copy]) await backUp({ data: notary.data, database, location });
  assert.equal((await restore({ location, data: temporaryFolder(t) })).snapshot.number, 4);
});
