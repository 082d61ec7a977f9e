// A mismatch or a failed audit shows in the status, the metrics and the doctor, is sent once to the people on duty, and
// lasts until it is repaired.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createAccessClient, type NotaryStatus } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { roles } from "../../../../notary/src/access/roles.ts";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { startVaultServer } from "../../../test-kit/http/vault.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { backUp } from "../backup/backup.ts";
import { openRepository } from "../backup/repository/repository.ts";
import { listSnapshotNumbers } from "../backup/repository/snapshot.ts";
import { diagnose } from "../doctor/doctor.ts";
import { saveAuditResult } from "./saved-alarms.ts";

const noticeTimes = { gatherDelayMs: 1, minIntervalMs: 1, retryDelayMs: 1 };
const record = { part: "registers", kind: "record", register: "land", id: "4711" };
const what = 'record 4711 of the register "land"';

async function statusOf(server: TestServer, token?: string): Promise<NotaryStatus> {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  return (await server.fetch("/v1/status", { headers })).json() as Promise<NotaryStatus>;
}

async function audit({ url, token }: TestServer): Promise<void> {
  const access = createAccessClient({ url, token });
  await access.startAudit();
  while ((await access.audit()).running !== undefined) await pause(50);
}

test("administrators and auditors see which data a mismatch concerns, and others only that there is one", async (t) => {
  const server = await startVaultServer(t);
  const metrics = async (): Promise<string> => (await server.fetch("/metrics")).text();
  assert.equal((await statusOf(server)).repairNeeded, undefined);
  assert.match(await metrics(), /^attestry_repair_needed 0$/m);
  server.notary.state.mismatches.report(record);
  for (const role of [undefined, ...roles.filter((one) => one !== "device")]) {
    const token = role && (await server.tokenFor(`a ${role}`, role));
    const status = await statusOf(server, token);
    assert.equal(status.repairNeeded, true);
    assert.equal(
      JSON.stringify(status).includes("record 4711"),
      role === "administrator" || role === "auditor",
      String(role),
    );
    const { status: code } = await server.ask("POST", "/v1/notices/test", { token: token ?? "none", body: {} });
    assert.equal(code === 200, role === "administrator", String(role));
  }
  assert.match(await metrics(), /^attestry_repair_needed 1$/m);
  const outside = await diagnose({ data: undefined, url: server.url });
  assert.equal(outside.find(({ check }) => check === "integrity")?.result, "fail");
  await server.close();
});

test("mismatches are mailed once, and survive a restart until they are repaired", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data);
  smtp.isDown = true;
  const first = await startTestServer(t, { data, noticeTimes });
  for (let at = 0; at < 999; at++)
    first.notary.state.mismatches.report({ part: "vault", kind: "object", id: String(at) });
  first.notary.state.mismatches.report(record);
  await smtp.refusal().then(smtp.refusal);
  assert.match(await (await first.fetch("/metrics")).text(), /^attestry_notices_failing 1$/m);
  await first.close();
  const failed = (await diagnose({ data, url: first.url })).filter(({ result }) => result === "fail");
  assert.match(failed.find(({ check }) => check === "repair")?.cure ?? "", /attestry repair/);
  assert.ok(failed.some(({ check }) => check === "notices"));

  smtp.isDown = false;
  const second = await startTestServer(t, { data, noticeTimes });
  const { mismatches } = second.notary.state;
  assert.match((await smtp.mail(1)).body, /stored record 0 differs.*and 900 more.*attestry repair/s);
  assert.equal((await statusOf(second, second.token)).alarms?.length, 1000);
  mismatches.report(record);
  for (let at = 0; at < 999; at++) mismatches.clear({ part: "vault", kind: "object", id: String(at) });
  mismatches.report({ part: "access", kind: "token", id: "camera-1" });
  assert.match((await smtp.mail(2)).body, /^- [^\n]*camera-1[^\n]*\n\n/, "what was told is not told again");
  mismatches.clear({ part: "access", kind: "token", id: "camera-1" });
  await second.close();
  const third = await startTestServer(t, { data });
  assert.deepEqual(
    (await statusOf(third, third.token)).alarms?.map((alarm) => alarm.what),
    [what],
  );
});

test("after a failed audit the people on duty are alerted and no snapshot is removed, until an audit passes", async (t) => {
  const [smtp, data, location] = [await startMailServer(t), temporaryFolder(t), temporaryFolder(t)];
  smtp.configure(data);
  const server = await startTestServer(t, { data, noticeTimes });
  await server.batch([await server.issuer.statement()]);
  const backup = async (): Promise<[boolean, number]> => {
    const { snapshot } = await backUp({ data, location, keep: 1 });
    return [
      snapshot.problems.length === 0,
      (await listSnapshotNumbers(await openRepository({ location }, "read"))).length,
    ];
  };
  assert.deepEqual(await backup(), [true, 1]);
  saveAuditResult(data, true); // as `attestry audit` does
  assert.equal((await statusOf(server)).repairNeeded, true);
  assert.match((await smtp.mail(1)).body, /An audit found inconsistencies\./);
  assert.deepEqual(await backup(), [false, 2]);
  saveAuditResult(data, false);
  assert.equal((await statusOf(server)).repairNeeded, undefined);

  using log = new DatabaseSync(join(data, "log.db"), { timeout: 10_000 });
  log.exec("CREATE TEMP TABLE kept AS SELECT * FROM seen WHERE idx = 0; DELETE FROM seen WHERE idx = 0");
  await audit(server);
  assert.match((await smtp.mail(2)).body, /An audit found inconsistencies: 1\. The first: /);
  assert.deepEqual(await backup(), [false, 3]);
  log.exec("INSERT INTO seen SELECT * FROM kept");
  server.notary.state.mismatches.report(record);
  saveAuditResult(data, true);
  await audit(server);
  assert.equal((await statusOf(server)).repairNeeded, undefined);
  assert.deepEqual(await backup(), [true, 1]);
  await server.close();
});
