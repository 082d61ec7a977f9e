/** The script of the witness's page, against core's own trees and proofs. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { encodeHex, encodeUtf8, leafHash, nodeHash, proveConsistency } from "@attestry/core";
import { judgeScript } from "./witness-page-script.ts";

/** A log of 13 entries. From `forkIndex` on, they differ from the genuine log's. */
function createLog(forkIndex = 13) {
  const leaves = Array.from({ length: 13 }, (_, index) => leafHash(encodeUtf8(`${index} ${index < forkIndex}`)));
  function hashRange(start: number, end: number): Uint8Array {
    if (end - start === 1) return leaves[start] as Uint8Array;
    const middle = start + 2 ** Math.ceil(Math.log2(end - start) - 1);
    return nodeHash(hashRange(start, middle), hashRange(middle, end));
  }
  return {
    headAt: (size: number) => ({ size, root: encodeHex(hashRange(0, size)) }),
    async answer(address: string): Promise<Response> {
      const [size1 = 0, size2 = 0] = address.split("/").slice(-2).map(Number);
      const path = proveConsistency(size1, size2, (level, index) =>
        hashRange(index * 2 ** level, (index + 1) * 2 ** level),
      );
      return Response.json({ path: path.map((hash) => encodeHex(hash)) });
    },
  };
}

type Log = ReturnType<typeof createLog>;
const genuine = createLog();

function createJudge(answer: Log["answer"]) {
  const judge = runInNewContext(`${judgeScript}; judge`, { fetch: answer, crypto, URLSearchParams, AbortSignal });
  return (seenSize: number, { size, root }: ReturnType<Log["headAt"]>, entry = size - 1): Promise<string> =>
    judge(genuine.headAt(seenSize), `size=${size}&root=${root}&entry=${entry}&notary=https://a.example`);
}

test("for all sizes, the genuine log is confirmed as far as the witness has seen it, and a rebuilt one never", async () => {
  const rebuilt = createLog(2);
  const [judgeGenuine, judgeRebuilt] = [createJudge(genuine.answer), createJudge(rebuilt.answer)];
  for (let seen = 1; seen <= 13; seen++)
    for (let shown = 1; shown <= 13; shown++) {
      const sizes = `seen ${seen}, shown ${shown}`;
      assert.equal(await judgeGenuine(seen, genuine.headAt(shown)), shown <= seen ? "confirmed" : "notYet", sizes);
      assert.equal(await judgeGenuine(seen, genuine.headAt(shown), 0), "confirmed", sizes);
      if (seen <= 2 || shown <= 2) continue;
      assert.equal(await judgeRebuilt(seen, rebuilt.headAt(shown)), "different", sizes);
      assert.equal(await judgeGenuine(seen, rebuilt.headAt(shown)), "different", sizes);
    }
});

test("a refusal, an empty proof and a damaged link confirm nothing", async () => {
  const head = genuine.headAt(4);
  assert.equal(await createJudge(async () => new Response("", { status: 404 }))(7, head), "unanswered");
  assert.equal(await createJudge(async () => Response.json({ path: [] }))(7, head), "different");
  assert.equal(await createJudge(genuine.answer)(4, head, 4), "badLink");
  assert.equal(await createJudge(genuine.answer)(4, head, -1), "badLink");
  assert.equal(await createJudge(genuine.answer)(4, { ...head, root: "" }), "badLink");
});
