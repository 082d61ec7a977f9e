import assert from "node:assert/strict";
import { test } from "node:test";
import { accountOf, fundedAccount, startChain } from "../../../../../ledger/test-kit/chain.ts";
import { startNodeProxy } from "../../../../../ledger/test-kit/node-proxy.ts";
import { createRegisterHost, loadEvm } from "./evm-ledger.ts";

test("a register gets a new contract only once all nodes show that its own is gone", async (t) => {
  const [evm, chain] = await Promise.all([loadEvm(), startChain()]);
  t.after(() => chain.close());
  const { chainId } = chain;
  const account = await fundedAccount(chain, "the notary");
  const otherNode = await startNodeProxy(t, chain.url);
  const url = evm.createChainClient([chain.url, otherNode.url], { chainId });
  const host = createRegisterHost(evm, { url, chainId, account, finality: 0 }, accountOf("the anchors").address);
  const address = { chainId, contract: "5a".repeat(20) };
  const open = () => host.openRegister([address], "ab".repeat(32));
  otherNode.faultOf = () => "refuse";
  await assert.rejects(open(), { code: "UNAVAILABLE_LEDGER" });
  assert.equal(await chain.control("eth_getTransactionCount", account.address, "pending"), "0x0");
  otherNode.faultOf = undefined;
  assert.notEqual((await open()).address.contract, address.contract);
});
