import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { startChain } from "../../test-kit/chain.ts";
import { startNodeProxy } from "../../test-kit/node-proxy.ts";
import { openLedgerNodes } from "./ledger-nodes.ts";

const readMaxBlockAge = (url: string) => openLedgerNodes([url])[0]!.readMaxBlockAge!();

/** @param blocks after the genesis block: the seconds since the block before, and the number of transactions */
async function maxAgeOf(t: TestContext, blocks: readonly (readonly [number, number])[]): Promise<number | undefined> {
  let timestamp = 1_800_000_000;
  const chain = [
    { number: 0, timestamp: 0, transactions: [] },
    ...blocks.map(([seconds, count], index) => {
      timestamp += seconds;
      return { number: index + 1, timestamp, transactions: Array(count).fill("0x00") };
    }),
  ];
  const node = await startNodeProxy(t, "");
  node.faultOf = (method, [tag]) => {
    if (method !== "eth_getBlockByNumber") return { error: { code: -32601, message: "no such method" } };
    const block = chain.at(tag === "latest" ? -1 : Number(tag))!;
    const toHex = (value: number): string => `0x${value.toString(16)}`;
    return { result: { ...block, number: toHex(block.number), timestamp: toHex(block.timestamp) } };
  };
  return readMaxBlockAge(node.url);
}

const repeat = (count: number, seconds: number, transactions: number): [number, number][] =>
  Array.from({ length: count }, () => [seconds, transactions]);

const chains: Record<string, [maxAge: number | undefined, blocks: [number, number][]]> = {
  "a block each second": [120, repeat(30, 1, 0)],
  "a block each second, and a sale in the newest": [120, [...repeat(30, 1, 0), [1, 1]]],
  "a public chain whose blocks are never empty": [120, repeat(30, 12, 100)],
  "Besu during irregular traffic": [120, [...repeat(10, 1, 1), ...repeat(10, 7, 1), ...repeat(5, 3, 1)]],
  "a chain that has just recovered from an outage": [120, [...repeat(30, 1, 0), [7200, 0]]],
  "an empty block every ten minutes, and then a burst": [1800, [...repeat(5, 600, 0), ...repeat(5, 1, 1)]],
  "a young chain, whose genesis block has no real time": [120, repeat(2, 1, 1)],
  "blocks on demand": [undefined, [...repeat(20, 900, 1), ...repeat(3, 1, 1)]],
};
for (const [name, [maxAge, blocks]] of Object.entries(chains))
  test(`${name}: ${maxAge ?? "no limit"}`, async (t) => assert.equal(await maxAgeOf(t, blocks), maxAge));

test("the built-in chain has no limit, unless it was told to make blocks on a timer", async (t) => {
  const chain = await startChain();
  t.after(() => chain.close());
  await chain.mine(3);
  assert.equal(await readMaxBlockAge(chain.url), undefined);

  await chain.control("evm_setIntervalMining", 1);
  assert.equal(await readMaxBlockAge(chain.url), 120);
});
