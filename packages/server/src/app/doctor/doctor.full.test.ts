import assert from "node:assert/strict";
import { once } from "node:events";
import fs from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { saveBackupTime } from "../../../../platform/src/folder/last-backup.ts";
import { postJson, refusal, startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { type DoctorOptions, diagnose } from "./doctor.ts";
import { type ProbeTarget, probes } from "./probes.ts";

/** The checks that do not pass. Each warning and failure must come with a remedy. */
async function problemsOf(options: DoctorOptions): Promise<string[]> {
  const problems = (await diagnose(options)).filter(({ result }) => result === "warn" || result === "fail");
  assert.ok(problems.every(({ cure: hint }) => hint && !/SIG[A-Z]/.test(hint)));
  return problems.map(({ check, result }) => `${check} ${result}`);
}

test("what only the notary can confirm does not pass while its checks give no answer", async (t) => {
  const { data, url } = await startTestServer(t, { registers: [] });
  await saveBackupTime(data, new Date(Date.now() + 1000).toISOString());
  const realFetch = fetch;
  const { mock } = t.mock.method(globalThis, "fetch");
  async function listUnchecked(answer: typeof fetch): Promise<string[]> {
    mock.mockImplementation((input, init) => (String(input).endsWith("/v1/checks") ? answer : realFetch)(input, init));
    return (await diagnose({ data, url })).filter(({ code }) => code === "not-checked").map(({ check }) => check);
  }
  assert.deepEqual(await listUnchecked(realFetch), []);
  const failures = {
    "a lost connection": () => Promise.reject(new TypeError("fetch failed")),
    "a proxy's time-out": async () => new Response("Gateway Timeout", { status: 504 }),
    "a fault of the notary": async () => Response.json({ code: "FATAL_INTERNAL", detail: "A fault." }, { status: 500 }),
    "a proxy's page": async () => new Response("<h1>Down for maintenance</h1>"),
  };
  for (const [name, answer] of Object.entries(failures))
    assert.partialDeepStrictEqual(await listUnchecked(answer), ["backup", "checklist"], name);
});

test("the doctor reports each problem, and nothing else", async (t) => {
  const server = await startTestServer(t);
  const { data, url } = server;
  const disk = { ...fs.statfsSync(data), bsize: 1e6, blocks: 10_000, bavail: 5000 };
  t.mock.method(fs, "statfsSync", () => disk);
  const audited = (findings: number, endedAt = new Date().toISOString()) =>
    fs.writeFileSync(
      join(data, "audit.json"),
      JSON.stringify({ startedAt: endedAt, endedAt, by: "a", findings, named: [], limits: [] }),
    );
  const dropIndex = (): void => {
    using database = new DatabaseSync(join(data, "vault.db"), { timeout: 10_000 });
    database.exec("DROP INDEX vault_object_by_state");
  };
  const blockSecurityLog = async (): Promise<void> => {
    fs.rmSync(join(data, "security.log"));
    fs.mkdirSync(join(data, "security.log"));
    await server.fetch("/v1/tokens");
  };
  assert.deepEqual(await problemsOf({ data, url }), [
    "keys warn",
    "anchors warn",
    "backup warn",
    "restore warn",
    "audit warn",
    "notices warn",
    "witnesses warn",
    ...["name", "time-zone", "https", "staff", "admins", "officers", "officers", "officers", "trust-file"].map(
      (check) => `${check} warn`,
    ),
  ]);
  audited(0);
  await saveBackupTime(data, new Date(Date.now() - 3_600_000).toISOString());
  assert.ok((await problemsOf({ data, url })).includes("backup warn"), "the keyring is newer");
  for (const path of fs.globSync(`${data}/keys/*`)) fs.utimesSync(path, 0, 0);
  const expiresAt = new Date(Date.now() + 86_400_000).toISOString();
  let before = await problemsOf({ data, url });
  for (const [expected, spoil] of [
    ["backup warn", () => saveBackupTime(data, "2020-01-01T00:00:00Z")],
    [
      "leftovers warn",
      () => fs.copyFileSync(join(data, "keys/log-es256.pem"), join(data, "keys/previous-log-es256.pem")),
    ],
    ["leftovers fail", () => fs.writeFileSync(join(data, "retired.txt"), "This notary was moved.")],
    ["audit warn", () => audited(0, "2020-01-01T00:00:00Z")],
    ["audit fail", () => audited(2)],
    ["disk warn", () => Object.assign(disk, { bavail: 900 })],
    ["disk fail", () => Object.assign(disk, { bavail: 90 })],
    [
      "tokens warn",
      () => server.fetch("/v1/tokens", postJson({ name: "a", roles: ["reader"], expiresAt }, server.token)),
    ],
    ["permissions fail", () => fs.chmodSync(join(data, "keys/custody.pem"), 0o644)],
    ["settings fail", () => fs.writeFileSync(join(data, "portal.json"), "{")],
    ["indexes warn", dropIndex],
    ["rotation warn", () => fs.truncateSync(join(data, "security.log"), 300e6)],
    ["security fail", blockSecurityLog],
    ["notary fail", () => server.close()],
    ["log fail", () => fs.writeFileSync(join(data, "log.db"), "no database")],
  ] as const) {
    await spoil();
    const now = await problemsOf({ data, url });
    assert.deepEqual(
      now.filter((one) => !before.includes(one)),
      [expected],
    );
    before = now;
  }
  await assert.rejects(diagnose({ data: temporaryFolder(t), url }), refusal("USAGE_FILE"));
});

/** The results of one check against a server that gives this answer. */
async function check(t: TestContext, name: string, answer: RequestListener, more: object = {}): Promise<string> {
  const server = createServer(answer).listen(0, "127.0.0.1");
  t.after(() => server.close().closeAllConnections());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return JSON.stringify(await probes[name]?.({ url, timeoutMs: 60_000, ...more } as ProbeTarget));
}

test("the doctor reports a proxy that limits or buffers uploads, a wrong clock, and what the metrics say", async (t) => {
  assert.match(await check(t, "uploads", (_, response) => response.writeHead(413).end()), /fail.*limits the size/);
  assert.match(await check(t, "uploads", () => {}, { timeoutMs: 20 }), /warn.*buffer/);
  const date = new Date(Date.now() + 600_000).toUTCString();
  assert.match(await check(t, "clock", (_, response) => response.writeHead(200, { date }).end()), /warn.*differ/);
  const levels = ['"pdf"} 3', '"disk"} 2', '"keys"} 0'].map((level) => `attestry_check_level{check=${level}\n`);
  const metrics: RequestListener = (_, response) => response.end(`attestry_ready 1\n${levels.join("")}`);
  assert.match(await check(t, "metrics", metrics, { knownChecks: new Set(["disk"]) }), /^[^}]*fail[^}]*pdf[^}]*}]$/);
});
