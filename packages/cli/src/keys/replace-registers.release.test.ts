/** Tests the procedure in docs/operate/keys.md for replacing the registers' key. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeBase64Url } from "@attestry/core";
import { createRegisterClient, createRegisterDataClient } from "@attestry/core/client";
import { type Change, encodeStep, hashOfValue, nameFieldOf } from "@attestry/core/register";
import type { ServerOptions } from "@attestry/server";
import { backUp, restore } from "@attestry/server/backup";
import { diagnose } from "@attestry/server/doctor";
import { replaceRegistersKey } from "@attestry/server/replace-keys";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { createPerson } from "../../../registers/test-kit/register.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { runJson } from "../../test-kit/program.ts";

const postgres = postgresForTests();
const title = (number: string, name: string) => ({ number, holders: [{ name, share: [1, 1] as [number, number] }] });

async function startOffice(t: TestContext, options: Partial<ServerOptions>) {
  const server = await startTestServer(t, { alertNetworks: ["127.0.0.1"], ...options });
  const contact = { url: server.url, token: server.token };
  return { server, ...createRegisterClient(contact), ...createRegisterDataClient(contact) };
}

type Office = Awaited<ReturnType<typeof startOffice>>;

/** Adds two titles, and a pending application that contains a newborn's name. */
async function fill(office: Office): Promise<void> {
  await office.importRecords("land", { records: [title("1", "A. Moreau"), title("2", "B. Okafor")] });
  const [{ party }, salt] = [createPerson(), new Uint8Array(16)];
  await office.appoint("births", "officer", [createPerson().party]);
  const field = nameFieldOf(party);
  const change: Change[] = [
    { verb: "open", holders: [] },
    { verb: "set", field, digest: hashOfValue(salt, field, "Ana") },
  ];
  const about = { register: "births", record: "1", version: 0, name: "declare", instruments: [], change };
  const { hash: rules } = await office.rules("births");
  const step = encodeStep({ ...about, rules, applicant: party, at: { number: 0, time: 0 } });
  await office.apply("births", step, [{ salt: encodeBase64Url(salt), field, value: "Ana" }]);
}

async function checkNames(office: Office): Promise<void> {
  assert.match(JSON.stringify(await office.record("land", "1")), /A\. Moreau/);
  assert.deepEqual(await office.find("land", { holder: "a moreau" }), ["1"]);
  assert.equal((await office.application("births", 1)).values?.[0]?.value, "Ana");
}

/** The result of the doctor's check of the registers' keyring. */
async function doctorOn(url: string, data: string, database?: string): Promise<string | undefined> {
  return (await diagnose({ data, database, url })).find(({ check }) => check === "registers")?.result;
}

async function follower(t: TestContext): Promise<string> {
  const server = createServer((request, response) => void request.pipe(response)).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function ciphertexts(data: string): Buffer[] {
  using database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  const sql = `SELECT sealed FROM secrets UNION SELECT look_up FROM secrets WHERE look_up NOT NULL
    UNION SELECT sealed FROM applied_secrets UNION SELECT wrapped FROM secrets_key`;
  const rows = database.prepare(sql).all();
  return rows.map(({ sealed }) => Buffer.from(sealed as Uint8Array));
}

test("names, searches, webhooks, erasures and backups still work with the new key; the old key decrypts nothing", async (t) => {
  const home = temporaryFolder(t);
  const [data, location] = [join(home, "notary"), join(home, "backup")];
  const first = await startOffice(t, { data });
  await fill(first);
  const follow = await first.follow("land", await follower(t), "1");
  const replace = () => runJson(["key", "replace", "registers", "--data", data], { home });
  await assert.rejects(replaceRegistersKey({ data }), /Stop it/);
  await first.server.close();
  await backUp({ data, location });
  const keyring = join(data, "keys/registers.keyring");
  const [oldKeyring, old] = [readFileSync(keyring), ciphertexts(data)];

  assert.deepEqual((await replace()).values, [{ encrypted: 3 }]);
  const file = readFileSync(join(data, "registers.db"));
  assert.ok(!old.some((bytes) => file.includes(bytes)), "nothing under the old key is left in the file");
  await replaceRegistersKey({ data });
  const next = await startOffice(t, { data });
  await checkNames(next);
  await next.unfollow("land", follow);
  await next.erase("land", "2", { order: "1".repeat(64), reason: "an order" });
  assert.equal(await doctorOn(next.server.url, data), "pass");
  assert.deepEqual((await backUp({ data, location })).snapshot.problems, []);
  assert.deepEqual(await findingsOf({ data }), []);

  const earlier = join(home, "earlier");
  await restore({ location, data: earlier, snapshot: 1, successor: "log.example/2" });
  const restored = await startOffice(t, { data: earlier });
  await checkNames(restored);
  await assert.rejects(restored.record("land", "2"), { code: "UNAVAILABLE_MISMATCH" });
  const again = { order: "1".repeat(64), reason: "an order" };
  await assert.rejects(restored.erase("land", "2", { ...again, fields: ["place"] }), { code: "NOT_FOUND" });
  await restored.erase("land", "2", { ...again, holders: ["B. Okafor"] });
  assert.doesNotMatch(JSON.stringify(await restored.record("land", "2")), /Okafor/);
  assert.deepEqual(await findingsOf({ data: earlier }), []);

  writeFileSync(keyring, oldKeyring);
  assert.equal(await doctorOn(next.server.url, data), "fail");
  assert.match(String((await backUp({ data, location })).snapshot.problems), /lacks the key/);
  assert.match(String(await findingsOf({ data })), /lacks the key/);
});

test("after a kill during or just after the transaction, names can still be decrypted, and the next run finishes", async (t) => {
  const first = await startOffice(t, {});
  await fill(first);
  await first.server.close();
  const { data } = first.server;
  const doomed = join(import.meta.dirname, "../../../server/test-kit/doomed-key.ts");
  for (const moment of ['into "applied_secrets"', "wal_checkpoint"]) {
    const [, signal] = await once(spawn(process.execPath, [doomed, data, moment], { stdio: "inherit" }), "exit");
    assert.equal(signal, "SIGKILL");
    const office = await startOffice(t, { data });
    await checkNames(office);
    assert.equal(await doctorOn(office.server.url, data), "warn");
    await office.server.close();
  }
  await replaceRegistersKey({ data });
  assert.equal(await doctorOn(await follower(t), data), "pass");
});

test("on a shared database, a notary that was not stopped stores no name", { skip: postgres.skip }, async (t) => {
  const [home, database] = [temporaryFolder(t), await (await postgres.server()).createDatabase()];
  const [data, other] = [join(home, "one"), { data: join(home, "other"), database }];
  await (await startOffice(t, { data, database })).server.close();
  cpSync(join(data, "keys"), join(other.data, "keys"), { recursive: true });
  const forgotten = await startOffice(t, other);
  await fill(forgotten);
  await assert.rejects(replaceRegistersKey({ data }), /--database/);
  const { sql, password } = await postgres.server();
  const restricted = Object.assign(new URL(database), { username: "notary" }).href;
  await sql(
    database,
    `CREATE ROLE notary LOGIN PASSWORD '${password}'; GRANT USAGE ON SCHEMA attestry TO notary;
    GRANT ALL ON ALL TABLES IN SCHEMA attestry TO notary; REVOKE UPDATE ON attestry.register_secrets_key FROM notary`,
  );
  await assert.rejects(replaceRegistersKey({ data, database: restricted }), /as the owner/);
  const { code } = await runJson(["key", "replace", "registers", "--data", data, "--database", database], { home });
  assert.equal(code, 0);

  const records = [title("3", "C. Ng")];
  await assert.rejects(forgotten.importRecords("land", { records }), { code: "UNAVAILABLE_KEYS" });
  assert.match(await (await forgotten.server.fetch("/readyz")).text(), /registers was replaced\. Restart/);
  await forgotten.server.close();
  const office = await startOffice(t, other);
  await office.importRecords("land", { records });
  await checkNames(office);
  assert.deepEqual(await findingsOf(other), []);
});
