// The ceiling on fees, on a real node: a spike, a stuck transaction, a restart, and what a command does.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { parseGwei } from "viem";
import { accountOf, type Chain, eventually } from "../../test-kit/chain.ts";
import { createSetting, type EvmSetting } from "../../test-kit/evm.ts";
import { type Notary, startNotary } from "../../test-kit/notary.ts";
import type { AnchorStore } from "../anchor-store.ts";
import { createMemoryAnchorStore } from "../testing/memory-anchor-store.ts";
import { connect } from "./connect-contract.ts";
import { proposeAction } from "./consortium.ts";
import { deployContract } from "./deploy-contract.ts";
import type { EvmLedgerOptions } from "./evm-ledger.ts";
import { withMaxGasPrice } from "./fee-ceiling.ts";
import { deployRegister } from "./register/evm-register.ts";
import { toQuantity } from "./rpc-client.ts";

const atCeiling = { code: "POLICY_LEDGER", data: { reason: "fee-ceiling" } };

async function begin(t: TestContext): Promise<EvmSetting> {
  const setting = await createSetting();
  t.after(setting.chain.close);
  return setting;
}

async function start(
  t: TestContext,
  setting: EvmSetting,
  store: AnchorStore,
  more: Partial<EvmLedgerOptions> = {},
): Promise<Notary> {
  const notary = await startNotary(setting.ledger({ finality: 0, ...more }), store);
  t.after(notary.close);
  notary.size = 5;
  return notary;
}

async function mineAt(chain: Chain, baseFeeGwei: string): Promise<void> {
  await chain.control("anvil_setNextBlockBaseFeePerGas", toQuantity(parseGwei(baseFeeGwei)));
  await chain.mine();
}

/** The highest prices that the account's pending transactions offer. */
async function readOffers({ chain, account }: EvmSetting): Promise<bigint[]> {
  const pool = (await chain.control("txpool_content")) as Record<
    string,
    Record<string, Record<string, { maxFeePerGas: string }>>
  >;
  const transactions = Object.values(pool).flatMap((part) => Object.values(part[account.address.toLowerCase()] ?? {}));
  return transactions.map(({ maxFeePerGas }) => BigInt(maxFeePerGas));
}

test("in a spike nothing is paid, also after a restart, and the anchor follows when fees fall", async (t) => {
  const setting = await begin(t);
  const { chain, account, contract } = setting;
  const readBalance = () => chain.control("eth_getBalance", account.address, "latest");
  const balance = await readBalance();
  await mineAt(chain, "2000");
  const store = createMemoryAnchorStore();
  const first = await start(t, setting, store);
  assert.match(await first.hasProblem("POLICY_LEDGER"), /Gas costs 2000 gwei, above the ceiling of 50 gwei/);
  assert.equal(first.status().problem?.reason, "fee-ceiling");
  assert.equal((await setting.ledger().health()).reason, "fee-ceiling");
  await first.close();
  const second = await start(t, setting, store);
  await second.hasProblem("POLICY_LEDGER");

  const options = { url: chain.url, chainId: chain.chainId, account };
  await assert.rejects(deployContract(options), atCeiling);
  await assert.rejects(deployRegister(options, contract), atCeiling);
  assert.equal(await readBalance(), balance);

  await mineAt(chain, "40"); // twice this is above the ceiling, but the ceiling itself is enough
  await second.reaches(5, "final");
  await eventually(
    () => second.status().problem,
    (problem) => problem === undefined,
  );
  assert.equal(await setting.countAnchors(), 1);
});

test("a stuck anchor's fee rises to the ceiling and no further, and the same anchor is included later", async (t) => {
  const setting = await begin(t);
  const { chain } = setting;
  await chain.control("evm_setAutomine", false);
  const account = withMaxGasPrice(setting.account, "8");
  const store = createMemoryAnchorStore();
  const first = await start(t, setting, store, { account, patience: 0 }); // each poll finds it stuck
  await first.hasProblem("POLICY_LEDGER");
  assert.match(first.status().problem?.message ?? "", /No block takes the transaction.*ceiling of 8 gwei/);
  const [lastOffer = 0n] = await readOffers(setting);
  assert.ok(first.changes.length > 2, "it was replaced");
  assert.ok(lastOffer > parseGwei("7") && lastOffer <= parseGwei("8"), `it offers ${lastOffer}`);
  await first.close();

  const second = await start(t, setting, store, { account, patience: 0 });
  await second.hasProblem("POLICY_LEDGER");
  assert.deepEqual(await readOffers(setting), [lastOffer]);
  await chain.mine();
  await second.reaches(5, "final");
  assert.equal(await setting.countAnchors(), 1);
});

test("a dropped anchor that was signed under a higher ceiling is not sent again as it was", async (t) => {
  const setting = await begin(t);
  const { chain } = setting;
  await mineAt(chain, "10");
  await chain.control("evm_setAutomine", false);
  const store = createMemoryAnchorStore();
  const first = await start(t, setting, store);
  await eventually(
    () => readOffers(setting),
    (offers) => offers.length === 1,
  );
  await first.close();
  await chain.control("anvil_dropAllTransactions");
  await start(t, setting, store, { account: withMaxGasPrice(setting.account, "12") });
  assert.deepEqual(
    await eventually(
      () => readOffers(setting),
      (offers) => offers.length === 1,
    ),
    [parseGwei("12")],
  );
});

test("a command whose transaction a spike overtakes says so, and waits for that one transaction", async (t) => {
  const setting = await begin(t);
  const { chain, contract } = setting;
  await chain.control("evm_setAutomine", false);
  const reasons: string[] = [];
  const account = withMaxGasPrice(setting.account, undefined, ({ message }) => reasons.push(message));
  const at = await connect({ url: chain.url, chainId: chain.chainId, contract });
  const decision = proposeAction(at, account, { kind: "add-member", member: accountOf("court").address });
  await eventually(
    () => readOffers(setting),
    (pending) => pending.length === 1,
  );
  for (let block = 0; block < 5; block++) await mineAt(chain, "2000");
  await eventually(
    () => reasons.length,
    (count) => count > 0,
  );
  await chain.control("anvil_setNextBlockBaseFeePerGas", "0x1");
  await chain.control("evm_setAutomine", true);
  await chain.mine();
  assert.equal((await decision).executed, true);
  assert.equal(await chain.control("eth_getTransactionCount", account.address, "pending"), "0x2");
});

test("the estimate of an anchor's cost is near what one costs", async (t) => {
  const setting = await begin(t);
  const readBalance = async () =>
    Number(await setting.chain.control("eth_getBalance", setting.account.address, "latest"));
  const before = await readBalance();
  const { anchorCost = 0 } = await setting.ledger().health();
  await (await start(t, setting, createMemoryAnchorStore())).reaches(5, "final");
  const ratio = (before - (await readBalance())) / 1e18 / anchorCost;
  assert.ok(ratio > 0.7 && ratio < 1.4, `it cost ${ratio} times the estimate`);
});
