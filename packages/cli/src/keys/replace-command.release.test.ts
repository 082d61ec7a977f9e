/** The procedures in docs/operate/keys.md: the real commands, on notaries that run in this process. */
import assert from "node:assert/strict";
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { parseVerifierKey, sha256, trustFileLogs, verify } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { anvilAccountKey, fundOnAnvil, startAnvil } from "@attestry/ledger";
import { createAccount, deployContract } from "@attestry/ledger/evm";
import { auditData, evmLedger, localLedger, type WitnessOption } from "@attestry/server";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { awaitLedger, awaitRenewedRules, sellTitle } from "../../../registers/test-kit/register-sale.ts";
import { randomDigest, refusal, startTestServer, type TestServer, trustIn } from "../../../server/test-kit/notary.ts";
import { covered, readStatus } from "../../test-kit/anchors.ts";
import { firstLine, runJson, start, temporaryHome } from "../../test-kit/program.ts";

const postgres = postgresForTests();

function office(t: TestContext) {
  const home = temporaryHome(t);
  const data = join(home, "notary");
  /** Runs a command that must end with that code, and returns what it printed. */
  async function attestry(code: number, ...args: string[]) {
    const ran = await runJson(args, { home });
    assert.equal(ran.code, code, ran.stdout + ran.stderr);
    return ran.values[0];
  }
  return {
    home,
    data,
    attestry,
    replace: (code: number, ...args: string[]) => attestry(code, "key", "replace", ...args, "--data", data),
    write: (name: string, text: string): void => writeFileSync(join(home, name), text, { mode: 0o600 }),
    at: ({ url }: TestServer): string[] => ["--server", url, "--data", data],
  };
}

async function awaitAnchor({ url, batch, issuer, notary }: TestServer): Promise<void> {
  await batch([await issuer.statement()]);
  await covered(url, notary.status.head.size);
}

test("the log's keys: pins and trust files follow a planned change; a theft needs a fingerprint", async (t) => {
  const { data, attestry, replace, write, at } = office(t);
  assert.match((await replace(2, "log")).error.message, /There are no keys in/);
  let server = await startTestServer(t, { data });
  const citizen = (code: number, ...args: string[]) => attestry(code, ...args, "--server", server.url);
  const offline = (code: number, file: string) => attestry(code, "verify", file, "--trust", "trust.json", "--offline");
  for (const name of ["old", "new"]) write(name, name);
  write("trust.json", JSON.stringify({ logs: trustFileLogs(await readStatus(server.url)) }));
  await attestry(0, "notarize", "old", ...at(server));
  await citizen(0, "verify", "old");
  await server.close();

  const planned = await replace(0, "log");
  server = await startTestServer(t, { data });
  await attestry(0, "notarize", "new", ...at(server));
  assert.deepEqual((await citizen(0, "verify", "new")).warnings, []);
  await offline(0, "new");
  await server.close();

  write("notary/missing.checkpoint", "the thief's, or not");
  const { fingerprint, setAside } = await replace(0, "log", "--stolen-since", "2020-01-01");
  assert.ok(existsSync(setAside));
  assert.equal((await attestry(0, "key", "list", "--data", data)).fingerprint, fingerprint);
  assert.ok(!existsSync(planned.previousKey));
  server = await startTestServer(t, { data });
  assert.match((await citizen(1, "verify", "old")).warnings[0], /count as stolen.*attestry key accept/);
  await citizen(1, "key", "accept", planned.fingerprint);
  await citizen(0, "key", "accept", fingerprint);
  await citizen(0, "key", "accept", fingerprint, "--trust", "trust.json");
  assert.match((await offline(1, "old")).summary, /attestry proof refresh/);
  await citizen(0, "proof", "refresh", "old");
  await offline(0, "old");
});

test("the log's keys on a shared database: a running notary stops, and restarts with the new ones", {
  skip: postgres.skip,
}, async (t) => {
  const { home, data, replace } = office(t);
  const database = await (await postgres.server()).createDatabase();
  await (await startTestServer(t, { data, database })).close();
  const other = { data: join(home, "other"), database };
  cpSync(join(data, "keys"), join(other.data, "keys"), { recursive: true });
  const forgotten = await startTestServer(t, other);
  const digest = randomDigest();
  await forgotten.batch([await forgotten.issuer.statement({ digest })]);
  assert.match((await replace(2, "log")).error.message, /--database/);
  await replace(0, "log", "--database", database);
  await assert.rejects(forgotten.notary.register([await forgotten.issuer.statement()]), /need the same keys/);
  await forgotten.close();
  const { notary, batch, issuer } = await startTestServer(t, other);
  await batch([await issuer.statement()]);
  assert.equal(
    (await verify({ proof: await notary.proofFile(0), digest, trust: trustIn(notary) })).verdict,
    "verified",
  );
  assert.deepEqual(await Array.fromAsync(auditData(other)), []);
});

test("the log's keys on the local ledger: the contracts for anchors and registers accept the new keys", async (t) => {
  const { data, replace } = office(t);
  const start = () =>
    startTestServer(t, {
      data,
      anchoring: [localLedger({ folder: join(data, "ledger"), everyMs: 100 })],
      ledgerRegisters: ["land"],
    });
  const first = await start();
  await awaitLedger(first.url);
  await awaitAnchor(first);
  const records = [{ number: "1", holders: [{ name: "B. Okafor", share: [1, 1] as [number, number] }] }];
  const client = createRegisterClient({ url: first.url, token: first.token });
  await client.importRecords("land", { records });
  const { hash } = await client.rules("land");
  await first.close();
  await replace(0, "log");
  const server = await start();
  await awaitAnchor(server);
  await awaitRenewedRules(server.url, hash);
  assert.equal((await sellTitle(server)).state, "registered");
  const { pdf, proof } = await createRegisterClient({ url: server.url, token: server.token }).extract("land", "1");
  const extract = { proof, digest: sha256(pdf) };
  assert.equal((await verify({ ...extract, trust: trustIn(first.notary) })).verdict, "verified");
  const trust = trustIn(server.notary);
  const logs = trust.logs.map((log) => ({ ...log, stolenSince: 0 }));
  assert.equal(
    (await verify({ ...extract, trust: { ...trust, logs } })).verdict,
    "untrusted",
    "it does not look forged",
  );
  await server.close();
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
});

test("a consortium's contract: the log's key is replaced with the old key or by vote, a writer by vote", async (t) => {
  const { data, attestry, replace, write } = office(t);
  const node = await startAnvil();
  t.after(() => node.close());
  const [member, writer] = [createAccount(anvilAccountKey), createAccount(randomDigest())];
  write("member.key", `0x${anvilAccountKey.toHex()}\n`);
  const { contract } = await deployContract({ url: node.url, chainId: 31337, account: member });
  const ledger = (...args: string[]) =>
    attestry(0, "ledger", ...args, "--ledger", node.url, "--contract", contract, "--key", "member.key");
  const start = (account = member) =>
    startTestServer(t, {
      data,
      anchoring: [evmLedger({ url: node.url, contract, account, finality: 0, everyMs: 100 })],
    });
  let server = await start();
  await awaitAnchor(server);
  await server.close();

  const next = ["--origin", server.notary.origin, "--log-key", join(data, "keys/log-es256.pem")];
  await ledger("rotate-log-key", ...next, "--present", (await replace(0, "log")).previousKey);
  server = await start();
  await awaitAnchor(server);
  await server.close();

  await replace(0, "log", "--stolen-since", "2020-01-01");
  await ledger("propose", "set-log-key", ...next);
  await ledger("propose", "add-writer", member.address, writer.address);
  await ledger("propose", "remove-writer", member.address);
  await fundOnAnvil(node, writer.address);
  server = await start();
  await eventually(
    () => readStatus(server.url),
    ({ anchoring }) => /writer/.test(anchoring.places[0]?.problem ?? ""),
  );
  await server.close();
  server = await start(writer);
  await awaitAnchor(server);
  await server.close();
});

test("the custody, time stamp and vault keys, the administrator's token and the passphrase are replaced", async (t) => {
  const { home, data, attestry, replace, write, at } = office(t);
  const old = await startTestServer(t, { data });
  for (const name of ["deed", "one", "two"]) write(name, name);
  await attestry(0, "notarize", "deed", "--store", ...at(old));
  const roots = await (await old.fetch("/tsa/certificates")).text();
  const cookie = (await fetch(old.makePortalLink(), { redirect: "manual" })).headers
    .getSetCookie()
    .map((one) => one.split(";")[0])
    .join("; ");
  const statusWith = async (server: TestServer, headers: HeadersInit) =>
    (await server.fetch("/v1/vault/keys", { headers })).status;
  assert.equal(await statusWith(old, { cookie }), 200);
  assert.match((await runJson(["key", "replace", "custody", "--data", data], { home })).stdout, /Stop it/);
  await old.close();

  const { replaced } = await replace(0, "custody");
  assert.equal(readFileSync((await replace(0, "time-stamp")).certificates, "utf8"), roots);
  await replace(0, "admin-token");
  const keys = join(data, "keys");
  await replace(0, "passphrase", "--new-passphrase-file", "one");
  assert.ok(!existsSync(join(keys, "vault.passphrase")));
  const files = (): string[] => readdirSync(keys).map((name) => readFileSync(join(keys, name), "utf8"));
  const before = files();
  await replace(2, "passphrase", "--new-passphrase-file", "two");
  assert.deepEqual(files(), before);
  await replace(0, "passphrase", "--passphrase-file", "one", "--new-passphrase-file", "two");
  await assert.rejects(startTestServer(t, { data, passphrase: "one" }), refusal("USAGE_PASSPHRASE"));

  const server = await startTestServer(t, { data, passphrase: "two" });
  assert.notEqual(await (await server.fetch("/tsa/certificates")).text(), roots);
  for (const headers of [{ cookie }, { authorization: `Bearer ${old.token}` }])
    assert.equal(await statusWith(server, headers), 401);
  const { id = "" } = server.notary.issuers.list().find(({ issuer }) => issuer === replaced) ?? {};
  await attestry(0, "issuer", "revoke", id, "--reason", "stolen", ...at(server));
  await attestry(0, "vault", "rotate", "--forget", ...at(server));
  await attestry(0, "custody", "deed", ...at(server));
  assert.deepEqual(await Array.fromAsync(auditData({ data, passphrase: "two" })), []);
});

test("the vault's key on a shared database: the other notary goes on storing", {
  skip: postgres.skip,
}, async (t) => {
  const { home, data, attestry, write, at } = office(t);
  const database = await (await postgres.server()).createDatabase();
  const rotating = await startTestServer(t, { data, database });
  const other = { data: join(home, "other"), database };
  cpSync(join(data, "keys"), join(other.data, "keys"), { recursive: true });
  const forgotten = await startTestServer(t, other);
  for (const name of ["deed", "order"]) write(name, name);
  const store = (name: string, { url }: TestServer) =>
    attestry(0, "notarize", name, "--store", "--server", url, "--data", other.data);
  await store("deed", forgotten);
  await attestry(0, "vault", "rotate", "--forget", ...at(rotating));

  await store("order", forgotten);
  assert.deepEqual(await Array.fromAsync(auditData(other)), []);
});

test("a witness's keys: the witness in a new folder takes over, and is audited while it runs", async (t) => {
  const { home, data, attestry } = office(t);
  const first = await startTestServer(t, { data });
  await first.close();
  const { origin, verifierKeys: logs } = first.notary;
  async function startWitness(folder: string): Promise<WitnessOption> {
    const child = start(["witness", "--data", folder, "--port", "0", "--json", "--log", ...logs], { home });
    t.after(() => void child.kill("SIGKILL"));
    const { url, verifierKeys } = JSON.parse(await firstLine(child));
    return { url, verifierKeys };
  }
  const [old, next] = await Promise.all([startWitness("old"), startWitness("next")]);
  const digest = randomDigest();
  async function witnessedBy(...witnesses: WitnessOption[]): Promise<Uint8Array[]> {
    const server = await startTestServer(t, { data, witnesses, witnessWait: 60_000 });
    await server.batch([await server.issuer.statement({ digest })]);
    const indexes = Array.from({ length: server.notary.status.head.size }, (_, index) => index);
    return Promise.all(indexes.map((index) => server.notary.proofFile(index))).finally(server.close);
  }
  async function verdicts(proofs: readonly Uint8Array[], ...trusted: WitnessOption[]): Promise<string[]> {
    const witnesses = trusted.flatMap(({ verifierKeys }) => verifierKeys.map(parseVerifierKey));
    const trust = { ...trustIn(first.notary), witnesses, quorum: 1 };
    return Promise.all(proofs.map(async (proof) => (await verify({ proof, digest, trust })).verdict));
  }
  const before = await witnessedBy(old);
  const after = await witnessedBy(next);
  assert.deepEqual(await verdicts([...before, ...after], old, next), ["verified", "verified", "verified"]);
  assert.deepEqual(await verdicts([...before, ...after], next), ["incomplete", "verified", "verified"], "a theft");
  assert.deepEqual((await attestry(0, "audit", "--data", "next")).witness, { logs: [{ origin, treeSize: 2 }] });
});
