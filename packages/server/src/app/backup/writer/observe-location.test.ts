import assert from "node:assert/strict";
import { test } from "node:test";
import { createObserver } from "./observe-location.ts";
import type { LocationAnswer } from "./process.ts";

const activity = { id: "a", heartbeats: [] };
const fullDisks = [{ path: "/share", bavail: 0, blocks: 1000, bsize: 4096 }];

function observe(...answers: LocationAnswer[]) {
  const source = { location: "/share", activityId: "a", seenAt: 0, hasHeartbeat: true };
  const client = { ask: async () => answers.shift() ?? assert.fail() };
  return createObserver(client, { location: "/share", isOwnLocation: true }, source);
}

for (const [name, outage] of Object.entries({ full: { activity, disks: fullDisks }, down: { failure: "down" } }))
  test(`silence does not count while the share is ${name}, and begins anew afterwards`, async (t) => {
    t.mock.timers.enable({ apis: ["Date"], now: 60_000 });
    const look = observe({ activity }, outage, { activity }, { activity });
    assert.equal((await look())?.elapsedMs, 60_000);
    assert.equal(await look(), undefined);
    t.mock.timers.tick(600_000);
    assert.equal((await look())?.elapsedMs, 0);
    t.mock.timers.tick(5000);
    assert.equal((await look())?.elapsedMs, 5000);
  });

test("a sign of life counts on a full share too", async () => {
  const look = observe({ activity: { ...activity, id: "b" }, disks: fullDisks });
  assert.partialDeepStrictEqual(await look(), { firstId: "a", activity: { id: "b" } });
});
