/** Tests which entry of a file counts as its author's, with scripted verdicts in place of a notary. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8 } from "../bytes.ts";
import { type Judgement, lookUp, maxLookedUp, type NotaryClient } from "./index.ts";

/** An entry: its issuer, its result, the withdrawing entry if there is one, and its record number. */
type Scripted = readonly [
  issuer: string,
  standing: Judgement<number>["standing"],
  by?: number | undefined,
  subject?: string,
];

const noNumber = "ni:///sha-256;AAAA";

/** The look-up's result for a log of these entries, all with the same hash, and which entries it verified. */
async function found(log: readonly Scripted[], kind = "revokes") {
  const judged: number[] = [];
  const notary = {
    async find({ limit = 100, cursor = String(log.length) }) {
      const from = Math.max(0, Number(cursor) - Math.min(limit, 500));
      const entries = log
        .map(([issuer, , , subject = noNumber], index) => ({ index, issuer, subject }))
        .slice(from, Number(cursor));
      return { entries: entries.reverse(), ...(from > 0 && { next: String(from) }) };
    },
    proofFile: async (index: number) => encodeUtf8(String(index)),
  } as unknown as NotaryClient;
  const result = await lookUp(notary, new Uint8Array(32), async (proof): Promise<Judgement<number>> => {
    const index = Number(new TextDecoder().decode(proof));
    judged.push(index);
    const [issuer, standing, by, subject = noNumber] = log[index] as Scripted;
    const report = { statement: { issuer, subject }, later: by === undefined ? [] : [{ index: by, kind }] };
    return { answer: index, standing, report: report as unknown as Judgement<number>["report"] };
  });
  return { ...result, judged };
}

test("the earliest proven entry is the author's; an unproven one is returned only if none is proven", async () => {
  assert.deepEqual(await found([]), { others: [], withdrawn: [], tooMany: false, judged: [] });
  const passed = await found([
    ["x", "open"],
    ["clerk", "stands"],
    ["mallory", "stands"],
  ]);
  assert.deepEqual(passed, { answer: 1, others: [], withdrawn: [], tooMany: false, judged: [0, 1] });
  const open = await found([
    ["x", "open"],
    ["y", "open"],
  ]);
  assert.deepEqual([open.answer, open.judged], [0, [0, 1]]);
});

test("another issuer cannot reinstate what the author withdrew, and is named if they try", async () => {
  const withdrawn = await found([
    ["clerk", "withdrawn", 1],
    ["clerk", "withdrawn"],
    ["mallory", "stands"],
    ["mallory", "stands"],
    ["oscar", "open"],
    ["eve", "stands"],
  ]);
  assert.deepEqual([withdrawn.answer, withdrawn.others, withdrawn.judged], [0, ["mallory", "eve"], [0, 1, 2, 4, 5]]);
});

test("if the author registered twice and withdrew once, the valid entry counts and the withdrawn one is reported", async () => {
  const twice = await found([
    ["clerk", "stands"],
    ["clerk", "withdrawn", 3],
    ["mallory", "withdrawn", 4],
    ["clerk", "withdrawn"],
  ]);
  assert.deepEqual(twice, { answer: 0, others: [], withdrawn: [1], tooMany: false, judged: [0, 1, 3] });
});

test("a later entry by the author replaces a withdrawn one, but an earlier entry does not", async () => {
  const again = [
    ["clerk", "withdrawn", 3],
    ["clerk", "stands"],
    ["mallory", "stands"],
    ["clerk", "withdrawn"],
  ] as const;
  assert.equal((await found(again)).answer, 0);
  assert.equal((await found([...again, ["clerk", "stands"]])).answer, 4);
  assert.equal(
    (
      await found([
        ["clerk", "withdrawn", 1],
        ["clerk", "stands"],
      ])
    ).answer,
    1,
    "the one that supersedes it",
  );
});

test("a revocation leaves the author's entry under another record number in force, and is reported", async () => {
  const sameRecord = [
    ["clerk", "withdrawn", 9, "A"],
    ["clerk", "stands", undefined, "A"],
    ["clerk", "stands"],
    ["mallory", "stands", undefined, "B"],
  ] as const;
  assert.equal((await found(sameRecord)).answer, 0);

  const { answer, withdrawn } = await found([...sameRecord, ["clerk", "stands", undefined, "B"]]);
  assert.deepEqual([answer, withdrawn], [4, [0]]);
});

test("content that was replaced, or revoked without a record number, stays ended under an older number", async () => {
  const numbered = ["clerk", "stands", undefined, "B"] as const;
  assert.equal((await found([["clerk", "withdrawn", 9, "A"], numbered], "supersedes")).answer, 0);
  assert.equal((await found([["clerk", "withdrawn", 9], numbered])).answer, 0);
});

test("many entries by others do not hide an earlier one, and reaching the limit is reported", async () => {
  const flood = (count: number): Scripted[] => [
    ["clerk", "stands"],
    ...Array<Scripted>(count).fill(["mallory", "stands"]),
  ];
  assert.equal((await found(flood(16))).answer, 0);
  assert.equal((await found(flood(maxLookedUp - 1))).answer, 0);
  assert.deepEqual(await found(flood(maxLookedUp)), { others: [], withdrawn: [], tooMany: true, judged: [] });
});
