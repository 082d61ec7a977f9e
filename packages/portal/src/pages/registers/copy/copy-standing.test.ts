import assert from "node:assert/strict";
import { test } from "node:test";
import { copyStandingOf } from "./copy-standing.ts";

test("a copy's code is confirmed only for a version that a recorded document has or had", () => {
  const record = { state: "recorded", version: 2 };
  assert.equal(copyStandingOf(record, "2", true), "current");
  assert.equal(copyStandingOf(record, "1", true), "changed");
  for (const version of ["3", "0", "", "1.5", "x"])
    assert.equal(copyStandingOf(record, version, true), "unknown", version);
  assert.equal(copyStandingOf({ ...record, state: "rejected" }, "2", true), "unknown");
  assert.equal(copyStandingOf(undefined, "1", true), "unknown");
});

test("a register that is not public denies no copy", () => {
  assert.equal(copyStandingOf(undefined, "1", false), "closed");
  assert.equal(copyStandingOf({ state: "recorded", version: 1 }, "1", false), "current");
});
