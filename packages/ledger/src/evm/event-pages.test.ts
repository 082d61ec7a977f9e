import assert from "node:assert/strict";
import { test } from "node:test";
import { readEventPages } from "./event-pages.ts";
import type { Rpc, RpcResponse } from "./rpc-client.ts";

const anchorsContract = `0x${"aa".repeat(20)}`;
const newest = 250_000;
const blocks = [0, 4999, 5000, 5001, 150_000, 150_001, newest];

/** A node that refuses ranges above `limit` as Besu 26.8.0 does (EthGetLogs), and has an event in each of `blocks`. */
function nodeWith(limit: number, history = { from: 0, deployed: 0 }): Rpc {
  const ask = async (method: string, [filter]: readonly unknown[]): Promise<RpcResponse> => {
    if (method === "eth_blockNumber") return { result: `0x${newest.toString(16)}` };
    const { fromBlock, toBlock, address } = filter as Record<string, string>;
    const [from, to] = [Number(fromBlock), Number(toBlock)];
    if (to - from > limit)
      return { error: { code: -32005, message: "Requested range exceeds maximum RPC range limit" } };
    if (from < history.from) return { error: { code: 4444, message: "pruned history unavailable" } };
    const granted = (block: number, sender: string): object[] =>
      block >= from && block <= to ? [{ topics: ["0x", "0x", "0x", `0x${"0".repeat(24)}${sender.slice(2)}`] }] : [];
    if (address === anchorsContract)
      return { result: [...granted(history.deployed, `0x${"11".repeat(20)}`), ...granted(newest, anchorsContract)] };
    return { result: blocks.filter((block) => block >= from && block <= to) };
  };
  const call: Rpc["call"] = async (method, parameters) => {
    const answer = await ask(method, parameters);
    if ("error" in answer) throw new Error(answer.error.message);
    return answer.result;
  };
  return { node: "node", ask, call };
}

const readAll = async (
  limit: number,
  firstRange?: number,
  history?: { from: number; deployed: number },
): Promise<unknown[]> =>
  (
    await Array.fromAsync(
      readEventPages(nodeWith(limit, history), { address: "0x", topics: [], anchorsContract }, firstRange),
    )
  )
    .reverse()
    .flat();

test("every event is read once, whatever range the node allows", async () => {
  for (const limit of [Number.POSITIVE_INFINITY, 5000, 1000, 100]) {
    assert.deepEqual([await readAll(limit), await readAll(limit, 64)], [blocks, blocks], `${limit} blocks`);
  }
});

test("deleted history matters only if the contract is as old", async () => {
  for (const firstRange of [undefined, 64]) {
    assert.deepEqual(await readAll(5000, firstRange, { from: 149_999, deployed: 149_999 }), blocks.slice(-3));
    await assert.rejects(readAll(5000, firstRange, { from: 149_999, deployed: 149_998 }), /pruned history/);
  }
});

test("a node that refuses every range is an error, not a chain without events", async () => {
  await assert.rejects(readAll(-1), /exceeds maximum/);
});
