import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient, createDeviceClient, createNotaryClient } from "@attestry/core/client";
import { wellReport } from "../../../../evidence/test-kit/device-report.ts";
import { listFindings } from "../../../test-kit/list-findings.ts";
import { createIssuer, startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { runChecks } from "./finding.ts";

const hourMs = 3_600_000;

test("devices are judged by their reports and their silence, also after a restart, until they are revoked", async (t) => {
  let aheadMs = 0;
  const options = { data: temporaryFolder(t), registers: [], clock: () => Date.now() + aheadMs };
  const first = await startTestServer(t, options);
  const admin = createDeviceClient({ url: first.url, token: first.token });
  async function enroll(name: string, maxSilence?: number) {
    const { code } = await admin.invite(name, undefined, maxSilence);
    const { token } = await admin.enrol(code, createIssuer().signer.publicKey);
    return createDeviceClient({ url: first.url, token });
  }
  await (await enroll("fixed", 900)).report(wellReport, { runningFor: 60 });
  await (await enroll("body")).report(wellReport, { runningFor: 30_000, isStopping: true });
  await (await enroll("unplugged")).report(wellReport, { runningFor: 30_000 });
  await (await enroll("bus")).report({ ...wellReport, uploads: 1 }, { runningFor: 30_000 });
  await (await enroll("released")).report({ ...wellReport, problems: ["The disk is full."] });
  await admin.setMaxSilence("bus", 4 * 86_400);
  await assert.rejects(admin.setMaxSilence("nobody", "unlimited"), { code: "NOT_FOUND" });
  assert.deepEqual(await listFindings(first, "devices"), ["device-failing released", "devices-working 3"]);

  await first.close();
  aheadMs = hourMs;
  const server = await startTestServer(t, options);
  const contact = { url: server.url, token: server.token };
  assert.deepEqual(await listFindings(server, "devices"), ["device-silent fixed", "device-failing released"]);
  const { items } = await createAccessClient(contact).checks();
  assert.ok(items.some(({ check, failsStatusCheck }) => check === "devices" && failsStatusCheck));
  aheadMs = 72 * hourMs;
  assert.deepEqual(await listFindings(server, "devices"), ["device-silent fixed", "device-failing released"]);

  const access = createAccessClient(contact);
  await access.revokeToken((await access.listTokens()).find(({ name }) => name === "fixed")?.id ?? "");
  await createDeviceClient(contact).setMaxSilence("released", "unlimited");
  await createDeviceClient(contact).setMaxSilence("bus", "default");
  assert.deepEqual(await listFindings(server, "devices"), ["device-silent bus", "device-off released"]);

  const { code } = await createDeviceClient(contact).invite("alive");
  const { token } = await createDeviceClient(contact).enrol(code, createIssuer().signer.publicKey);
  await createDeviceClient({ url: server.url, token }).report(wellReport);
  const passed = (await access.checks()).items.find((item) => item.code === "devices-working");
  assert.match(passed?.message ?? "", /no problem: 1\. Off or offline, and so not checked: 2\.$/);
});

test("a restart of a recorder or of the notary hides no dead camera", async (t) => {
  let aheadMs = 0;
  const checkTimes = { firstDelayMs: hourMs, intervalMs: hourMs };
  const options = { data: temporaryFolder(t), registers: [], clock: () => Date.now() + aheadMs, checkTimes };
  const first = await startTestServer(t, options);
  const admin = createDeviceClient({ url: first.url, token: first.token });
  async function enroll(name: string, maxSilence?: number) {
    const { code } = await admin.invite(name, undefined, maxSilence);
    const { token } = await admin.enrol(code, createIssuer().signer.publicKey);
    return createDeviceClient({ url: first.url, token });
  }
  const upgraded = await enroll("upgraded", 900);
  const stopped = await enroll("stopped", 3600);
  const looping = await enroll("looping");
  await upgraded.report(wellReport, { runningFor: 90_000, isStopping: true });
  await upgraded.report(wellReport, { runningFor: 0 });
  await stopped.report(wellReport, { runningFor: 30 * 86_400, isStopping: true });
  for (; aheadMs <= 16 * 60_000; aheadMs += 60_000) await looping.report(wellReport, { runningFor: 0 });
  assert.deepEqual(await listFindings(first, "devices"), ["device-silent upgraded", "device-failing looping"]);

  await first.close();
  aheadMs = 2 * hourMs;
  const server = await startTestServer(t, options);
  const status = await createNotaryClient({ url: server.url }).status();
  assert.equal(status.checkAlarm, true, "the first run of the checks is still to come");
  assert.doesNotMatch(JSON.stringify(status), /upgraded|looping/);
  assert.deepEqual(await listFindings(server, "devices"), [
    "device-silent upgraded",
    "device-silent stopped",
    "device-failing looping",
  ]);
});

test("without a setting, a device is reported within a week, however it went silent", async (t) => {
  let aheadMs = 0;
  const server = await startTestServer(t, { registers: [], clock: () => Date.now() + aheadMs });
  const admin = createDeviceClient({ url: server.url, token: server.token });
  async function enroll(name: string, maxSilence?: "unlimited") {
    const { code } = await admin.invite(name, undefined, maxSilence);
    const { token } = await admin.enrol(code, createIssuer().signer.publicKey);
    return createDeviceClient({ url: server.url, token });
  }
  await (await enroll("died")).report(wellReport, { runningFor: 60 });
  await (await enroll("stopped")).report(wellReport, { runningFor: 60, isStopping: true });
  await enroll("unstarted");

  aheadMs = 6 * 24 * hourMs;
  assert.deepEqual(await listFindings(server, "devices"), ["device-silent unstarted"]);
  aheadMs = 7 * 24 * hourMs + 60_000;
  const silent = ["device-silent died", "device-silent stopped", "device-silent unstarted"];
  assert.deepEqual(await listFindings(server, "devices"), silent);

  // A new device does not inherit the setting of a revoked device with the same name.
  await enroll("spare", "unlimited");
  assert.partialDeepStrictEqual((await admin.list()).at(-1), { name: "spare", isSilenceStated: true });
  const access = createAccessClient({ url: server.url, token: server.token });
  await access.revokeToken((await access.listTokens()).find(({ name }) => name === "spare")?.id ?? "");
  await enroll("spare");
  aheadMs += 25 * hourMs;
  assert.deepEqual(await listFindings(server, "devices"), [...silent, "device-silent spare"]);
});

test("a device that was added and never enrolled is reported once its code has expired", async (t) => {
  let aheadMs = 0;
  const server = await startTestServer(t, { registers: [], clock: () => Date.now() + aheadMs });
  const admin = createDeviceClient({ url: server.url, token: server.token });
  await admin.invite("forgotten", undefined, 900);
  await admin.invite("mistyped");
  await admin.invite("spare", undefined, "unlimited");

  aheadMs = 23 * hourMs;
  assert.deepEqual(await admin.list(), []);
  aheadMs = 25 * hourMs;
  assert.deepEqual(await listFindings(server, "devices"), ["device-silent forgotten", "device-silent mistyped"]);
  assert.partialDeepStrictEqual(await admin.list(), [{ name: "forgotten", health: "silent", isUnenrolled: true }]);

  await admin.setMaxSilence("mistyped", "unlimited");
  const { token } = await admin.enrol((await admin.invite("forgotten")).code, createIssuer().signer.publicKey);
  await createDeviceClient({ url: server.url, token }).report(wellReport);
  assert.deepEqual(await listFindings(server, "devices"), ["devices-working 1"]);
});

test("a check that throws or hangs fails the status", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const running = runChecks({ hangs: () => new Promise<never>(() => {}), throws: () => assert.fail("No.") }, undefined);
  t.mock.timers.tick(60_000);
  const unchecked = { code: "not-checked", result: "unknown", failsStatusCheck: true };
  assert.partialDeepStrictEqual(await running, [unchecked, unchecked]);
});
