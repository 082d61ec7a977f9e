// Needs a process of its own: it replaces the clock.
// Nothing that cannot be undone happens on a date, or on a volume, that nothing confirms.
import assert from "node:assert/strict";
import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { sha256 } from "@attestry/core";
import { createRegisterClient, createVaultClient } from "@attestry/core/client";
import { startMockS3 } from "../../../platform/test-kit/s3/mock.ts";
import { createPerson, hashOf, startRegister } from "../../../registers/test-kit/register.ts";
import { findingsOf } from "../../test-kit/backup.ts";
import { sale } from "../../test-kit/insider/scene.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../test-kit/notary.ts";
import { diagnose } from "./doctor/doctor.ts";
import type { ServerOptions } from "./server.ts";

const day = 86_400;
const vaultOf = ({ url, token }: TestServer) => createVaultClient({ url, token });
const registerOf = ({ url, token }: TestServer) => createRegisterClient({ url, token });

async function store(server: TestServer, recordClass = "general"): Promise<string> {
  const [vault, content] = [vaultOf(server), Uint8Array.of(1)];
  const id = await vault.beginUpload({ size: 1, recordClass });
  await vault.append(id, 0, content);
  return (await vault.commit(id, await server.issuer.statement({ digest: sha256(content) }), "filing")).id;
}

/** A stopped notary with a sale that lacks an approval, an upload, and a record that is kept for ten days. */
async function setScene(t: TestContext) {
  const where = { data: temporaryFolder(t), publicUrl: "http://localhost:1" };
  const { server, apply, ownTitle, officer } = await startRegister(t, where);
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("1", owner);
  const pending = await apply({ record: "1", name: "transfer", change: sale(owner, buyer) }, owner, buyer);
  await ownTitle("2", owner);
  const lodge = (change: Parameters<typeof apply>[0]["change"], name: string, ...people: (typeof owner)[]) =>
    apply({ record: "2", name, change }, ...people);
  const until = Math.floor(Date.now() / 1000) + 20 * day;
  const noted = await lodge([{ verb: "add", kind: "notice", party: buyer.party, until }], "notify", buyer, officer);
  assert.equal(noted.state, "registered", noted.message);
  const overNotice = await lodge(sale(owner, buyer), "transfer", owner, buyer);
  await vaultOf(server).setRecordClass({ name: "brief", retention: 10 * day });
  const [kept, upload] = [await store(server, "brief"), await vaultOf(server).beginUpload({ size: 1 })];
  await server.close();
  const real = Date.now;
  t.after(() => Object.assign(Date, { now: real }));
  return {
    kept,
    upload,
    pending,
    overNotice,
    officer,
    stateAt: async (at: TestServer) => (await registerOf(at).application("land", pending.application)).state,
    /** Starts the notary as after a reboot, with a clock that is so many days ahead. */
    start(days: number, options: Partial<ServerOptions> = {}): Promise<TestServer> {
      Date.now = () => real() + days * day * 1000;
      rmSync(join(where.data, "clock.json"), { force: true });
      return startTestServer(t, { ...where, ...options });
    },
  };
}

test("a date that nothing confirms ends no application, entry, retention or upload, also after a restart", async (t) => {
  const { start, stateAt, kept, upload, overNotice, officer } = await setScene(t);
  for (const isFirst of [true, false]) {
    const wrong = await start(40);
    assert.match(String(wrong.warnings), /Nothing confirms that 40 days have passed.*--clock-is-right/);
    assert.equal(await stateAt(wrong), "waiting");
    await assert.rejects(vaultOf(wrong).erase(kept, "order 1", "over"), /Nothing confirms today's date/);
    assert.equal((await vaultOf(wrong).sweep()).uploads, 0);
    assert.equal((await vaultOf(wrong).erase(await store(wrong), "order 2", "no retention")).state, "erased");
    if (isFirst)
      await registerOf(wrong).approve("land", overNotice.application, await officer.sign(hashOf(overNotice)));
    assert.equal((await registerOf(wrong).application("land", overNotice.application)).reason, "CLOCK_UNCONFIRMED");
    await wrong.close();
  }
  const right = await start(0, { clockIsRight: true });
  assert.deepEqual([right.warnings, await stateAt(right)], [[], "waiting"]);
  assert.equal((await registerOf(right).record("land", "2")).entries.length, 1);
  assert.equal((await vaultOf(right).upload(upload)).offset, 0);
});

test("once the operator confirms the date, time limits end", async (t) => {
  const { start, stateAt, kept } = await setScene(t);
  await (await start(40)).close();
  const confirmed = await start(40, { clockIsRight: true });
  assert.deepEqual([confirmed.warnings, await stateAt(confirmed)], [[], "refused"]);
  assert.equal((await vaultOf(confirmed).erase(kept, "order 1", "over")).state, "erased");
  assert.equal((await vaultOf(confirmed).sweep()).uploads, 1);
});

test("nothing is stored or removed while objects/ is empty or another notary's", async (t) => {
  const [data, foreign] = [temporaryFolder(t), temporaryFolder(t)];
  const [objects, away] = [join(data, "objects"), join(data, "away")];
  const refused = { code: "UNAVAILABLE_STORAGE", message: /not the volume.*Mount/ };
  const other = await startTestServer(t, { data: foreign });
  await store(other);
  await other.close();
  let id: string | undefined;
  for (const standIn of [temporaryFolder(t), join(foreign, "objects")]) {
    await (await startTestServer(t, { data })).close();
    renameSync(objects, away);
    renameSync(standIn, objects);
    const before = readdirSync(objects, { recursive: true });
    const server = await startTestServer(t, { data });
    assert.match(String(server.warnings), refused.message);
    assert.equal((await diagnose({ data, url: server.url })).find(({ check }) => check === "objects")?.result, "fail");
    await assert.rejects(store(server), refused);
    await assert.rejects(vaultOf(server).sweep(), refused);
    if (id !== undefined) await assert.rejects(vaultOf(server).erase(id, "order 1", "over"), refused);
    assert.deepEqual(readdirSync(objects, { recursive: true }), before);
    rmSync(objects, { recursive: true });
    renameSync(away, objects);
    id = await store(server);
    await server.close();
  }
  assert.deepEqual(await findingsOf({ data }), []);
});

test("a volume without a marker counts if it has the notary's records, or if the operator makes the marker", async (t) => {
  const data = temporaryFolder(t);
  const objects = join(data, "objects");
  const first = await startTestServer(t, { data });
  await store(first);
  await first.close();
  const marker = readdirSync(objects).find((name) => name.startsWith("volume-")) ?? assert.fail("no marker");
  for (const path of [join(objects, marker), join(data, "objects.volume")]) rmSync(path, { recursive: true });
  renameSync(objects, join(data, "away"));
  const server = await startTestServer(t, { data });
  await assert.rejects(store(server), { message: new RegExp(`create the folder objects/${marker}`) });
  mkdirSync(join(objects, marker));
  await store(server);
  rmSync(objects, { recursive: true });
  renameSync(join(data, "away"), objects);
  await store(server);
});

test("nothing is stored or removed in a bucket that is empty or another notary's", async (t) => {
  const s3 = await startMockS3(t);
  const refused = { code: "UNAVAILABLE_STORAGE", message: /object store lacks this notary's records/ };
  const start = (data: string, folder: string) => {
    const keys = `[default]\naws_access_key_id=${s3.env.AWS_ACCESS_KEY_ID}\naws_secret_access_key=${s3.env.AWS_SECRET_ACCESS_KEY}\n`;
    writeFileSync(join(data, "keys.ini"), keys, { mode: 0o600 });
    const objects = {
      kind: "s3",
      url: `${s3.url}/${folder}`,
      endpoint: s3.env.AWS_ENDPOINT_URL,
      credentialsFile: "keys.ini",
    };
    writeFileSync(join(data, "vault.json"), JSON.stringify({ objects }));
    return startTestServer(t, { data });
  };
  const [data, fresh] = [temporaryFolder(t), temporaryFolder(t)];
  const first = await start(data, "ours");
  const id = await store(first);
  await first.close();
  const before = [...s3.files.keys()];
  let marker = "";
  for (const [folder, place] of [
    [fresh, "ours"],
    [data, "mistyped"],
  ] as const) {
    const server = await start(folder, place);
    assert.match(String(server.warnings), refused.message);
    marker = /objects\/store-\w+/.exec(String(server.warnings))?.[0] ?? "";
    assert.equal(
      (await diagnose({ data: folder, url: server.url })).find(({ check }) => check === "objects")?.result,
      "fail",
    );
    await assert.rejects(store(server), refused);
    await assert.rejects(vaultOf(server).sweep(), refused);
    await assert.rejects(vaultOf(server).erase(id, "order 1", "over"), refused);
    await server.close();
  }
  assert.deepEqual([...s3.files.keys()], before);
  const right = await start(data, "ours");
  assert.doesNotMatch(String(right.warnings), refused.message);
  await store(right);
  await right.close();
  mkdirSync(join(data, marker), { recursive: true });
  await store(await start(data, "mistyped"));
});
