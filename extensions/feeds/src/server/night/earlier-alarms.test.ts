import assert from "node:assert/strict";
import { test } from "node:test";
import type { StoredAlarm } from "../store/feed-store.ts";
import { settlesMember } from "./earlier-alarms.ts";

const blackedOut = { kind: "file", isWithdrawal: true };
const masked = { kind: "changed", isWithdrawal: true };

for (const [name, group, alarm, expected] of [
  ["another image, by its own alarm", blackedOut, { kind: "file" }, true],
  ["another image, by an earlier alarm", blackedOut, { kind: "file", raisedSize: 1 }, false],
  ["another image, by a changed value", blackedOut, { kind: "changed", state: "accepted" }, false],
  ["another image, by a missing one", blackedOut, { kind: "file", isLoss: true, state: "rejected" }, false],
  ["another image, by a withheld one", blackedOut, { kind: "file", isLoss: true, state: "accepted" }, true],
  ["another image, by a missing row", blackedOut, { kind: "vanished", isLoss: true, state: "rejected" }, false],
  ["another image, by a removal", blackedOut, { kind: "vanished", isLoss: true, state: "accepted" }, true],
  ["a masked name, by its own alarm", masked, { kind: "changed" }, true],
  ["a masked name, by a missing one", masked, { kind: "changed", isLoss: true }, false],
  [
    "a deleted row, by a missing one",
    { kind: "vanished", isWithdrawal: true },
    { kind: "vanished", isLoss: true },
    false,
  ],
  ["a missing row, by its own alarm", { kind: "vanished" }, { kind: "vanished", isLoss: true }, true],
] as const)
  test(`a group about ${name}: ${expected ? "settled" : "not settled"}`, () => {
    const earlier = { raisedSize: 2, ...group } as StoredAlarm;
    assert.equal(settlesMember(earlier, { state: "open", raisedSize: 3, ...alarm } as StoredAlarm), expected);
  });
