import assert from "node:assert/strict";
import { test } from "node:test";
import { upgradeAlarm, upgradeNight } from "./upgrade-summaries.ts";

test("a night without the time of its oldest table gets that of its newest", () => {
  const [older, newer] = ["2026-06-01T00:00:00Z", "2026-06-02T00:00:00Z"];
  assert.equal(upgradeNight({ exportedAt: newer }).completeAt, newer);
  assert.equal(upgradeNight({ exportedAt: newer, completeAt: older }).completeAt, older);
});

test("an alarm's kind says whether it is a loss, unless the alarm does", () => {
  assert.deepEqual(upgradeAlarm({ kind: "vanished" }), { kind: "vanished", isLoss: true, isLossGuessed: true });
  assert.equal(upgradeAlarm({ kind: "file" }).isLoss, false);
  assert.deepEqual(upgradeAlarm({ kind: "vanished", isLoss: false }), { kind: "vanished", isLoss: false });
});
