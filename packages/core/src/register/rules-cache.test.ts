import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRules, shippedRules } from "./index.ts";

const text = shippedRules.get("land") ?? assert.fail();

test("a parsed rule file is remembered while many small files are parsed, but not beyond 1 MiB of text", () => {
  const rules = parseRules(text);
  for (let spaces = 1; spaces <= 30; spaces++) parseRules(text + " ".repeat(spaces));
  assert.equal(parseRules(text), rules);

  parseRules(text.padEnd(1024 * 1024));
  assert.notEqual(parseRules(text), rules);
  assert.deepEqual(parseRules(text), rules);
});
