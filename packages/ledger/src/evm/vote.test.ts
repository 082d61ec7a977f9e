import assert from "node:assert/strict";
import { after, test } from "node:test";
import { rulesFor } from "../../../core/test-kit/register-stage.ts";
import { eventually, fundedAccount, startChain } from "../../test-kit/chain.ts";
import { startNodeProxy } from "../../test-kit/node-proxy.ts";
import { connect } from "./connect-contract.ts";
import { approveProposal, encodeProposal, proposeAction, readConsortium } from "./consortium.ts";
import { deployContract } from "./deploy-contract.ts";
import { deployRegister, openRegisterLedger } from "./register/evm-register.ts";
import { sendWithoutWaiting, transact } from "./transact.ts";
import { voteTogether } from "./vote.ts";

const chain = await startChain(["--order", "fifo"]);
after(() => chain.close());
const { url, chainId } = chain;
const named = (name: string) => fundedAccount(chain, name);
const [a, b, c, d, e] = await Promise.all([named("a"), named("b"), named("c"), named("d"), named("e")]);
await chain.control("evm_setAutomine", false);

const awaitPending = (count: number) =>
  eventually(
    async () => Number(((await chain.control("txpool_status")) as { pending: string }).pending),
    (pending) => pending === count,
  );

/** Deploys on a chain that produces blocks only on request. */
async function deploy() {
  const members = [a, b, c, d].map(({ address }) => address);
  const waiting = { urls: [], start: () => chain.mine() };
  const { contract } = await deployContract({ url, chainId, account: a, members, waiting });
  return connect({ url, chainId, contract });
}

const action = { kind: "add-member", member: e.address } as const;

test("a majority whose accounts are available decides in one block", { timeout: 120_000 }, async () => {
  const at = await deploy();
  const voting = voteTogether(at, { action, accounts: [a, b, c, d] });
  await awaitPending(3);
  await chain.mine();
  assert.equal((await voting).executed, true);
  assert.ok((await readConsortium(at)).members.includes(e.address));
});

test("when another proposal is mined first, it gets none of our votes, and they are sent again", {
  timeout: 120_000,
}, async () => {
  const at = await deploy();
  const other = { kind: "remove-member", member: a.address } as const;
  await sendWithoutWaiting({ ...at, account: d, to: at.contract, getCallData: async () => encodeProposal(other) });
  const voting = voteTogether(at, { action, accounts: [a, b, c] });
  await awaitPending(4);
  await chain.control("evm_setAutomine", true);
  await chain.mine();
  assert.equal((await voting).executed, true);
  const { members, proposals } = await readConsortium(at);
  assert.deepEqual([members.length, proposals.map((one) => [one.action, one.approvals])], [5, [[other, 1]]]);
});

for (const [role, sharedAccount] of Object.entries({ proposal: a, approval: b })) {
  test(`a vote is sent again if the member's notary has just used the nonce of its ${role}`, {
    timeout: 120_000,
  }, async (t) => {
    await chain.control("evm_setAutomine", false);
    const at = await deploy();
    await chain.control("evm_setAutomine", true);
    const { address } = sharedAccount;
    const usedNonce = await chain.control("eth_getTransactionCount", address, "latest");
    await transact({ ...at, account: sharedAccount, to: address, getCallData: async () => "0x" });
    // The vote reads the account's two nonces as they were before the notary's transaction.
    let earlyAnswers = 2;
    const node = await startNodeProxy(t, url);
    node.faultOf = (method, [account]) =>
      method === "eth_getTransactionCount" && account === address && earlyAnswers-- > 0
        ? { result: usedNonce }
        : undefined;

    const decision = await voteTogether(await connect({ url: node.url, chainId, contract: at.contract }), {
      action,
      accounts: [a, b, c],
    });

    assert.equal(decision.executed, true);
    assert.deepEqual((await readConsortium(at)).proposals, []);
  });
}

/** Three members vote before any of their votes is in a block. The second decides, and the third comes too late. */
async function voteAtOnce(vote: (account: typeof a) => Promise<unknown>): Promise<void> {
  await chain.control("evm_setAutomine", false);
  const voting = Promise.all([b, c, d].map(vote));
  await awaitPending(3);
  await chain.mine();
  await chain.control("evm_setAutomine", true);
  await voting;
}

test("members who approve a proposal at the same time decide it", { timeout: 120_000 }, async () => {
  const at = await deploy();
  const { id } = await proposeAction(at, a, action);
  await voteAtOnce((account) => approveProposal(at, account, id));
  assert.ok((await readConsortium(at)).members.includes(e.address));
});

test("a proposal that is decided while the consortium is read shows as carried out", async () => {
  const at = await deploy();
  const { id } = await proposeAction(at, a, action);
  await approveProposal(at, b, id);
  let deciding: Promise<unknown> | undefined;
  const ask: typeof at.rpc.ask = async (method, parameters) => {
    if (method === "eth_getLogs") deciding ??= approveProposal(at, c, id);
    await deciding;
    return at.rpc.ask(method, parameters);
  };

  const { members, proposals } = await readConsortium({ ...at, rpc: { ...at.rpc, ask } });

  assert.deepEqual([members.includes(e.address), proposals], [true, []]);
});

test("members who approve a register's rules at the same time put them in force", { timeout: 120_000 }, async () => {
  const optionsOf = (account: typeof a) => ({ url, chainId, account, finality: 0 });
  const contract = await deployRegister(optionsOf(a), (await deploy()).contract);
  const rules = rulesFor("land", { chainId, contract: contract.slice(2) });
  const open = (account: typeof a) => openRegisterLedger(optionsOf(account), contract, "ab".repeat(32));
  const approveRules = async (account: typeof a) =>
    (await open(account)).follow(rules).catch(({ data }) => assert.equal(data.reason, "rules-unapproved"));
  await approveRules(a);
  await voteAtOnce(approveRules);
  assert.equal((await (await open(a)).readHealth(rules)).hasRules, true);
});

test("rules that another member's vote has just put in force do not pass for other rules", async (t) => {
  await chain.control("evm_setAutomine", true);
  const { contract: consortium } = await deployContract({ url, chainId, account: a, members: [a.address] });
  const options = { url, chainId, account: a, finality: 0 };
  const contract = await deployRegister(options, consortium);
  const rules = rulesFor("land", { chainId, contract: contract.slice(2) });
  const node = await startNodeProxy(t, url);
  const ledger = await openRegisterLedger({ ...options, url: node.url }, contract, "ab".repeat(32));
  await ledger.follow(rules);
  // The first answer is from before the deciding vote, when the contract had no rules.
  let earlyAnswers = 1;
  node.faultOf = (method) =>
    method === "eth_call" && earlyAnswers-- > 0 ? { result: `0x${"0".repeat(64)}` } : undefined;

  await assert.doesNotReject(ledger.follow(rules));
});
