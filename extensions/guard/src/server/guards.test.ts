// Which reports a notary accepts, which alarms they raise, and who may close them.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { signStatement } from "@attestry/core";
import { hashDocument, type ScanFinding } from "@attestry/core/row";
import type { RecordedAction } from "../../../../packages/notary/src/access/action-event.ts";
import type { Principal } from "../../../../packages/notary/src/access/roles.ts";
import type { FoundEntry } from "../../../../packages/notary/src/log/find-entries.ts";
import { claimsOf, createIssuer, type Issuer } from "../../../../packages/server/test-kit/notary.ts";
import { changedOwner } from "../../test-kit/server/guard.ts";
import { createGuardWorld, openReasons } from "../../test-kit/server/memory-guards.ts";

const registrar: Principal = { name: "Rita", kind: "token", id: "rita", roles: new Set(["registrar"]) };
const alarming = { alarms: [changedOwner] };
const batch = (table: string): ScanFinding => ({
  ...changedOwner,
  reason: "unvouched",
  table,
  kind: "changed",
  rows: 50,
});

async function start(t: TestContext) {
  const world = createGuardWorld(t);
  return { world, guards: await world.start() };
}

test("a quiet guard is recorded once, and raises no alarm", async (t) => {
  const { world, guards } = await start(t);
  assert.equal(await guards.receive([await world.scan(), await world.scan()]), 1);
  assert.deepEqual(
    world.actions.map(({ action, who }) => [action, who]),
    [["guard-added", "notary (guards)"]],
  );
  assert.deepEqual([world.notices, guards.hasPendingAlarm(), await guards.gauge()], [[], false, 0]);
});

test("a finding is sent and recorded once, however often it is reported", async (t) => {
  const { world, guards } = await start(t);
  await guards.receive([await world.addGuard("quiet")()]);
  const reports = [await world.scan(), await world.scan(alarming)];
  for (const again of [reports, reports, reports.slice(0, 1)]) assert.equal(await guards.receive(again), 2);
  assert.deepEqual([world.notices.length, guards.hasPendingAlarm(), await guards.gauge()], [1, true, 1]);
  const findings = [{ reason: "append-only", table: "deeds", columns: ["owner"], rows: 1 }];
  assert.deepEqual((await guards.list())[1]?.alarms, [
    { id: 1002, time: "2020-09-13T12:26:40.000Z", entry: 2, scan: 2, findings },
  ]);
});

test("the newest report is accepted again without a change", async (t) => {
  const { world, guards } = await start(t);
  const first = await world.scan();
  assert.deepEqual([await guards.receive([first]), await guards.receive([first])], [0, 0]);
  assert.equal((await guards.list())[0]?.scans.length, 1);
});

test("a scan's first alarm is recorded under the scan's hash, by which stored alarms are recognized", async (t) => {
  const { world, guards } = await start(t);
  const report = await world.scan(alarming);
  await guards.receive([report]);
  assert.deepEqual(world.actions.at(-1)?.details, { cause: `found ${hashDocument(report.scan)}` });
});

test("the same finding in a later scan is another alarm", async (t) => {
  const { world, guards } = await start(t);
  await guards.receive([await world.scan(alarming), await world.scan(alarming)]);
  assert.deepEqual(await openReasons(guards), [["append-only", "append-only"]]);
});

test("each batch of a scan is an alarm of its own, and what stands out is listed before older batches", async (t) => {
  const { world, guards } = await start(t);
  const odd: ScanFinding = { ...changedOwner, kind: "changed", isOdd: true, detail: "owner" };
  await guards.receive([await world.scan({ alarms: [batch("deeds"), batch("liens")] })]);
  await guards.receive([await world.scan({ alarms: [batch("maps"), odd] })]);
  assert.deepEqual(
    (await guards.list())[0]?.alarms.map(({ findings }) => findings),
    [[odd], [batch("deeds")], [batch("liens")], [batch("maps")]],
  );
  assert.equal(world.notices.length, 4);
});

test("a report counts only after the one before it, so that none can be left out", async (t) => {
  const { world, guards } = await start(t);
  const [first, second, third] = [await world.scan(), await world.scan(alarming), await world.scan()];
  assert.equal(await guards.receive([second]), undefined);
  assert.equal(await guards.receive([first, third]), first.entry);
  assert.deepEqual([(await guards.list())[0]?.unreported, await openReasons(guards)], [2, [[]]]);
  assert.equal(await guards.receive([second, third]), third.entry);
  assert.deepEqual([(await guards.list())[0]?.unreported, await openReasons(guards)], [0, [["append-only"]]]);
});

test("one false report refuses the whole request", async (t) => {
  const { world, guards } = await start(t);
  const [first, second] = [await world.scan(), await world.scan(alarming)];
  await assert.rejects(guards.receive([first, { ...second, report: first.report }]), { code: "MALFORMED_REQUEST" });
  assert.deepEqual([await guards.list(), world.actions], [[], []]);
});

test("a first scan that was registered again does not make the guard start over", async (t) => {
  const { world, guards } = await start(t);
  const first = await world.scan();
  await guards.receive([first, await world.scan()]);
  world.entries.push({ ...(world.entries[0] as FoundEntry), index: 2 });
  await assert.rejects(guards.receive([{ ...first, entry: 2 }]), { code: "MALFORMED_REQUEST" });
  assert.deepEqual([(await guards.list())[0]?.scans.length, await openReasons(guards)], [2, [[]]]);
});

test("a guard that starts over raises an alarm at once for the scan that it did not report", async (t) => {
  const { world, guards } = await start(t);
  await guards.receive([await world.scan()]);
  const hidden = await world.scan(alarming);
  await guards.receive([await world.scan({ isFirst: true })]);
  const [alarm] = (await guards.list())[0]?.alarms ?? [];
  assert.deepEqual([alarm?.findings[0]?.reason, alarm?.entry, alarm?.scan], ["unreported", hidden.entry, undefined]);
});

test("guards of two names or two issuers are separate", async (t) => {
  const { world, guards } = await start(t);
  for (const scan of [world.scan, world.addGuard("city"), world.addGuard("county", createIssuer())])
    await guards.receive([await scan()]);
  await guards.receive([await world.scan(alarming)]);
  assert.deepEqual(await openReasons(guards), [["append-only"], [], []]);
});

test("each key of a guard's issuer is recorded, and its scans are awaited in the log's order", async (t) => {
  const { world, guards } = await start(t);
  const [old, renewed] = [createIssuer(), createIssuer()];
  const statement: Issuer["statement"] = (claims) => signStatement(claimsOf(old.name, claims), renewed.signer);
  const [withOld, withRenewed] = [world.addGuard("county", old), world.addGuard("county", { ...old, statement })];
  await guards.receive([await withOld()]);
  await guards.receive([await withRenewed()]);
  assert.deepEqual(
    world.actions.map(({ action }) => action),
    ["guard-added", "guard-added"],
  );
  const hidden = await withRenewed();
  await guards.receive([await withOld({ isFirst: true })]);
  assert.deepEqual(
    (await guards.list())[0]?.alarms.map(({ entry }) => entry),
    [hidden.entry],
  );
});

for (const [failing, notices] of [
  ["notices", 1],
  ["record", 2],
] as const)
  test(`a report is not accepted while its alarm's ${failing} cannot be stored, so the alarm is not lost`, async (t) => {
    const { world, guards } = await start(t);
    await guards.receive([await world.scan()]);
    const report = await world.scan(alarming);
    world.failing = failing;
    await assert.rejects(guards.receive([report]), { code: "UNAVAILABLE_STORAGE" });
    world.failing = undefined;
    await guards.receive([report]);
    assert.deepEqual([await openReasons(guards), world.notices.length], [[["append-only"]], notices]);
  });

/** Two alarms of the guard `county`, and one of `city`. */
async function raiseAlarms(t: TestContext) {
  const { world, guards } = await start(t);
  await guards.receive([await world.addGuard("city")(alarming)]);
  await guards.receive([await world.scan(alarming), await world.scan(alarming)]);
  const [city = 0, first = 0, second = 0] = (await guards.list()).flatMap(({ alarms }) => alarms.map(({ id }) => id));
  return { world, guards, city, first, second };
}

test("an acknowledgement is logged with who and why, and closes only the alarms that it names", async (t) => {
  const { world, guards, city, first, second } = await raiseAlarms(t);
  const [alarm, ...others] = await guards.acknowledge(registrar, [first, first], " order 88 ");
  const { action, who, facts, entryIndex } = world.actions.at(-1) as RecordedAction;
  assert.deepEqual([action, who, facts["alarms"], others], ["guard-alarm-acknowledged", "Rita", [first], []]);
  assert.deepEqual(alarm?.acknowledged, {
    who,
    reason: "order 88",
    time: "2020-09-13T12:26:40.000Z",
    entry: entryIndex,
  });
  const county = (await guards.list())[1];
  assert.deepEqual([county?.openAlarms, county?.alarms.map(({ id }) => id)], [1, [second, first]]);
  await guards.acknowledge(registrar, [city], "order 89");
  assert.equal(guards.hasPendingAlarm(), true);
  await guards.acknowledge(registrar, [second], "order 90");
  assert.deepEqual([guards.hasPendingAlarm(), await guards.gauge()], [false, 0]);
});

test("one acknowledgement closes several alarms", async (t) => {
  const { guards, first, second } = await raiseAlarms(t);
  await guards.acknowledge(registrar, [first, second], "order 88");
  assert.deepEqual(await openReasons(guards), [["append-only"], []]);
});

type Ids = Record<"city" | "first" | "second", number>;
const refusals: [what: string, ids: (ids: Ids) => number[], reason: string, code: string][] = [
  ["a blank reason", ({ first }) => [first], "  ", "MALFORMED_REQUEST"],
  ["a reason of two lines", ({ first }) => [first], "two\nlines", "MALFORMED_REQUEST"],
  ["an unknown alarm beside a known one", ({ first }) => [first, 7], "fine", "NOT_FOUND"],
  ["alarms of two guards", ({ first, city }) => [first, city], "fine", "NOT_FOUND"],
  ["a closed alarm after an open one", ({ first, second }) => [first, second], "fine", "CONFLICT_EXISTS"],
];
for (const [what, choose, reason, code] of refusals)
  test(`an acknowledgement with ${what} closes nothing`, async (t) => {
    const { world, guards, ...ids } = await raiseAlarms(t);
    await guards.acknowledge(registrar, [ids.second], "order 88");
    const before = [...world.actions];
    await assert.rejects(guards.acknowledge(registrar, choose(ids), reason), { code });
    assert.deepEqual(world.actions, before);
  });

test("a thousand open alarms and the newest fifty closed ones are listed, and all open ones are counted", async (t) => {
  const { world, guards } = await start(t);
  await guards.receive([await world.scan(alarming)]);
  const raised = world.actions.pop() as RecordedAction;
  for (let id = 0; id < 1052; id++)
    world.actions.push({ ...raised, entryIndex: id, details: { cause: `found ${id}` } });
  const restarted = await world.start();
  await restarted.acknowledge(registrar, [...Array(51).keys()], "order 88");
  const { alarms = [], openAlarms } = (await restarted.list())[0] ?? {};
  assert.deepEqual([openAlarms, alarms.length, alarms[1000]?.id, alarms.at(-1)?.id], [1001, 1050, 50, 1]);
});

test("an action of another feature is not taken for a guard", async (t) => {
  const { world, guards } = await start(t);
  await guards.receive([await world.scan()]);
  world.actions.push({ ...(world.actions[0] as RecordedAction), action: "token-added", facts: { name: "clerk" } });
  assert.equal((await (await world.start()).list()).length, 1);
});

test("while an action is missing, nothing says that there is no alarm, until it is repaired", async (t) => {
  const { world, guards } = await start(t);
  await guards.receive([await world.scan()]);
  world.isActionMissing = true;
  const restarted = await world.start();
  await assert.rejects(restarted.list(), { code: "UNAVAILABLE_MISMATCH" });
  assert.deepEqual([restarted.hasPendingAlarm(), await restarted.gauge()], [true, 1]);
  world.isActionMissing = false;
  assert.deepEqual([await openReasons(restarted), restarted.hasPendingAlarm()], [[[]], false]);
});

test("a missing action may be an alarm if either an action or a summary shows that there is a guard", async (t) => {
  const world = createGuardWorld(t);
  world.isActionMissing = true;
  const guards = await world.start();
  assert.equal(guards.hasPendingAlarm(), false);
  await world.scan();
  await guards.receive([await world.scan()]);
  assert.equal(guards.hasPendingAlarm(), true, "an action, and no summary");
  await guards.receive([await world.addGuard("city")()]);
  world.actions.length = 0;
  assert.equal((await world.start()).hasPendingAlarm(), true, "a summary, and no action");
});

test("a missing action may be an alarm of a guard that has reported only to another notary", async (t) => {
  const world = createGuardWorld(t);
  await (await world.start({ isLeading: true })).receive([await world.scan()]);
  world.actions.length = 0;
  world.isActionMissing = true;
  const guards = await world.start({ isLeading: false });
  await guards.beat();
  assert.equal(guards.hasPendingAlarm(), true);
});

test("a notary starts although its actions cannot be read, logs that, and does not report calm", async (t) => {
  const world = createGuardWorld(t);
  world.failing = "actions";
  const guards = await world.start();
  assert.deepEqual([world.errors.length, await guards.gauge()], [1, 1]);
  world.now += 3600;
  await assert.rejects(guards.list(), { code: "UNAVAILABLE_STORAGE" });
  assert.equal(world.errors.length, 2);
});

test("a notary learns at its next heartbeat of an alarm that another one raised", async (t) => {
  const world = createGuardWorld(t);
  const [first, second] = [await world.start({ isLeading: true }), await world.start({ isLeading: false })];
  await first.receive([await world.scan(alarming)]);
  await second.beat();
  assert.equal(second.hasPendingAlarm(), true);
});
