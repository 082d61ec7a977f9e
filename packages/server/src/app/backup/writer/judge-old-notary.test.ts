import assert from "node:assert/strict";
import { test } from "node:test";
import { locationIdOf } from "./heartbeats.ts";
import { judgeOldNotary, type Observation } from "./judge-old-notary.ts";

const heartbeat = { name: "", snapshot: 1, term: 0, time: 0, locationId: locationIdOf("/share"), isStopped: false };
const activity = { id: "a", heartbeats: [heartbeat] };
const silent: Observation = { location: "/share", isOwnLocation: false, activity, firstId: "a", elapsedMs: 90 };
const stopped = { ...heartbeat, isStopped: true };

const cases: Record<string, [expected: string, ...Partial<Observation>[]]> = {
  "has been silent for long enough": ["gone", {}],
  "has been silent only briefly": ["waiting", { elapsedMs: 89 }],
  "has said that it stops": ["gone", { elapsedMs: 0, activity: { id: "a", heartbeats: [stopped] } }],
  "may run beside a stopped copy": [
    "waiting",
    { elapsedMs: 0, activity: { id: "a", heartbeats: [stopped, heartbeat] } },
  ],
  "has written since": ["running", { firstId: "b" }],
  "has written to a share with another name here": ["running", {}, { location: "/other", firstId: "b" }],
  "has a backup that cannot be read": ["unknown"],
  "is silent in a copy of its backup": ["unknown", { location: "/usb" }],
  "is silent where this copy will back up": ["gone", { location: "/usb", isOwnLocation: true }],
};

for (const [name, [expected, ...changes]] of Object.entries(cases))
  test(`a notary that ${name}: ${expected}`, () => {
    const observations = changes.map((change) => ({ ...silent, ...change }));
    assert.equal(judgeOldNotary(observations, { expectsHeartbeat: true, silenceMs: 90 }), expected);
  });

test("a backup without heartbeats holds no copy back", () => {
  assert.equal(judgeOldNotary([], { expectsHeartbeat: false, silenceMs: 90 }), "gone");
});
