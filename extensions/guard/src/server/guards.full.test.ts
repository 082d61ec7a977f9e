// A notary receives guards' reports, alerts the people on duty, detects silent guards, and records acknowledgements.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { createAccessClient, createGuardClient, createNotaryClient, type GuardState } from "@attestry/core/client";
import { startMailServer } from "../../../../packages/notary/test-kit/mail.ts";
import { dataFolder } from "../../../../packages/platform/src/folder/data-folder.ts";
import { auditData } from "../../../../packages/server/src/app/audit/audit-data.ts";
import { refusal, startTestServer, temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { changedOwner, inventGuard } from "../../test-kit/server/guard.ts";

const openReasons = (guard: GuardState | undefined): string[] | undefined =>
  guard?.alarms.flatMap(({ acknowledged, findings }) => (acknowledged ? [] : findings.map(({ reason }) => reason)));

test("a guard's alarms reach the people on duty, and are checked against the log", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data);
  const firstPost = Promise.withResolvers<string>();
  const hook = createServer(async (request, response) => {
    firstPost.resolve(await text(request));
    response.end();
  });
  t.after(() => void hook.close().closeAllConnections());
  await once(hook.listen(0, "127.0.0.1"), "listening");
  const [notices, webhook] = [join(data, "notices.json"), `http://127.0.0.1:${(hook.address() as AddressInfo).port}`];
  writeFileSync(notices, JSON.stringify({ ...JSON.parse(readFileSync(notices, "utf8")), webhook }));
  let ahead = 0;
  const options = {
    data,
    clock: () => Date.now() + ahead * 1000,
    noticeTimes: { gatherDelayMs: 1, minIntervalMs: 1, retryDelayMs: 5 },
  };
  let server = await startTestServer(t, options);
  const scan = inventGuard("county", server.issuer);
  const tokenOf = async (role: string): Promise<string> =>
    (
      await createAccessClient({ url: server.url, token: server.token }).addToken({
        name: `the ${role}`,
        roles: [role],
      })
    ).token as string;
  const [registrar, auditor] = [await tokenOf("registrar"), await tokenOf("auditor")];
  const as = (token?: string) => createGuardClient({ url: server.url, ...(token && { token }) });
  const stranger = () => createNotaryClient({ url: server.url });
  const county = async (): Promise<GuardState> => (await as(auditor).list())[0] as GuardState;
  const reports = [await scan(server, { every: 3600 }), await scan(server, { changed: 3, alarms: [changedOwner] })];
  const [first, second] = reports;
  assert.ok(first && second);

  await t.test("a report counts only if the log has its hash, and none can be left out", async () => {
    const calm = { ...second, report: second.report.replace(/"alarms":\[.*?\}\]/, '"alarms":[]') };
    for (const wrong of [calm, { ...second, entry: first.entry }, { ...first, scan: `${first.scan} ` }])
      await assert.rejects(stranger().reportScans([wrong]), refusal("MALFORMED_REQUEST"));
    assert.deepEqual(await as(auditor).list(), []);
    const third = await scan(server);
    reports.push(third);
    assert.equal(await stranger().reportScans([first, third]), first.entry);
    assert.equal((await county()).unreported, 2);
    assert.equal((await stranger().status()).guardAlarm, undefined);
    for (const _ of ["once", "again"]) assert.equal(await stranger().reportScans(reports), third.entry);
    const { unreported, every, scans, days, openAlarms } = await county();
    assert.deepEqual([unreported, every, openAlarms], [0, 3600, 1]);
    assert.deepEqual(
      scans.map(({ added, changed }) => added + changed),
      [0, 3, 0],
    );
    assert.equal(
      days.reduce((sum, { changed }) => sum + changed, 0),
      3,
    );
  });

  await t.test("mail and webhook name table and column; an anonymous client learns only of an alarm", async () => {
    await smtp.mailTo("duty@example.gov", /Guard county, scan 2: table "deeds", 1 row \("owner"\)/);
    const posted = JSON.parse(await firstPost.promise);
    assert.match(posted.text, /a guard raised an alarm.*attestry guard changes/s);
    assert.match(posted.lines.join(), /Guard county, scan 2: table "deeds", 1 row \("owner"\)/);
    const status = await (await server.fetch("/v1/status")).text();
    assert.match(status, /"guardAlarm":true/);
    assert.match(await (await server.fetch("/metrics")).text(), /^attestry_guard_alarm 1$/m);
    const entries = await Array.fromAsync(server.notary.state.scan(0));
    assert.doesNotMatch(status + Buffer.concat(entries.flatMap((run) => run.entries)).toString(), /deeds|owner/);
    await assert.rejects(as().list(), refusal("POLICY_UNAUTHORISED"));
    await assert.rejects(as(await tokenOf("custodian")).list(), refusal("POLICY_FORBIDDEN"));
  });

  await t.test("only a registrar acknowledges, once, with a reason that is logged", async () => {
    const ids = (await county()).alarms.map(({ id }) => id);
    await assert.rejects(as().acknowledge(ids, "fine"), refusal("POLICY_UNAUTHORISED"));
    await assert.rejects(as(auditor).acknowledge(ids, "fine"), refusal("POLICY_FORBIDDEN"));
    for (const reason of [" ", "two\nlines"])
      await assert.rejects(as(registrar).acknowledge(ids, reason), refusal("MALFORMED_REQUEST"));
    await assert.rejects(as(registrar).acknowledge([...ids, first.entry], "fine"), refusal("NOT_FOUND"));
    const [alarm] = await as(registrar).acknowledge(ids, "order 88");
    await assert.rejects(as(registrar).acknowledge(ids, "again"), refusal("CONFLICT_EXISTS"));
    const [action] = await createAccessClient({ url: server.url, token: auditor }).listActions(1);
    assert.deepEqual(
      [action?.action, action?.who, action?.facts["reason"], action?.entryIndex],
      ["guard-alarm-acknowledged", "the registrar", "order 88", alarm?.acknowledged?.entry],
    );
    assert.equal((await stranger().status()).guardAlarm, undefined);
  });

  await t.test("a guard that stops scanning, or reporting, raises one alarm", async () => {
    ahead = 5000;
    assert.deepEqual(openReasons(await county()), []);
    ahead = 6100;
    for (const _ of ["once", "again"]) assert.deepEqual(openReasons(await county()), ["silent"]);
    assert.equal((await county()).isOverdue, true);
    await smtp.mailTo("duty@example.gov", /scan 3: no scan has followed/);
    reports.push(await scan(server));
    assert.deepEqual(openReasons(await county()), ["silent"]);
    ahead += 700;
    assert.deepEqual(openReasons(await county()), ["silent", "unreported"]);
    await stranger().reportScans(reports);
  });

  await t.test("alarms survive a restart, and edited summaries are requested again", async () => {
    const before = await county();
    await server.close();
    server = await startTestServer(t, options);
    assert.equal((await stranger().status()).guardAlarm, true);
    assert.deepEqual(await county(), before);
    await server.close();
    const file = dataFolder(data).guardReports;
    writeFileSync(file, readFileSync(file, "utf8").replaceAll("5000", "4999"));
    server = await startTestServer(t, options);
    const { scans, unreported, alarms } = await county();
    assert.deepEqual([scans, unreported, alarms], [[], 4, before.alarms]);
    await stranger().reportScans(reports);
    assert.deepEqual((await county()).scans, before.scans);
    assert.deepEqual((await county()).alarms, before.alarms);
  });

  await t.test("a guard that starts over cannot hide a scan, and guards of two issuers are separate", async () => {
    await scan(server, { alarms: [changedOwner] });
    await stranger().reportScans([await scan(server, { isFirst: true })]);
    await stranger().reportScans([await inventGuard("county", server.issuer)(server, { isSignedHere: true })]);
    assert.deepEqual((await as(auditor).list()).map(openReasons), [["silent", "unreported", "unreported"], []]);
  });

  await t.test("alarms are listed as administrative actions, and the audit reports a deleted one", async () => {
    const actions = await createAccessClient({ url: server.url, token: auditor }).listActions(50);
    const raised = actions.findLast(({ action }) => action === "guard-alarm-raised");
    assert.deepEqual(raised?.facts["findings"], [["append-only", "deeds", ["owner"], 1]]);
    await server.close();
    const audit = async () => (await Array.fromAsync(auditData({ data }))).map(({ problem }) => problem);
    assert.deepEqual(await audit(), []);
    {
      using db = new DatabaseSync(dataFolder(data).access);
      db.prepare("DELETE FROM actions WHERE entry_index = ?").run(raised?.entryIndex ?? null);
    }
    assert.deepEqual(await audit(), ["missing"]);
    server = await startTestServer(t, options);
    assert.equal((await stranger().status()).repairNeeded, true);
  });
});

test("while an action is missing, nothing says that a guard has no alarm", async (t) => {
  const first = await startTestServer(t);
  const scan = inventGuard("county", first.issuer);
  const reports = [await scan(first), await scan(first, { changed: 3, alarms: [changedOwner] })];
  await createNotaryClient({ url: first.url }).reportScans(reports);
  await first.close();
  {
    using db = new DatabaseSync(dataFolder(first.data).access);
    db.exec("DELETE FROM actions WHERE entry_index = (SELECT max(entry_index) FROM actions)");
  }
  const { url, token, fetch } = await startTestServer(t, { data: first.data });
  await assert.rejects(createGuardClient({ url, token }).list(), refusal("UNAVAILABLE_MISMATCH"));
  assert.equal((await createNotaryClient({ url }).status()).guardAlarm, true);
  assert.match(await (await fetch("/metrics")).text(), /^attestry_guard_alarm 1$/m);
});

test("the mail begins with what stands out, and no number of groups or tables pushes it out of an alarm", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data);
  const server = await startTestServer(t, {
    data,
    noticeTimes: { gatherDelayMs: 1, minIntervalMs: 1, retryDelayMs: 5 },
  });
  const tables = Array.from({ length: 150 }, (_, at) => `table ${at}`);
  const alarms = [
    ...tables.map((table) => ({ reason: "definition-added", table, columns: [], rows: 0, detail: "policy hide" })),
    ...tables.map((table) => ({ ...changedOwner, table, kind: "changed" as const, rows: 100 })),
    { ...changedOwner, kind: "changed" as const, isOdd: true },
  ];
  const report = await inventGuard("county", server.issuer)(server, { alarms });
  for (const _ of ["once", "again"]) await createNotaryClient({ url: server.url }).reportScans([report]);
  await smtp.mailTo("duty@example.gov", /scan 1: STANDS OUT among many like changes: table "deeds", 1 row/);
  await smtp.mailTo("duty@example.gov", /table "table 0": policy hide: this definition is new/);
  const [guard] = await createGuardClient({ url: server.url, token: server.token }).list();
  assert.equal(guard?.alarms[1]?.findings[0]?.detail, "policy hide");
  assert.deepEqual([guard?.openAlarms, guard?.alarms[0]?.findings], [12, alarms.slice(-1)]);
  const findings = guard?.alarms.flatMap((alarm) => alarm.findings) ?? [];
  assert.equal(
    findings.reduce((sum, { more = 1 }) => sum + more, 0),
    alarms.length,
  );
});
