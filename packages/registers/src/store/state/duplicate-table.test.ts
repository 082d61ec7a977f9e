import assert from "node:assert/strict";
import { test } from "node:test";
import { createDuplicateTable } from "./duplicate-table.ts";

const words = ["li", "smith", "smiley", "smithson", "иванов", "иванова", "王伟", "王芳", "2026 11 02"];

test("a search finds the records that have the value and another one, each once and in order, while records are added", () => {
  const table = createDuplicateTable();
  const textsOf = (at: number): string[] =>
    [1, 7, 11, 13].slice(at % 5).map((step) => words[Math.floor(at / step) % words.length] as string);
  for (let count = 1; count <= 600; count++) {
    table.add(String(count - 1), textsOf(count - 1));
    if (![1, 2, 599, 600].includes(count)) continue;
    for (const [at, text] of words.entries()) {
      const others = [...words.slice(at + 1, at + 3), "nobody"];
      const isAlike = (own: string[]): boolean => own.includes(text) && others.some((one) => own.includes(one));
      const expected = [...new Array(count).keys()].filter((record) => isAlike(textsOf(record)));
      assert.deepEqual(table.find(text, others).map(Number), expected);
    }
  }
  assert.equal(table.find("li", ["smith"]).length > 10, true);
});
