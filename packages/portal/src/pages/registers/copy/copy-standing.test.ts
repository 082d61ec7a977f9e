import assert from "node:assert/strict";
import { test } from "node:test";
import { copyStandingOf } from "./copy-standing.ts";

test("a copy's code is confirmed only for a version that a recorded document has or had", () => {
  const record = { state: "recorded", version: 2 };
  assert.equal(copyStandingOf(record, "2"), "current");
  assert.equal(copyStandingOf(record, "1"), "changed");
  for (const version of ["3", "0", "", "1.5", "x"]) assert.equal(copyStandingOf(record, version), "unknown", version);
  assert.equal(copyStandingOf({ ...record, state: "rejected" }, "2"), "unknown");
  assert.equal(copyStandingOf(undefined, "1"), "unknown");
});
