/** Notaries of different versions on one PostgreSQL database, as real processes. */
import assert from "node:assert/strict";
import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { findSamples } from "../../../core/test-kit/samples.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { installProgram } from "../../test-kit/released-program.ts";

const postgres = postgresForTests();
const released = findSamples("released/61325afa/attestry-0.4.0.tgz");
const args = ["--no-ledger", "--audit-every", "off"];

test("it refuses to migrate beside a running 0.4.0, and migrates once that has stopped", {
  skip: postgres.skip ?? released.skip,
}, async (t) => {
  const server = await postgres.server();
  const url = await server.createDatabase();
  const env = { ATTESTRY_DATABASE: url };
  const oldHome = temporaryHome(t);
  const newHome = temporaryHome(t);
  const old = await startNotary(t, oldHome, args, env, installProgram(released.path(), oldHome));
  mkdirSync(join(newHome, "notary"), { mode: 0o700 });
  cpSync(join(old.data, "keys"), join(newHome, "notary/keys"), { recursive: true });
  const readVersions = (): Promise<unknown[][]> => server.sql(url, "SELECT * FROM attestry.part ORDER BY name");
  const versionsBefore = await readVersions();

  await assert.rejects(
    startNotary(t, newHome, args, env),
    /an older notary is running on it: .+, version 0\.4\.0 or earlier\. Stop all older notaries/,
  );
  assert.deepEqual(await readVersions(), versionsBefore);
  assert.equal((await fetch(`${old.url}/readyz`)).status, 200);

  await old.stop();
  const upgraded = await startNotary(t, newHome, args, env);
  assert.notDeepEqual(await readVersions(), versionsBefore);
  const second = await startNotary(t, oldHome, args, env);
  assert.equal((await fetch(`${upgraded.url}/readyz`)).status, 200);
  assert.equal((await fetch(`${second.url}/readyz`)).status, 200);
  assert.equal((await run(["audit", "--data", upgraded.data], { home: newHome, env })).code, 0);
});

test("a notary that was frozen during a migration refuses even the requests that waited for it", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const server = await postgres.server();
  const url = await server.createDatabase();
  const notary = await startNotary(t, temporaryHome(t), args, { ATTESTRY_DATABASE: url });
  let log = "";
  notary.process.stderr?.on("data", (text) => (log += text));
  const paths = ["/v1/registers", "/v1/status", "/readyz"];
  const askAll = (): Promise<Response[]> => Promise.all(paths.map((path) => fetch(notary.url + path)));
  for (const response of await askAll()) assert.equal(response.status, 200, await response.text());

  notary.process.kill("SIGSTOP");
  const waiting = askAll();
  await pause(3000); // a real migration waits for ten seconds of silence
  await server.sql(url, "UPDATE attestry.part SET version = version + 1 WHERE name = 'registers'");
  notary.process.kill("SIGCONT");

  for (const response of await waiting) {
    assert.equal(response.status, 503);
    assert.match(await response.text(), /This notary is outdated, and serves nothing: a newer Attestry has migrated/);
  }
  assert.equal((await fetch(`${notary.url}/healthz`)).status, 200);
  assert.equal(await notary.stop(), 0);
  assert.match(log, /this notary is outdated, and has stopped serving/);
});
