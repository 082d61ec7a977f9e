import assert from "node:assert/strict";
import { test } from "node:test";
import type { Term } from "./word-keys.ts";
import { createWordTable, depths, type WordTable } from "./word-table.ts";

const words = [
  ...["li", "smith", "smiley", "smithson", "william", "williams", "williamson", "christian", "christiansen"],
  ...["wolfeschlegelsteinhausenbergerdorff", "иванов", "иванова", "ивлев", "王伟", "王芳", "12", "120", "2026-11-02"],
];

const find = (table: WordTable, ...terms: Term[]): string[] => [...table.find(terms, depths.values)];

test("a word matches itself and each of its prefixes, and no similar word", () => {
  const table = createWordTable();
  for (const word of words) table.add(word, [[], [], ["before", word, "after"]]);
  for (const text of words) {
    assert.deepEqual(find(table, { text }), [text]);
    for (let length = 1; /^\p{L}/u.test(text) && length <= text.length; length++) {
      const beginning = text.slice(0, length);
      assert.deepEqual(
        find(table, { text: beginning, isBeginning: true }),
        words.filter((word) => word.startsWith(beginning)),
      );
    }
  }
});

test("the continuation of a long word does not match, nor does a word deeper than the search may see", () => {
  const table = createWordTable();
  table.add("T1", [["t1"], ["mill"], ["christiansen"]]);
  assert.deepEqual(find(table, { text: "iansen" }), []);
  const foundAt = (text: string): number[] =>
    Object.values(depths).filter((depth) => [...table.find([{ text }], depth)].length > 0);
  assert.deepEqual(["t1", "mill", "christiansen"].map(foundAt), [[0, 1, 2], [1, 2], [2]]); // biome-ignore format: one line
});

test("a search finds the records that have all its words, each once and in order, while records are added", () => {
  const table = createWordTable();
  const wordsOf = (at: number): string[] => [7, 11, 13].map((step) => words[Math.floor(at / step) % 9] as string);
  const searches = [["smith"], ["smi", "will"], ["li", "christians", "smile"], ["williams", "william"], ["li", "lo"]];
  for (let count = 1; count <= 2100; count++) {
    const own = wordsOf(count - 1);
    table.add(String(count - 1), [[], own.slice(0, 1), own.slice(1)]);
    if (![1, 2, 999, 1000, 1001, 2100].includes(count)) continue;
    for (const typed of searches) {
      const hasAll = (at: number): boolean => typed.every((text) => wordsOf(at).some((word) => word.startsWith(text)));
      assert.deepEqual(
        find(table, ...typed.map((text) => ({ text, isBeginning: true }))).map(Number),
        [...new Array(count).keys()].filter(hasAll),
      );
    }
  }
});

test("records are found in a block with more than 65,535 words", () => {
  const table = createWordTable();
  const parcels = Array.from({ length: 70 }, (_, at) => `p${at}`);
  for (let at = 0; at < 1000; at++) table.add(`T${at}`, [parcels, [], at === 998 ? ["smith"] : []]);
  assert.deepEqual(find(table, { text: "smith" }, { text: "p69" }), ["T998"]);
});
