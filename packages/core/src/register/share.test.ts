import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import {
  addFractions,
  equalsOne,
  isShare,
  type Share,
  subtractFractions,
  sumShares,
  toFraction,
  toShare,
} from "./share.ts";

const part: fc.Arbitrary<Share> = fc
  .tuple(fc.integer({ min: 1, max: 1_000_000 }), fc.integer({ min: 1, max: 1_000_000 }))
  .map(([a, b]) => toShare([BigInt(Math.min(a, b)), BigInt(Math.max(a, b))]));

test("adding and then subtracting a share gives the original, in lowest terms", async () => {
  await fc.assert(
    fc.property(part, part, (one, other) => {
      assert.ok(isShare(one));
      assert.deepEqual(
        toShare(subtractFractions(addFractions(toFraction(one), toFraction(other)), toFraction(other))),
        one,
      );
    }),
  );
});

test("3 shares of 1/3 and 77 shares of 1/77 add up to exactly one, but rounded thirds do not", () => {
  assert.ok(equalsOne(sumShares(Array.from({ length: 3 }, (): Share => [1, 3]))));
  assert.ok(equalsOne(sumShares(Array.from({ length: 77 }, (): Share => [1, 77]))));
  assert.ok(!equalsOne(sumShares(Array.from({ length: 3 }, (): Share => [33_333_333, 100_000_000]))));
});

test("shares too small to be stored are refused, and never rounded", () => {
  const fine = BigInt(Number.MAX_SAFE_INTEGER);
  assert.deepEqual(toShare([1n, fine]), [1, Number.MAX_SAFE_INTEGER]);
  assert.throws(() => toShare([1n, fine + 2n]), /too small to store/);
});
