import assert from "node:assert/strict";
import { test } from "node:test";
import { createLocalLinks } from "./sign-in-links.ts";

test("a code works once, and only until it expires", async () => {
  let time = 0;
  const { create, redeem } = createLocalLinks(() => time);
  const [a, b, c] = [create().code, create().code, create().code];
  assert.equal(a.length, 43);
  assert.deepEqual([await redeem(a), await redeem(a)], [true, false]);
  time = 599;
  assert.equal(await redeem(b), true);
  time = 600;
  assert.deepEqual([await redeem(c), await redeem("")], [false, false]);
});

test("the oldest code is dropped when there are too many", async () => {
  const { create, redeem } = createLocalLinks(() => 0);
  const codes = Array.from({ length: 101 }, () => create().code);
  assert.deepEqual(await Promise.all(codes.map(redeem)), [false, ...new Array(100).fill(true)]);
});
