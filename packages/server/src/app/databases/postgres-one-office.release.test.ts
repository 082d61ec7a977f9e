// What a second request expects to find is there at each notary of a database, also when the first one is gone.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, promises, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { hostname } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import { createAccessClient, createNotaryClient, createRegisterClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { startDiscloser, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { type RunningCopy, startCopy } from "../../../test-kit/backup.ts";
import { eventually } from "../../../test-kit/bare-features.ts";
import { smallPortal } from "../../../test-kit/http/portal.ts";
import { randomContent } from "../../../test-kit/http/vault.ts";
import { postJson, temporaryFolder } from "../../../test-kit/notary.ts";
import { loseOffice, startOnFolder } from "../../../test-kit/reopening.ts";
import { backUp } from "../backup/backup.ts";
import { restore } from "../backup/restore.ts";
import type { ServerOptions } from "../server-options.ts";
import { grantRights, openSharedDatabase } from "./grant.ts";

const postgres = postgresForTests();
const wanted = { skip: postgres.skip ?? false, timeout: 300_000 };

type Contact = Pick<RunningCopy, "url" | "token">;

/** The first notary leads. The others' folders are copies of its folder, from before any work. */
async function startOffice(t: TestContext, settings: Partial<ServerOptions> = {}) {
  const database = await (await postgres.server()).createDatabase();
  const checkTimes = { firstDelayMs: Number.POSITIVE_INFINITY, intervalMs: Number.POSITIVE_INFINITY };
  const options = { database, checkTimes, ...smallPortal(t), ...settings };
  const data = options.data ?? temporaryFolder(t);
  await (await startCopy(t, { ...options, data, backups: undefined })).close();
  const folders = [temporaryFolder(t), temporaryFolder(t)] as const;
  for (const folder of folders) cpSync(data, folder, { recursive: true });
  const first = await startDiscloser(t, { ...options, data });
  const second = await startCopy(t, { ...options, data: folders[0] });
  const third = await startCopy(t, { ...options, data: folders[1] });
  return { database, first, second, third, thirdFolder: folders[1] };
}

const post = ({ url, token }: Contact, path: string, body: object): Promise<Response> =>
  fetch(url + path, postJson(body, token));
const get = ({ url, token }: Contact, path: string): Promise<Response> =>
  fetch(url + path, { headers: { authorization: `Bearer ${token}` } });

test("work that is begun at one notary goes on at another", wanted, async (t) => {
  const data = temporaryFolder(t);
  (await startMailServer(t)).configure(data);
  const { database, first, second, third } = await startOffice(t, { data, registers: ["births"] });
  const all = [first, second, third];
  const listActions = async (id: string) => (await first.custody(id)).map((line) => line.split(" ")[0]);
  async function storeExhibit() {
    const { id } = await first.store(randomContent(100), { subject: "unit-12/stop.mp4" });
    const { key, exhibits, purpose } = wishFor([id]);
    return { id, request: { key, exhibits, purpose } };
  }
  /** Repeats the request, as a client does. An answer with progress takes a second. */
  async function finishPackage(notary: Contact, request: object): Promise<void> {
    const answer = await post(notary, "/v1/packages", request);
    const body = await answer.json();
    assert.ok(answer.ok, JSON.stringify(body));
    if ("progress" in body) await finishPackage(notary, request);
  }

  await t.test("a package that all notaries are asked for at once is one export", async () => {
    const { id, request } = await storeExhibit();
    await Promise.all(all.map((notary) => finishPackage(notary, request)));
    assert.deepEqual(await listActions(id), ["stored", "exported"]);
  });

  await t.test("a package whose notary ended after it had logged the export is one export", async (t) => {
    const { id, request } = await storeExhibit();
    const sql = async (text: string) => (await postgres.server()).sql(database, text);
    await sql("ALTER TABLE attestry.access_package ADD CONSTRAINT refused CHECK (false) NOT VALID");
    t.after(() => sql("ALTER TABLE attestry.access_package DROP CONSTRAINT IF EXISTS refused"));
    await assert.rejects(finishPackage(first, request));
    assert.deepEqual(await listActions(id), ["stored", "exported"]);
    await sql("ALTER TABLE attestry.access_package DROP CONSTRAINT refused");
    await finishPackage(second, request);
    assert.deepEqual(await listActions(id), ["stored", "exported"]);
  });

  await t.test("another notary tells a package's progress and its failure, and does not pack it too", async (t) => {
    const { request } = await storeExhibit();
    const proof = Promise.withResolvers<Uint8Array>();
    const fail = (): void => proof.reject(new AttestryError("POLICY_FORBIDDEN", "Jane Roe's file is refused."));
    t.after(fail);
    const building = t.mock.method(first.notary, "proofFile", () => proof.promise);
    assert.equal((await post(first, "/v1/packages", request)).status, 200);
    await eventually("the exhibit is read", () => building.mock.callCount() > 0);
    await first.notary.peers?.sendHeartbeat();
    const progress = await post(second, "/v1/packages", request);
    assert.deepEqual(await progress.json(), { progress: { read: 100, size: 100 } });

    fail();
    let answer = progress;
    await eventually("the failure is told", async () => {
      answer = await post(third, "/v1/packages", request);
      return !answer.ok;
    });
    assert.match(await answer.text(), /Jane Roe's file is refused/);
    const rows = await (await postgres.server()).sql(database, "SELECT content FROM attestry.peer");
    assert.doesNotMatch(rows.join(), /Jane Roe/);
  });

  await t.test("a file that is played from all notaries is read once", async () => {
    const { id } = await storeExhibit();
    for (const notary of [second, third, second]) await notary.read(id);
    assert.deepEqual(await listActions(id), ["stored", "read"]);
  });

  await t.test("an invited person's answer reaches the form, and the first answer counts", async () => {
    const path = `/v1/introductions/${"a".repeat(64)}`;
    assert.equal((await post(first, path, { sealed: "first" })).status, 200);
    assert.deepEqual(await (await get(second, path)).json(), { sealed: "first" });
    assert.equal((await post(third, path, { sealed: "other" })).status, 409);
  });

  await t.test("the pages of a register's export are one administrative action", async () => {
    const records = Array.from({ length: 501 }, (_, index) => ({ number: `B${index}`, holders: [] }));
    await createRegisterClient(second).importRecords("births", { records });
    const { next } = await (await get(second, "/v1/registers/births/export")).json();
    assert.equal((await get(third, `/v1/registers/births/export?after=${next}`)).status, 200);
    const { actions } = await (await get(third, "/v1/actions")).json();
    assert.equal(actions.filter(({ action }: { action: string }) => action === "records-exported").length, 1);
  });

  await t.test("the root certificate for wallets has one fingerprint", async () => {
    const roots = await Promise.all(all.map(async (notary) => (await get(notary, "/wallet/root")).text()));
    assert.match(roots[0] ?? "", /BEGIN CERTIFICATE/);
    assert.equal(new Set(roots).size, 1);
  });

  await t.test("a test of the notices counts in each notary's checklist", async () => {
    const readCode = async (): Promise<string | undefined> =>
      (await third.checks.list()).find(({ check }) => check === "notices")?.code;
    assert.equal(await readCode(), "notices-untried");
    assert.equal((await post(second, "/v1/notices/test", {})).status, 200);
    await second.notary.peers?.sendHeartbeat();
    assert.equal(await readCode(), "notices-on");
  });
});

test("all notaries give one answer about backups, also after a change of leader", wanted, async (t) => {
  const location = join(temporaryFolder(t), "backup");
  writeFileSync(location, "a file is in the way");
  const backups = { location, intervalSeconds: 3600, firstDelaySeconds: 3000 };
  const { database, first, second, third, thirdFolder } = await startOffice(t, { backups, registers: [] });
  let running: Contact[] = [{ url: first.url, token: first.token }, second, third];

  async function readAnswer(notary: Contact) {
    const state = await createAccessClient(notary).backups();
    const { items } = await (await get(notary, "/v1/checklist")).json();
    const codes = items
      .map(({ code }: { code: string }) => code)
      .filter((code: string) => /^(backup|restore)-/.test(code));
    return { state, codes, hasAlarm: (await createNotaryClient(notary).status()).backupAlarm === true };
  }
  /** Waits until the jobs have ended, and gives the answer that all notaries must agree on. */
  async function readCommonAnswer() {
    for (const notary of running)
      while ((await createAccessClient(notary).backups()).running !== undefined) await pause(200);
    const [answer = assert.fail(), ...others] = await Array.fromAsync(running, readAnswer);
    for (const other of others) assert.deepEqual(other, answer);
    return answer;
  }

  await createAccessClient(second).startBackup();
  assert.equal((await createAccessClient(third).backups()).running, "backup");
  const failed = await readCommonAnswer();
  assert.deepEqual(failed.codes, ["backup-failed", "restore-untried"]);
  assert.equal(failed.hasAlarm, true);

  rmSync(location);
  await backUp({ data: thirdFolder, database, location }); // as `attestry backup` does
  await createAccessClient(third).backups();
  const mended = await readCommonAnswer();
  assert.deepEqual(mended.codes, ["backup-recent", "restore-untried"]);
  assert.equal(mended.hasAlarm, false);

  await createAccessClient(third).startRestoreTrial();
  await first.close(); // the next leader takes the trial over
  running = [second, third];
  const tried = await readCommonAnswer();
  assert.deepEqual(tried.codes, ["backup-recent", "restore-tried"]);
  assert.equal(tried.state.last, mended.state.last);
  assert.equal(tried.state.trial?.snapshot, 1);
});

test("a leader with a full disk leaves the backups to a notary that has room", wanted, async (t) => {
  const data = temporaryFolder(t);
  const backups = { location: join(temporaryFolder(t), "backup"), intervalSeconds: 3600, firstDelaySeconds: 3000 };
  const { first, second } = await startOffice(t, { data, backups, registers: [] });
  const access = createAccessClient(second);
  async function backUpNow() {
    await access.startBackup();
    while ((await access.backups()).running !== undefined) await pause(200);
    return access.backups();
  }
  // As on a full disk, the backup's process cannot create its lock.
  mkdirSync(join(data, "backup.tmp", "lock"), { recursive: true });

  await t.test("a failure names the machine, and the setting for the temporary folder", async () => {
    const message = (await backUpNow()).failure?.message ?? "";
    assert.ok(message.startsWith(`The server on ${hostname()} reports: `), message);
    assert.match(message, /backupScratch/);
  });

  await t.test("another notary makes the backup", async (t) => {
    const { statfs } = promises;
    const disk = t.mock.method(promises, "statfs", async (path: string) => ({
      ...(await statfs(path)),
      ...(path === data && { bavail: 0 }),
    }));
    syncBuiltinESMExports();
    t.after(() => {
      disk.mock.restore();
      syncBuiltinESMExports();
    });
    await eventually("the duty has moved", () => first.notary.peers?.hasDuty("backups") === false);
    const state = await backUpNow();
    assert.equal(state.failure, undefined);
    assert.notEqual(state.last, undefined);
  });
});

test(
  "a successor is refused at once to a login with a notary's rights, and the owner's begins it",
  wanted,
  async (t) => {
    const server = await postgres.server();
    const { location } = await loseOffice(t);
    const [database, data] = [await server.createDatabase(), join(temporaryFolder(t), "new")];
    await restore({ location, data, database });
    await (await startOnFolder(t, { data, database })).close(); // creates the remaining tables
    await server.sql(database, `CREATE ROLE plain_notary LOGIN PASSWORD '${server.password}'`);
    const asOwner = await openSharedDatabase(database);
    await grantRights(asOwner, { notary: "plain_notary" }).finally(asOwner.close);
    const address = Object.assign(new URL(database), { username: "plain_notary" });

    const plain = await startOnFolder(t, { data, database: address.href });
    assert.equal((await plain.client.review()).decision?.obstacle, "database-rights");
    await assert.rejects(plain.client.decide(), { code: "CONFLICT_LOCKED", message: /owner's login/ });
    await plain.close();

    const owner = await startOnFolder(t, { data, database });
    const predecessor = owner.notary.origin;
    assert.notEqual(await owner.client.decide(), predecessor);
  },
);
