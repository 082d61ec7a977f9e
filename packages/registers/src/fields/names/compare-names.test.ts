import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { runs } from "../../../../core/test-kit/runs.ts";
import { namePairs, personArbitrary } from "../../../test-kit/name-pairs.ts";
import { compareNames, parseName } from "./compare-names.ts";
import { nameKeysOf, nameQueriesOf } from "./name-keys.ts";

const compare = (typed: string, stored: string) => compareNames(parseName(typed), parseName(stored));

function isCandidate(typed: string, stored: string): boolean {
  const keys = [...nameKeysOf(stored, parseName(stored))];
  return nameQueriesOf(parseName(typed)).some((query) =>
    query.every((terms) =>
      terms.some(({ key, isPrefix }) => keys.some((other) => (isPrefix ? other.startsWith(key) : other === key))),
    ),
  );
}

for (const [match, pairs] of Object.entries(namePairs))
  test(`names that match as: ${match}`, () => {
    const wrong = pairs.flatMap(([typed, stored]) => {
      const result = compare(typed, stored) ?? "none";
      if (result !== match) return `${typed} | ${stored}: ${result}`;
      return match === "none" || isCandidate(typed, stored) ? [] : `${typed} | ${stored}: no key`;
    });
    assert.deepEqual(wrong, []);
  });

test("the keys find every name that the comparison accepts", async () => {
  const property = fc.property(personArbitrary, fc.array(personArbitrary, { minLength: 10 }), (typed, others) => {
    for (const stored of [typed, ...others])
      assert.ok(compare(typed, stored) === undefined || isCandidate(typed, stored), `${typed} | ${stored}`);
  });
  await fc.assert(property, { numRuns: runs(2000) });
});

test("the keys find a middle name by its initial, beside a surname that looks like an ending", () => {
  assert.ok(isCandidate("J Senior", "Senior, A Jane"));
  assert.ok(isCandidate("A Co", "Co, Mary Ann"));
});

test("many equal words are compared without trying every pairing", () => {
  assert.equal(compare(`${"ab ".repeat(40)}zed`, "ab ".repeat(60)), undefined);
  assert.notEqual(compare("ab ".repeat(41), "ab ".repeat(40)), "exact");
});
