import assert from "node:assert/strict";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import { encodeUtf8, sha256, signStatement } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { startAnvil } from "@attestry/ledger";
import { testSigner } from "../../core/test-kit/log.ts";
import { postgresForTests } from "../../platform/test-kit/postgres/server.ts";
import { covered, deployFor } from "../test-kit/anchors.ts";
import { firstLine, type RunningNotary, run, runJson, start, startNotary, temporaryHome } from "../test-kit/program.ts";

const postgres = postgresForTests();

interface RunningWitness {
  /** The option of `attestry up` that adds this witness. */
  readonly option: readonly string[];
  stop(): void;
}

async function startWitness(t: TestContext, home: string, log: RunningNotary, name: string): Promise<RunningWitness> {
  const keys = log.verifierKeys.flatMap((vkey) => ["--log", vkey]);
  const child = start(["witness", "--data", name, "--port", "0", "--json", ...keys], { home });
  const stop = (): void => void child.kill("SIGKILL");
  t.after(stop);
  const { url, verifierKeys } = JSON.parse(await firstLine(child));
  return { option: ["--witness", ...verifierKeys.map((vkey: string) => `${vkey}=${url}`)], stop };
}

async function notarize(home: string, { url, data }: RunningNotary, name: string) {
  writeFileSync(join(home, name), name);
  return run(["notarize", name, "--server", url, "--data", data], { home });
}

async function readiness({ url }: RunningNotary): Promise<{ status: number; text: string }> {
  const response = await fetch(`${url}/readyz`);
  return { status: response.status, text: await response.text() };
}

async function assertStopped(home: string, notary: RunningNotary, size: number, why: RegExp): Promise<void> {
  const { status, text } = await readiness(notary);
  assert.equal(status, 503, text);
  assert.match(text, why);
  const refused = await notarize(home, notary, `after ${Math.random()}.txt`);
  assert.equal(refused.code, 3, refused.stdout + refused.stderr);
  assert.match(refused.stderr, why);
  assert.match(refused.stderr, /restore the newest copy.*go on with a successor log/s);
  const { treeSize } = (await (await fetch(`${notary.url}/v1/status`)).json()) as { treeSize: number };
  assert.equal(treeSize, size, "no index is given out a second time");
}

describe("a log restored from an older copy", () => {
  test("registers nothing once a witness has seen more of it, and continues with the newest copy", async (t) => {
    const home = temporaryHome(t);
    const plain = await startNotary(t, home, ["--no-ledger"]);
    const witnesses = [await startWitness(t, home, plain, "w1"), await startWitness(t, home, plain, "w2")];
    await plain.stop();
    const options = ["--no-ledger", ...witnesses.flatMap(({ option }) => option)];
    const first = await startNotary(t, home, options);
    assert.equal((await notarize(home, first, "a.txt")).code, 0);
    await first.stop();
    cpSync(first.data, join(home, "backup"), { recursive: true });
    const second = await startNotary(t, home, options);
    assert.equal((await notarize(home, second, "b.txt")).code, 0);
    await second.stop();

    cpSync(second.data, join(home, "newest"), { recursive: true });
    rmSync(second.data, { recursive: true });
    cpSync(join(home, "backup"), second.data, { recursive: true });
    const behind = await startNotary(t, home, options);
    await assertStopped(home, behind, 1, /seen this log with 2 entries, but this copy has 1/);
    assert.equal((await run(["verify", "a.txt", "--server", behind.url, "--data", behind.data], { home })).code, 0);
    await behind.stop();
    // The witnesses' evidence is remembered, so the copy stays refused when they are unreachable.
    for (const { stop } of witnesses) stop();
    const alone = await startNotary(t, home, options);
    await assertStopped(home, alone, 1, /seen this log with 2 entries/);
    await alone.stop();

    rmSync(alone.data, { recursive: true });
    cpSync(join(home, "newest"), alone.data, { recursive: true });
    const whole = await startNotary(t, home, options);
    assert.equal((await readiness(whole)).status, 200, "witnesses that are away stop nothing");
    writeFileSync(join(home, "c.txt"), "c");
    const { values } = await runJson(["notarize", "c.txt", "--server", whole.url, "--data", whole.data], { home });
    assert.equal(values[0].index, 2, JSON.stringify(values));
  });

  test("registers nothing once somebody verifies a proof of an entry that the copy lacks", async (t) => {
    const home = temporaryHome(t);
    const first = await startNotary(t, home, ["--no-ledger"]);
    assert.equal((await notarize(home, first, "a.txt")).code, 0);
    await first.stop();
    cpSync(first.data, join(home, "backup"), { recursive: true });
    const second = await startNotary(t, home, ["--no-ledger"]);
    assert.equal((await notarize(home, second, "b.txt")).code, 0);
    await second.stop();
    rmSync(second.data, { recursive: true });
    cpSync(join(home, "backup"), second.data, { recursive: true });
    const behind = await startNotary(t, home, ["--no-ledger"]);
    assert.equal((await readiness(behind)).status, 200, "nobody has told it yet");
    const verified = await run(["verify", "b.txt", "--server", behind.url, "--data", behind.data], { home });
    assert.match(verified.stdout + verified.stderr, /no longer has it/);
    await assertStopped(home, behind, 1, /A client has seen this log with 2 entries, but this copy has 1/);
  });

  test("can be served with --serve-only, and its missing checkpoint can be notarized in a new log", async (t) => {
    const home = temporaryHome(t);
    const first = await startNotary(t, home, ["--no-ledger"]);
    assert.equal((await notarize(home, first, "a.txt")).code, 0);
    await first.stop();
    cpSync(join(first.data, "log.db"), join(home, "backup.db"));
    const second = await startNotary(t, home, ["--no-ledger"]);
    assert.equal((await notarize(home, second, "b.txt")).code, 0);
    await second.stop();
    for (const name of ["log.db-wal", "log.db-shm"]) rmSync(join(second.data, name), { force: true });
    cpSync(join(home, "backup.db"), join(second.data, "log.db"));
    const refused = await run(["up", "--data", second.data, "--port", "0", "--no-ledger"], { home });
    assert.equal(refused.code, 1);
    assert.match(
      refused.stderr,
      /had 2 entries and now has 1\..*go on with a successor log \(docs\/reference\/recovery\.md#a-successor\)/,
    );

    const old = await startNotary(t, home, ["--no-ledger", "--serve-only"]);
    await assertStopped(home, old, 1, /started with --serve-only/);
    const status = await run(["status", "--server", old.url], { home });
    assert.match(status.stdout, /^Registration is unavailable\. .*--serve-only/m);
    const notaryArgs = ["--server", old.url, "--data", old.data];
    assert.equal((await run(["verify", "a.txt", ...notaryArgs], { home })).code, 0);
    const found = await run(["find", "b.txt", ...notaryArgs], { home });
    assert.match(found.stderr, /^attestry: This may be out of date\. .*--serve-only\.\n$/);
    assert.match((await run(["verify", "b.txt", ...notaryArgs], { home })).stderr, /no longer has it/);
    const begun = await startNotary(t, home, ["--no-ledger", "--data", "new"]);
    const missing = join(old.data, "missing.checkpoint");
    const { values } = await runJson(["notarize", missing, "--server", begun.url, "--data", "new"], { home });
    assert.equal(values[0].index, 0, JSON.stringify(values));
  });

  test("is detected by a running client, which gets no proof, after which nobody can register", async (t) => {
    const home = temporaryHome(t);
    let notary = await startNotary(t, home, ["--no-ledger"]);
    const signer = testSigner();
    const token = readFileSync(join(notary.data, "admin.token"), "utf8").trim();
    const client = createNotaryClient({
      url: notary.url,
      token,
      fetch: (input, init) => fetch(String(input).replace(/^http:..[^/]+/, notary.url), init), // each start has another port
    });
    await client.addIssuer({ issuer: "clerk", key: signer.publicKey });
    const register = async (subject: string) => {
      const issuedAt = Math.floor(Date.now() / 1000);
      const claims = { issuer: "clerk", subject, issuedAt, digest: sha256(encodeUtf8(subject)) };
      return client.register([await signStatement(claims, signer)]);
    };
    await notary.stop();
    cpSync(notary.data, join(home, "backup"), { recursive: true });
    notary = await startNotary(t, home, ["--no-ledger"]);
    await register("deed 1");
    assert.equal((await client.newestCheckpoint())?.size, 2); // including the entry of the administrator's action
    await notary.stop();
    rmSync(notary.data, { recursive: true });
    cpSync(join(home, "backup"), notary.data, { recursive: true });
    notary = await startNotary(t, home, ["--no-ledger"]);
    await assert.rejects(register("deed 2"), { code: "UNAVAILABLE_LOG" });
    await assertStopped(home, notary, 2, /A client has seen this log with entries that differ from this copy/);
  });

  test("registers nothing when a ledger has a newer anchor, from the first statement on", async (t) => {
    const home = temporaryHome(t);
    const node = await startAnvil();
    t.after(() => node.close());
    const plain = await startNotary(t, home, ["--no-ledger"]);
    const contract = await deployFor(home, node, plain);
    assert.equal((await notarize(home, plain, "a.txt")).code, 0);
    await plain.stop();
    cpSync(plain.data, join(home, "backup"), { recursive: true });
    const options = ["--ledger", node.url, "--contract", contract, "--finality", "0", "--anchor-every", "1"];
    const anchored = await startNotary(t, home, options);
    assert.equal((await notarize(home, anchored, "b.txt")).code, 0);
    await covered(anchored.url, 2);
    await anchored.stop();
    rmSync(anchored.data, { recursive: true });
    cpSync(join(home, "backup"), anchored.data, { recursive: true });
    const behind = await startNotary(t, home, options);
    const refused = await notarize(home, behind, "c.txt"); // no earlier request has triggered the check
    assert.equal(refused.code, 3, refused.stdout + refused.stderr);
    await assertStopped(home, behind, 1, /The ledger .* has seen this log with 2 entries, but this copy has 1/);
  });

  test("in a shared database: one notary's finding stops the others", { skip: postgres.skip }, async (t) => {
    const home = temporaryHome(t);
    const server = await postgres.server();
    const url = await server.createDatabase();
    const older = new URL(url);
    older.pathname = `${older.pathname}_older`;
    const on = (database: string): string[] => ["--no-ledger", "--database", database];
    const first = await startNotary(t, home, on(url));
    const witness = await startWitness(t, home, first, "w");
    assert.equal((await notarize(home, first, "a.txt")).code, 0);
    await first.stop();
    const [from, to] = [url, older.href].map((address) => new URL(address).pathname.slice(1));
    await server.sql(
      url.replace(/\/[^/]*$/, "/postgres"),
      `CREATE DATABASE ${to} TEMPLATE ${from} OWNER ${older.username}`,
    );
    for (const folder of ["told", "untold"])
      cpSync(join(first.data, "keys"), join(home, folder, "notary", "keys"), { recursive: true });
    const newest = await startNotary(t, home, [...on(url), ...witness.option]);
    assert.equal((await notarize(home, newest, "b.txt")).code, 0);
    await newest.stop();

    const untold = await startNotary(t, join(home, "untold"), on(older.href));
    assert.equal((await readiness(untold)).status, 200);
    const told = await startNotary(t, join(home, "told"), [...on(older.href), ...witness.option]);
    assert.match((await readiness(told)).text, /has seen this log with 2 entries, but this copy has 1/);
    const refused = await notarize(home, untold, "c.txt");
    assert.notEqual(refused.code, 0, refused.stdout);
    assert.notEqual((await readiness(untold)).status, 200);
  });
});
