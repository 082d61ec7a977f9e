// A guard that stops scanning, or stops reporting, raises an alarm.
import assert from "node:assert/strict";
import { test } from "node:test";
import { localPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { createGuardWorld, openReasons } from "../../test-kit/server/memory-guards.ts";

const graceSeconds = 600;
const hourly = { every: 3600 };
const deadlineSeconds = 1.5 * hourly.every + graceSeconds;

test("a guard is silent, once, when half an interval and the grace period have passed since a scan was due", async (t) => {
  const world = createGuardWorld(t);
  const guards = await world.start();
  await guards.receive([await world.addGuard("manual")()]);
  await guards.receive([await world.scan(), await world.scan(hourly)]);
  const overdue = async (): Promise<boolean[]> => (await guards.list()).map(({ isOverdue }) => isOverdue);
  world.now += deadlineSeconds;
  assert.deepEqual(
    [await openReasons(guards), await overdue()],
    [
      [[], []],
      [false, false],
    ],
  );
  world.now += 1;
  assert.deepEqual(
    [await openReasons(guards), await overdue()],
    [
      [[], ["silent"]],
      [false, true],
    ],
  );
  assert.deepEqual(
    world.notices.map(({ subject }) => subject),
    ["Attestry: a guard has stopped reporting"],
  );
  const [manual, county] = await guards.list();
  assert.deepEqual([manual?.every, county?.every, county?.alarms[0]?.scan], [undefined, 3600, 2]);
});

test("a guard that falls silent a second time raises a second alarm", async (t) => {
  const world = createGuardWorld(t);
  const guards = await world.start();
  for (const expected of [["silent"], ["silent", "silent"]]) {
    await guards.receive([await world.scan(hourly)]);
    world.now += deadlineSeconds + 1;
    assert.deepEqual(await openReasons(guards), [expected]);
  }
});

test("a manual scan does not end the schedule, even after the guard's silence was reported", async (t) => {
  const world = createGuardWorld(t);
  const guards = await world.start();
  await guards.receive([await world.scan(hourly), await world.scan()]);
  world.now += deadlineSeconds + 1;
  assert.deepEqual(await openReasons(guards), [["silent"]]);
  await guards.receive([await world.scan()]);
  world.now += deadlineSeconds + 1;
  assert.deepEqual(await openReasons(guards), [["silent", "silent"]]);
});

test("a guard stays overdue when the alarm about its silence is acknowledged", async (t) => {
  const world = createGuardWorld(t);
  const guards = await world.start();
  await guards.receive([await world.scan(hourly)]);
  world.now += deadlineSeconds + 1;
  const [alarm] = (await guards.list()).flatMap(({ alarms }) => alarms);
  await guards.acknowledge(localPrincipal, [alarm?.id ?? assert.fail("No alarm")], "DBA is informed");
  assert.partialDeepStrictEqual(await guards.listKnown(), [{ openAlarms: 0, problems: ["overdue"] }]);
});

test("a retired guard raises no alarm for its silence, until it scans again", async (t) => {
  const world = createGuardWorld(t);
  const guards = await world.start();
  await guards.receive([await world.scan(hourly)]);
  await world.scan(hourly);
  const [county] = await guards.list();
  assert.ok(county);
  await guards.retire(localPrincipal, county, "shut down");
  await assert.rejects(guards.retire(localPrincipal, county, "again"), { code: "CONFLICT_EXISTS" });
  await assert.rejects(guards.retire(localPrincipal, { ...county, issuer: "other" }, "no"), { code: "NOT_FOUND" });
  world.now += deadlineSeconds + 1;
  assert.deepEqual(await openReasons(guards), [[]]);
  await world.scan(hourly);
  assert.deepEqual(await openReasons(guards), [["unreported"]]);
  assert.equal((await guards.list())[0]?.retired, undefined);
});

test("a scan whose report is not there after the grace period raises one alarm, and is no silence", async (t) => {
  const world = createGuardWorld(t);
  const guards = await world.start();
  await guards.receive([await world.scan(hourly)]);
  world.now += deadlineSeconds;
  await world.scan();
  world.now += graceSeconds;
  await world.scan();
  assert.deepEqual(await openReasons(guards), [[]]);
  world.now += 1;
  for (const _ of ["first", "again"]) assert.deepEqual(await openReasons(guards), [["unreported"]]);
});

test("a guard none of whose reports was accepted is unreported too", async (t) => {
  const world = createGuardWorld(t);
  const guards = await world.start();
  await world.scan();
  await guards.receive([await world.scan()]);
  world.now += graceSeconds + 1;
  assert.deepEqual(await openReasons(guards), [["unreported"]]);
});

test("after a start, guards have the grace period to reach the notary", async (t) => {
  const world = createGuardWorld(t);
  await (await world.start()).receive([await world.scan(hourly)]);
  world.now += deadlineSeconds;
  const guards = await world.start();
  world.now += graceSeconds - 1;
  assert.deepEqual(await openReasons(guards), [[]]);
  world.now += 1;
  assert.deepEqual(await openReasons(guards), [["silent"]]);
});

for (const [which, options, expected] of [
  ["that only serves reads", { serveOnly: true }, []],
  ["that does not lead", { isLeading: false }, []],
  ["that leads", { isLeading: true }, ["silent"]],
] as const)
  test(`a notary ${which} raises ${expected.length} alarms for a silent guard`, async (t) => {
    const world = createGuardWorld(t);
    const guards = await world.start(options);
    await guards.receive([await world.scan(hourly)]);
    world.now += deadlineSeconds + 1;
    assert.deepEqual(await openReasons(guards), [expected]);
  });

test("silence is noticed within a minute although nobody asks, until the notary is closed", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const world = createGuardWorld(t);
  const closed = await world.start();
  await closed.receive([await world.scan(hourly)]);
  await closed.close();
  const guards = await world.start();
  world.now += deadlineSeconds + 1;
  t.mock.timers.tick(60_000);
  await new Promise(setImmediate);
  await guards.close();
  assert.deepEqual([world.notices.length, guards.hasPendingAlarm(), closed.hasPendingAlarm()], [1, true, false]);
});
