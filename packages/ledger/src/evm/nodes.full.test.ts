// Other vendors' nodes: a real chain behind a proxy that refuses old state as Reth does, and counts calls as hosted nodes do.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { fromRlp } from "viem";
import { eventually, startChain } from "../../test-kit/chain.ts";
import { createSetting } from "../../test-kit/evm.ts";
import { startNotary } from "../../test-kit/notary.ts";
import { createMemoryAnchorStore } from "../testing/memory-anchor-store.ts";
import { readBlockPosition } from "./anchor-position.ts";
import { readBlockHeader } from "./block-header.ts";
import { createProgressReader } from "./finality.ts";
import { type Rpc, toQuantity } from "./rpc-client.ts";

async function startScene(t: TestContext) {
  const { chain, ledger } = await createSetting();
  const closing = new AsyncDisposableStack();
  t.after(() => closing.disposeAsync());
  closing.defer(chain.close);
  const calls: string[] = [];
  let final = 0;
  const proxy = createServer(async (request, response) => {
    const { method, params } = (await json(request)) as { method: string; params: unknown[] };
    calls.push(`${method} ${params[0]}`);
    const isOld = method === "eth_getProof" && params[2] !== (await chain.control("eth_blockNumber"));
    const error = { code: -32602, message: "distance to target block exceeds maximum proof window" };
    const asked = params.map((one) => (one === "finalized" ? toQuantity(final) : one));
    response.end(JSON.stringify(isOld ? { error } : await chain.rpc.ask(method, asked)));
  });
  await once(closing.use(proxy).listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const store = createMemoryAnchorStore();
  return {
    chain,
    calls,
    start: async () =>
      closing.adopt(await startNotary(ledger({ url, finality: "finalized" }), store), (one) => one.close()),
    /** Finalizes the current head, after a newer block has been added. */
    async finalize() {
      const place = await readBlockPosition(chain.rpc, "latest");
      await chain.mine(3);
      final = place.block;
      return place;
    },
  };
}

test("if a node has state proofs only for its head block, the proof is fetched early; then only finality is polled", async (t) => {
  const { chain, calls, start, finalize } = await startScene(t);
  const notary = await start();
  notary.size = 1;
  const { place } = await notary.reaches(1, "included");
  await notary.looks(3);
  calls.length = 0;
  await chain.mine(2);
  await notary.looks(5);
  assert.deepEqual(new Set(calls), new Set(["eth_getBlockByNumber finalized"]));
  assert.equal(notary.status().counts.final, 0);
  await finalize();
  assert.deepEqual((await notary.reaches(1, "final")).place, place);
});

test("after a restart the proof is taken at a later head; if that block is replaced, it is taken again", async (t) => {
  const { chain, calls, start, finalize } = await startScene(t);
  const first = await start();
  first.size = 1;
  await first.reaches(1, "included");
  await first.close();
  const snapshot = await chain.control("evm_snapshot");
  await finalize();
  const notary = await start();
  await notary.looks(2);
  assert.deepEqual([notary.status().counts.final, notary.status().problem], [0, undefined]);
  await chain.control("evm_revert", snapshot);
  await chain.control("evm_increaseTime", 100);
  await chain.mine(3);
  calls.length = 0;
  await finalize();
  await eventually(() => calls.some((call) => call.startsWith("eth_getProof")), Boolean);
  await notary.looks(2);
  assert.equal(notary.status().counts.final, 0);
  const place = await finalize();
  assert.deepEqual((await notary.reaches(1, "final")).place, place);
});

test("a chain that finalizes in 13 minutes is asked for its final block every 13 seconds", async (t) => {
  let [clock, asked] = [0, 0];
  t.mock.method(performance, "now", () => clock);
  t.mock.method(Date, "now", () => 780_000);
  const ask = async () => ({ result: { number: "0x40", timestamp: "0x0", hash: toQuantity(++asked) } });
  const rpc: Rpc = { node: "test", ask, call: () => assert.fail() };
  const read = createProgressReader();
  for (; clock < 130_000; clock += 1000) await read({ rpc, chainId: 1, contract: "0x", finality: "finalized" });
  assert.equal(asked, 10);
});

test("a header after Amsterdam ends with its access list's hash and its slot (EIP-7928, EIP-7843)", async (t) => {
  const chain = await startChain(["--hardfork", "prague"]);
  t.after(chain.close);
  await chain.mine();
  const blockAccessListHash = `0x00${"ab".repeat(31)}`;
  const block = {
    ...((await chain.control("eth_getBlockByNumber", "0x1", false)) as object),
    blockAccessListHash,
    slotNumber: "0x123",
  };
  const { header } = await readBlockHeader({ ...chain.rpc, call: async () => block }, 1);
  assert.deepEqual(fromRlp(header, "hex").slice(21), [blockAccessListHash, "0x0123"]);
});
