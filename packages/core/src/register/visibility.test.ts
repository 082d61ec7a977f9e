import assert from "node:assert/strict";
import { test } from "node:test";
import { logSubjectOf } from "./record-subject.ts";
import { parseRules } from "./rule-file.ts";
import { shippedRules } from "./rules/shipped-rules.ts";

test("a rule file without visibility gets the shipped default, and only land records are named in the log", () => {
  const subjects = [...shippedRules.values()].map((text) => {
    const earlier = parseRules(JSON.stringify({ ...JSON.parse(text), visibility: undefined }));
    // No such file has sealing.
    assert.deepEqual(earlier.visibility, parseRules(text.replaceAll(/,\s*"field under seal"/g, "")).visibility);
    return logSubjectOf(earlier, "17");
  });
  assert.deepEqual(subjects, ["register:land/17", "register:*", "register:*"]);
});
