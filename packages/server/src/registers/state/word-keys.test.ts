import assert from "node:assert/strict";
import { test } from "node:test";
import { addKeys, depths, patternOf, seek, type Term } from "./word-keys.ts";

const words = [
  ...["li", "smith", "smiley", "smithson", "william", "williams", "williamson", "christian", "christiansen"],
  ...["wolfeschlegelsteinhausenbergerdorff", "иванов", "иванова", "ивлев", "王伟", "王芳", "12", "120", "2026-11-02"],
];

function matches(word: string, term: Term): boolean {
  const keys: number[] = [];
  for (const one of ["before", word, "after"]) addKeys(keys, one, depths.values);
  return seek(Int32Array.from(keys), 0, keys.length, patternOf(term), depths.values) >= 0;
}

test("a word matches itself and each of its prefixes, and no similar word", () => {
  for (const text of words) {
    assert.deepEqual(
      words.filter((word) => matches(word, { text })),
      [text],
    );
    for (let length = 1; /^\p{L}/u.test(text) && length <= text.length; length++) {
      const beginning = text.slice(0, length);
      assert.deepEqual(
        words.filter((word) => matches(word, { text: beginning, isBeginning: true })),
        words.filter((word) => word.startsWith(beginning)),
      );
    }
  }
});

test("the continuation of a long word does not match, nor does a word deeper than the search may see", () => {
  assert.equal(matches("christiansen", { text: "iansen" }), false);
  const keys: number[] = [];
  addKeys(keys, "smithson", depths.values);
  assert.equal(seek(Int32Array.from(keys), 0, keys.length, patternOf({ text: "smithson" }), depths.places), -1);
});
