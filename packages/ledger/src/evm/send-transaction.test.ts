/** Calls of a counter through two addresses of one chain. Unlike our contracts, the counter refuses no repeat. */
import assert from "node:assert/strict";
import { after, type TestContext, test } from "node:test";
import { accountOf, fundedAccount, startChain } from "../../test-kit/chain.ts";
import { startNodeProxy } from "../../test-kit/node-proxy.ts";
import { createRpcClient } from "./rpc-client.ts";
import { type SentTransaction, sendTransaction } from "./send-transaction.ts";

const chain = await startChain(["--no-mining"]);
after(() => chain.close());
/** Adds 1 to its first slot. */
const counterCode = "0x600160005401600055";

async function prepare(t: TestContext) {
  const [first, second] = await Promise.all([startNodeProxy(t, chain.url), startNodeProxy(t, chain.url)]);
  const to = accountOf(`counter of ${t.name}`).address;
  await chain.control("anvil_setCode", to, counterCode);
  const request = {
    rpc: createRpcClient([first.url, second.url]),
    chainId: chain.chainId,
    account: await fundedAccount(chain, t.name),
    getCallData: async () => "0x" as const,
    save: async () => {},
  };
  return {
    first,
    second,
    send: (previousTransaction?: SentTransaction) => sendTransaction({ ...request, to, previousTransaction }),
    sendOther: () => sendTransaction({ ...request, to: accountOf("somebody").address }),
    drop: ({ hashes }: SentTransaction) => chain.control("anvil_dropTransaction", hashes[0]),
    async mineAndCount(): Promise<number> {
      await chain.mine();
      return Number(await chain.control("eth_getStorageAt", to, "0x0", "latest"));
    },
  };
}

test("a transaction counts once if the answer is lost after the node took it", async (t) => {
  const { first, second, send, mineAndCount } = await prepare(t);
  first.faultOf = (method) => (method === "eth_sendRawTransaction" ? "lose-answer" : undefined);
  await send(await send());
  assert.ok(second.methods.includes("eth_sendRawTransaction"));
  assert.equal(await mineAndCount(), 1);
});

test("a transaction counts once if it reaches the next node between two questions", async (t) => {
  const { first, second, send, mineAndCount } = await prepare(t);
  const sent = await send();
  first.faultOf = () => "refuse";
  second.faultOf = (method) => (method === "eth_getTransactionByHash" ? { result: null } : undefined);
  await send(sent);
  assert.equal(await mineAndCount(), 1);
});

test("a transaction counts once if the next node gets its block between two questions", async (t) => {
  const { first, second, send, mineAndCount } = await prepare(t);
  const sent = await send();
  await chain.mine();
  const answers = [{ result: null }];
  first.faultOf = (method) => (method === "eth_getTransactionReceipt" ? "refuse" : undefined);
  second.faultOf = (method) => (method === "eth_getTransactionReceipt" ? answers.pop() : undefined);
  await send(sent);
  assert.equal(await mineAndCount(), 1);
});

test("a transaction counts once if a stopped node had it and its predecessor, and returns", async (t) => {
  const { send, sendOther, drop, mineAndCount } = await prepare(t);
  const predecessor = await sendOther();
  const sent = await send();
  await drop(sent);
  await drop(predecessor);
  await send(await send(sent));
  assert.equal(await mineAndCount(), 1);
  await chain.rpc.ask("eth_sendRawTransaction", [sent.raw]);
  assert.equal(await mineAndCount(), 1);
});

test("a transaction gets a new nonce once a block has given its own to another", async (t) => {
  const { send, sendOther, drop, mineAndCount } = await prepare(t);
  const sent = await send();
  await drop(sent);
  await sendOther();
  assert.equal(await mineAndCount(), 0);
  await send(sent);
  assert.equal(await mineAndCount(), 1);
});
