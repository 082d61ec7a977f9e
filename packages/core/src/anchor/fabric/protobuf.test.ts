import assert from "node:assert/strict";
import { test } from "node:test";
import { parseProto } from "./protobuf.ts";

test("a message of nothing but tiny fields is parsed in linear time", () => {
  const parts = 500_000; // the most fields that fit in an anchor of the maximum size
  const bytes = new Uint8Array(2 * parts).map((_, at) => (at % 2 === 0 ? 0x0a : 0));
  const begun = performance.now();
  assert.equal(parseProto(bytes, "MALFORMED_ANCHOR").list(1).length, parts);
  assert.ok(performance.now() - begun < 10_000, "a fraction of a second on an idle machine");
});
