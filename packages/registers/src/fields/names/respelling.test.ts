import assert from "node:assert/strict";
import { test } from "node:test";
import { isRespelling } from "./respelling.ts";

test("a typing error, or a fuller form of a name, is a respelling", () => {
  for (const after of ["SMITH, JOHN", "SMYTHE JOHN", "SMYTH, JOHN A"])
    assert.ok(isRespelling("SMYTH, JOHN", after), after);
});

test("another name, a shortened one and other digits are not", () => {
  for (const after of ["CONFIDENTIAL", "", "SMYTH, J", "BLAKE, JOHN"])
    assert.ok(!isRespelling("SMYTH, JOHN", after), after);
  assert.ok(!isRespelling("HERON FUND 12 LLC", "HERON FUND 13 LLC"));
  assert.ok(!isRespelling("ABC", "ABD"));
});
