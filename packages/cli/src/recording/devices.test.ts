/** Enrolling a device with a code, as a technician does, and listing all devices. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { once } from "node:events";
import { readdirSync, rmSync, statSync } from "node:fs";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { run, runJson, start, startSuite } from "../../test-kit/program.ts";

const { suite, home, notary } = await startSuite(["--no-ledger"]);
const admin = ["--server", notary.url, "--data", notary.data];
const device = ["--server", notary.url, "--data", join(home, "device")];

test("a code enrolls one device, which records, stores and reports its health, until it is revoked", async () => {
  const tooShort = await run(["devices", "add", "cam-7", "--max-silence", "1min", ...admin], { home });
  assert.deepEqual([tooShort.code, /--max-silence/.test(tooShort.stderr)], [2, true]);
  const { values } = await runJson(["devices", "add", "cam-7", "--max-silence", "15min", ...admin], { home });
  const enrolled = await run(["devices", "enroll", values[0].code, ...device], { home });
  assert.match(enrolled.stdout, /This device is cam-7 at /);
  assert.equal(statSync(join(home, "device/device.token")).mode & 0o777, 0o600);
  const other = ["--server", notary.url, "--data", join(home, "other")];
  const again = await run(["devices", "enrol", values[0].code, ...other], { home });
  assert.match(again.stderr, /This code was used before, or has run out/);
  assert.match((await run(["devices", "add", "cam-7", ...admin], { home })).stderr, /"cam-7" is in use/);

  const out = join(home, "recordings");
  const record = ["record", "-", "--name", "front", "--out", out, "--store", ...device];
  const recorder = start(record, { home });
  suite.after(() => void recorder.kill("SIGKILL"));
  recorder.stdin?.write("one");
  const list = async () => (await runJson(["devices", ...admin], { home })).values[0].devices;
  let [state] = await list();
  while (state.report === undefined) [state] = await list();
  assert.deepEqual([state.name, state.report.sources, state.report.recording], ["cam-7", 1, 1]);
  assert.deepEqual([state.maxSilence, state.isSilenceStated], [900, true]);
  assert.ok(Math.abs(state.clockAhead) < 30);
  assert.match((await run(["devices", ...admin], { home })).stdout, /^cam-7 {2}seen .* · 1 of 1 source records · /);
  recorder.stdin?.end("two");
  assert.deepEqual(await once(recorder, "exit"), [0, null]);
  assert.equal((await list())[0].health, "stopped");
  assert.equal((await run(["devices", "set-silence", "cam-7", "4d", ...admin], { home })).code, 0);
  assert.match((await run(["devices", ...admin], { home })).stdout, /switched off.*\n {2}may be silent for 4 days\n/);
  const file = readdirSync(out).find((name) => /^front-\d+T\d+Z$/.test(name)) ?? "";
  const objects = await runJson(["vault", "list", ...admin], { home });
  const subjects = JSON.stringify(objects.values);
  assert.ok(subjects.includes(`"${file}"`) && subjects.includes(`"${file}.proof"`), subjects);

  assert.equal((await run(["devices", "revoke", "cam-7", ...admin], { home })).code, 0);
  const earlier = await run(["devices", "revoke", "cam-7", "--since", "2026-01-01T00:00Z", ...admin], { home });
  assert.match(earlier.stderr, /cam-7 was revoked already\. What it registered before .* UTC stays valid/);
  assert.equal(earlier.code, 2);
  const { code, stderr } = await run(["record", "-", "--name", "front", "--out", out, ...device], { home, input: "x" });
  assert.equal(code, 3);
  assert.match(stderr, /revoked.* nothing is registered until that is fixed/);
  const before = await run(["verify", join(out, file), ...admin], { home });
  assert.equal(before.code, 0, before.stdout);
  assert.match(before.stdout, /the device was taken back\); this was registered before, and stays good/);
});

test("a lost device that is enrolled again stores new recordings, but not those of its revoked key", async () => {
  const data = join(home, "found");
  const own = ["--server", notary.url, "--data", data];
  async function enroll(): Promise<void> {
    const { values } = await runJson(["devices", "add", "found", ...admin], { home });
    assert.equal((await run(["devices", "enroll", values[0].code, ...own], { home })).code, 0);
  }
  const record = ["record", "-", "--name", "found", "--out", join(data, "out"), "--store", ...own];
  const isStored = async (content: string): Promise<boolean> =>
    (await run(["vault", "list", hash("sha256", content), ...admin], { home })).stdout.includes("found-");

  await enroll();
  await run(["devices", "revoke", "found", ...admin], { home });
  assert.equal((await run(record, { home, input: "while lost" })).code, 3);

  for (const file of ["device.token", "keys/issuer.pem"]) rmSync(join(data, file));
  await enroll();
  assert.equal((await run(record, { home, input: "after it was found" })).code, 3);
  assert.deepEqual([await isStored("while lost"), await isStored("after it was found")], [false, true]);
});

test("a revocation time is not reported as applied if the key was already revoked as of another time", async () => {
  const { values } = await runJson(["devices", "add", "cam-8", ...admin], { home });
  const own = ["--server", notary.url, "--data", join(home, "cam-8")];
  assert.equal((await run(["devices", "enrol", values[0].code, ...own], { home })).code, 0);
  const { issuers } = (await runJson(["issuer", "list", "--server", notary.url], { home })).values[0];
  const { id } = issuers.find(({ issuer }: { readonly issuer?: string }) => issuer === "cam-8");
  await run(["issuer", "revoke", id, "--reason", "lost", "--since", "2026-01-02T00:00Z", ...admin], { home });
  const late = await run(["devices", "revoke", "cam-8", "--since", "2026-01-01T00:00Z", ...admin], { home });
  assert.equal(late.code, 0, late.stderr);
  assert.match(late.stderr, /that time cannot be changed: --since has no effect/);
  assert.match(late.stdout, /What it registered before 2026-01-02 00:00 UTC stays valid/);
});

test("a device is not listed as revoked while its key can still register", async (t) => {
  const { values } = await runJson(["devices", "add", "cam-9", ...admin], { home });
  await run(["devices", "enroll", values[0].code, "--server", notary.url, "--data", join(home, "cam-9")], { home });
  const failsForKeys = createServer((asked, answer) => {
    const { url = "", method, headers } = asked;
    if (/^\/v1\/issuers\/.*\/revoke$/.test(url)) return void answer.writeHead(400).end();
    asked.pipe(
      request(notary.url + url, { method, headers }, (got) =>
        got.pipe(answer.writeHead(got.statusCode ?? 500, got.headers)),
      ),
    );
  }).listen(0, "127.0.0.1");
  t.after(() => void failsForKeys.close().closeAllConnections());
  await once(failsForKeys, "listening");
  const server = `http://127.0.0.1:${(failsForKeys.address() as AddressInfo).port}`;
  const throughProxy = ["--server", server, "--token-file", join(notary.data, "admin.token")];
  const failed = await run(["devices", "revoke", "cam-9", ...throughProxy], { home });
  assert.notEqual(failed.code, 0);
  assert.match(failed.stderr, /status 400/);
  assert.match((await run(["devices", ...admin], { home })).stdout, /^cam-9 {2}enrolled/m);
  assert.equal((await run(["devices", "revoke", "cam-9", ...admin], { home })).code, 0);
  assert.match((await run(["devices", ...admin], { home })).stdout, /^cam-9 {2}revoked/m);
});
