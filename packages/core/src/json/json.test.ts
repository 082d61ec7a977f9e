import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { findDuplicateMember } from "./json.ts";

test("a member that occurs twice in one object is found at any depth, however its name is written", () => {
  for (const text of [
    '{"quorum":1,"quorum":0}',
    '{"quorum" :1, "a": {}, "quorum"\n:1}',
    '[{"a":[{"x":1,"\\u0071uorum":{},"quorum":[]}]}]',
    '{"a":"}","quorum":"\\"","quorum":"\\\\"}',
  ]) {
    assert.equal(findDuplicateMember(text), "quorum", text);
    JSON.parse(text);
  }
  assert.equal(findDuplicateMember('{"__proto__":1,"__proto__":2}'), "__proto__");
  assert.equal(findDuplicateMember('{"":1,"":2}'), "");
});

test("JSON.stringify never produces a duplicate member", async () => {
  const law = fc.property(fc.json(), (text) => {
    assert.equal(findDuplicateMember(text), undefined);
    assert.equal(findDuplicateMember(JSON.stringify(JSON.parse(text), undefined, 2)), undefined);
    assert.equal(findDuplicateMember(JSON.stringify({ text, again: { text }, list: [{ text }, { text }] })), undefined);
  });
  await fc.assert(law);
  assert.equal(findDuplicateMember(JSON.stringify("a".repeat(10_000_000))), undefined);
  assert.equal(findDuplicateMember(JSON.stringify('"\n'.repeat(1_000_000))), undefined);
});
