import assert from "node:assert/strict";
import { test } from "node:test";
import type { Grants } from "@attestry/core/register";
import { publicVoidSubjects } from "./voiding-order.ts";

test("the log names a paper's voiding order only if everybody may see it", () => {
  const staffGrants = {
    recordParties: [],
    applicationParties: [],
    officers: [],
    auditors: [],
    offices: {},
    confidentialBy: undefined,
  };
  const subjectsFor = (grants: Grants): string[] =>
    publicVoidSubjects({ visibility: { ...staffGrants, public: grants } }, "77", new Uint8Array(32));
  assert.deepEqual(subjectsFor(["all but values"]), [`void:77:${"0".repeat(64)}`]);
  assert.deepEqual(subjectsFor(["record", "state", "holders", "entries", "application"]), []);
  assert.deepEqual(subjectsFor(["record", "links"]), []);
});
