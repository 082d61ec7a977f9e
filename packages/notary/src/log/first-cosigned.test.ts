import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import { testCases } from "../../../server/test-kit/cases.ts";
import { createFirstCosignedFinder } from "./first-cosigned.ts";

const rowOf = (size: number, name: string) => ({ size, note: encodeUtf8(`log\n\n— ${name} AAAAAAAAAAAA\n`) });
const hasCedar = (signatures: readonly { name: string }[]): boolean => signatures.some(({ name }) => name === "c");

testCases(
  "the first checkpoint with a cosigner, for each entry",
  // One letter for each size: its cosigner, "." for no row, or "+" for a damaged one.
  async (cosigners: string) => {
    const rows = [...cosigners].flatMap((name, at) => (name === "." ? [] : rowOf(at + 1, name)));
    const readCosigned = async (index: number) => rows.find(({ size }) => size > index);
    const find = createFirstCosignedFinder({ readCosigned, readLatestCosigned: async () => rows.at(-1) }, hasCedar);
    const indexes = [...cosigners].map((_, index) => index);
    const findAll = (order: number[]) => Array.fromAsync(order, async (index) => (await find(index))?.size ?? "-");
    const sizes = await findAll(indexes);
    assert.deepEqual((await findAll(indexes.toReversed())).reverse(), sizes);
    return sizes.join("");
  },
  {
    "nothing is stored": ["..", "--"],
    "it never cosigned": ["bb", "--"],
    "it joined later": ["b.bb.c.c.", "66666688-"],
    "it cosigned only the latest": ["bbbbc", "55555"],
    "it left and came back": ["bccbbbbbc", "223999999"],
    "a row is damaged": ["b+cc", "3334"],
  },
);

test("among a billion checkpoints, the search reads few, and the next one none", async () => {
  let readCount = 0;
  async function readCosigned(index: number) {
    readCount++;
    return rowOf(index + 1, index < 123_456_788 ? "b" : "c");
  }
  const find = createFirstCosignedFinder({ readCosigned, readLatestCosigned: () => readCosigned(1e9) }, hasCedar);
  for (const index of [0, 5000]) assert.equal((await find(index))?.size, 123_456_789);
  assert.ok(readCount < 64, `${readCount} reads`);
});
