import assert from "node:assert/strict";
import { test } from "node:test";
import type { Finality } from "./finality.ts";
import { findStall } from "./find-stall.ts";
import { type Rpc, toQuantity } from "./rpc-client.ts";

/** Times are in seconds. `next` is the number of the newest block when the node is asked again. */
const stalled = { age: 600, period: 2, finality: 3 as Finality, finalized: 5, pending: 0, next: 9 };

const cases: [string, Partial<typeof stalled>, boolean][] = [
  ["a chain that needs confirmations has stopped", {}, true],
  ["a transaction waits on a chain that needs none", { finality: 0, pending: 1 }, true],
  ["a chain without empty blocks is idle", { finality: 0 }, false],
  ["such a chain calls its newest block finalized", { finality: "finalized", finalized: 9 }, false],
  ["the newest blocks are never finalized", { finality: "finalized" }, true],
  ["a chain without empty blocks is just making a block", { finality: 0, pending: 1, next: 10 }, false],
  ["a block is a little late", { age: 60 }, false],
  ["blocks are ten minutes apart", { period: 600 }, false],
];

for (const [title, change, isStall] of cases)
  test(`${title}: ${isStall ? "a stall" : "no stall"}`, async () => {
    const { age, period, finality, finalized, pending, next } = { ...stalled, ...change };
    const time = Math.floor(Date.now() / 1000) - age;
    async function call(method: string, [first, second]: readonly unknown[]): Promise<unknown> {
      if (method === "eth_blockNumber") return toQuantity(next);
      if (method === "eth_getTransactionCount") return toQuantity(second === "pending" ? pending : 0);
      const [number, timestamp] = first === "latest" ? [9, time] : [8, time - period];
      return { number: toQuantity(number), timestamp: toQuantity(timestamp), hash: `0x${"1".repeat(64)}` };
    }
    const finalBlock = { number: toQuantity(finalized), timestamp: toQuantity(time), hash: `0x${"1".repeat(64)}` };
    const rpc: Rpc = { node: "http://node", call, ask: async () => ({ result: finalBlock }) };
    assert.equal((await findStall({ rpc, finality }, "0x1", 0)) !== undefined, isStall);
  });
