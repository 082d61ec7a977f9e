/**
 * Three organizations with a node each admit a fourth, replace a lost node, and remove a member: each votes from its
 * own folder.
 */

import assert from "node:assert/strict";
import { createECDH } from "node:crypto";
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { publicKey } from "@attestry/core";
import { anyObject } from "@attestry/core/internal/schema";
import { fundOnAnvil } from "@attestry/ledger";
import { createRpcClient } from "@attestry/ledger/rpc";
import { type Program, type QbftChain, startQbft } from "../../test-kit/qbft.ts";
import { loadEvmNetwork, readCard } from "../evm/evm-network.ts";
import { acceptMember, joinNetwork, removeMember, replaceNode, writeInvitation } from "../membership.ts";
import { networkPathsOf, readJson, writeFileAtomic } from "../network-folder.ts";
import { createNetwork, loadNetworkFolder, openMember, startNetwork } from "../network-operations.ts";
import { formatPlan, type NetworkPlan } from "../network-plan.ts";
import { readStatus } from "../network-status.ts";
import { createPlan } from "../read-plan.ts";
import { readOperatorKeys } from "./operator-auth.ts";
import { createQbftVoter } from "./qbft-voter.ts";

function withAddress(plan: NetworkPlan, member: string, rpc: string): NetworkPlan {
  const add = (one: NetworkPlan["members"][number]) => ({ ...one, nodes: one.nodes.map((node) => ({ ...node, rpc })) });
  return { ...plan, members: plan.members.map((one) => (one.name === member ? add(one) : one)) };
}

/** A folder for each member, with its own keys alone, and the address of its own node. */
async function startConsortium(t: TestContext, program: Program, members = ["county", "court", "police"]) {
  const folder = mkdtempSync(join(tmpdir(), "attestry-quorum-"));
  let chain: QbftChain | undefined;
  t.after(async () => {
    await chain?.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const whole = join(folder, "whole");
  const plan = createPlan({ kind: "quorum", members, settings: { chainId: 31337 } });
  await createNetwork(whole, plan);
  const made = await loadEvmNetwork(await loadNetworkFolder(whole));
  const { cards } = made;
  const validators = cards.map(({ nodes }) => nodes[0]?.validator.toLowerCase() ?? "");
  // Each member has installed the files of its own folder.
  const operators = async (): Promise<string[]> =>
    (
      await Array.fromAsync(globSync("*/genesis.json", { cwd: folder }), async (file) =>
        loadEvmNetwork(await loadNetworkFolder(join(folder, dirname(file)))),
      )
    ).flatMap((one) => [...readOperatorKeys(one).values()]);
  chain = await startQbft(program, made, operators);
  for (const [at, { name, account }] of cards.entries()) {
    await fundOnAnvil({ url: [...chain.urls.values()][0] ?? "" }, account);
    cpSync(whole, join(folder, name), { recursive: true });
    for (const other of members.filter((one) => one !== name)) {
      rmSync(networkPathsOf(join(folder, name)).keysFolder(other), { recursive: true });
    }
    const rpc = chain.urls.get(validators[at] ?? "") ?? "";
    await writeFileAtomic(networkPathsOf(join(folder, name)).planFile, formatPlan(withAddress(plan, name, rpc)));
  }
  await startNetwork(join(folder, "county"));
  return { folder, chain, at: (name: string) => join(folder, name) };
}

for (const program of ["besu", "goquorum"] as const) {
  test(`${program}: a member joins, a node is replaced, a member leaves`, { timeout: 120_000 }, async (t) => {
    const { folder, chain, at } = await startConsortium(t, program);
    const [invitation, request] = [join(folder, "invitation.json"), join(folder, "request.json")];
    const votes = (given: number, needed: number) => (on: string) => ({ on, given, needed });

    await replaceNode(at("police"), "police-1", request);
    chain.connected.add((await readCard(at("police"), "police")).nodes[0]?.id ?? "");
    const replaced = await acceptMember(at("county"), request);
    assert.deepEqual(replaced.votes, ["police's former node", "police-1"].map(votes(1, 2)));
    assert.equal((await acceptMember(at("court"), request)).decided, true);
    assert.equal((await acceptMember(at("county"), request)).decided, true, "whoever asks later is told");

    await writeInvitation(at("county"), invitation);
    assert.ok(!readFileSync(invitation, "utf8").includes("rpc:"), "where a node answers its own member");
    const newcomer = { path: at("health"), member: "health", nodes: 1, hosts: ["ledger.health.gov"] };
    await joinNetwork({ invitation, request, ...newcomer });
    const asked = readFileSync(request, "utf8");
    await writeFileAtomic(request, asked.replace('"host":', `"rpc": "${[...chain.urls.values()][0]}", "host":`));
    const early = await acceptMember(at("county"), request);
    const { members: planned } = (await loadNetworkFolder(at("county"))).plan;
    assert.equal(planned.at(-1)?.nodes[0]?.rpc, undefined, "a newcomer does not say what others' machines ask");
    await writeFileAtomic(request, asked);
    assert.deepEqual([early.decided, /health-1 is not connected/.test(early.next ?? "")], [false, true]);
    assert.match(readFileSync(networkPathsOf(at("county")).planFile, "utf8"), /ledger\.health\.gov/);

    const card = await readCard(at("health"), "health");
    chain.connected.add(card.nodes[0]?.id ?? "");
    await fundOnAnvil({ url: [...chain.urls.values()][0] ?? "" }, card.account);
    chain.replaced.set("admin_peers", "<html>");
    await assert.rejects(acceptMember(at("county"), request), { code: "UNAVAILABLE_LEDGER", message: /not QBFT's/ });
    chain.replaced.clear();
    const open = ["health-1", "health in the anchors' contract", "health's right to anchor"];
    assert.deepEqual((await acceptMember(at("county"), request)).votes, open.map(votes(1, 2)));
    const second = await acceptMember(at("court"), request);
    assert.deepEqual(second.votes, [votes(2, 3)(open[2] ?? "")], "the contract has four members now");
    assert.equal((await acceptMember(at("police"), request)).decided, true);
    assert.ok(chain.called.includes(program === "besu" ? "qbft_proposeValidatorVote" : "istanbul_propose"));

    assert.equal((await removeMember(at("county"), "health")).decided, false);
    const last = await removeMember(at("court"), "health");
    assert.equal(last.decided, false, "two of four are not more than half");
    assert.deepEqual(last.votes, [votes(2, 3)("health-1"), votes(2, 3)("health out of the anchors' contract")]);
    const status = await readStatus(at("county"));
    assert.deepEqual(
      status.map(({ name }) => name),
      ["county-1", "court-1", "police-1", "health-1"],
    );

    assert.equal(status[0]?.problem, null);
    chain.restart([...chain.urls.keys()][0] ?? "");
    const problem = async () => (await readStatus(at("county")))[0]?.problem;
    assert.match((await problem()) ?? "", /forgotten your undecided vote on health.*attestry network remove again/);
    await removeMember(at("county"), "health");
    assert.equal(await problem(), null);
  });
}

test("when there is only one founder, the newcomer casts the last vote", { timeout: 120_000 }, async (t) => {
  const { chain, at } = await startConsortium(t, "besu", ["county"]);
  const [invitation, request, url = ""] = [at("invitation.json"), at("request.json"), ...chain.urls.values()];
  await writeInvitation(at("county"), invitation);
  await joinNetwork({ invitation, request, path: at("court"), member: "court", nodes: 1 });
  const { account, nodes } = await readCard(at("court"), "court");
  await fundOnAnvil({ url }, account);
  chain.connected.add(nodes[0]?.id ?? "");
  const { votes } = await acceptMember(at("county"), request);
  assert.deepEqual(votes, [{ on: "court's right to anchor", given: 1, needed: 2 }]);
  chain.connected.clear(); // its node is not its own peer
  const { plan } = await loadNetworkFolder(at("court"));
  await writeFileAtomic(networkPathsOf(at("court")).planFile, formatPlan(withAddress(plan, "court", url)));
  assert.equal((await acceptMember(at("court"), request)).decided, true);
});

test("a long chain within Besu's default limits", { timeout: 180_000 }, async (t) => {
  const { chain, at } = await startConsortium(t, "besu", ["county", "court"]);
  const rpc = createRpcClient([...chain.urls.values()][0] ?? "");
  const problem = async () => (await readStatus(at("county")))[0]?.problem;

  await t.test("counting votes over many blocks stays within a node's connection limit", async () => {
    await rpc.call("anvil_mine", [120, 0]);
    assert.deepEqual((await removeMember(at("county"), "court")).votes?.[0], { on: "court-1", given: 1, needed: 2 });
  });

  await t.test("a proposal is found again on a chain that is longer than the range of a query", async () => {
    const access = await openMember(at("county"));
    assert.ok("registerLog" in access);
    const log = {
      origin: "county.example/log",
      publicKey: publicKey("ES256", createECDH("prime256v1").generateKeys()),
    };
    const { proposal } = await access.registerLog(log);
    chain.limits.logRange = 60;
    await rpc.call("anvil_mine", [70, 0]);
    assert.deepEqual(await access.registerLog(log), { registered: false, proposal });
  });

  await t.test("status is healthy only if its test anchor becomes final", async () => {
    const tested = async (patienceMs?: number) =>
      (await readStatus(at("court"), { sendsAnchors: true, patienceMs }))[1]?.problem;
    assert.equal(await tested(), null);
    chain.faults.dropsTransactions = true;
    assert.equal(await problem(), null, "nothing else shows this fault");
    assert.match((await tested(1)) ?? "", /^A test anchor through court-1 did not become final/);
    chain.faults.dropsTransactions = false;
  });

  await t.test("status is not healthy while blocks leave transactions out, or without a contract", async () => {
    assert.equal(await problem(), null);
    chain.leavesOut.add((await readCard(at("county"), "county")).account);
    assert.match((await problem()) ?? "", /a transaction of county has been in none/);
    await writeFileAtomic(join(at("county"), "contract.json"), JSON.stringify({ contract: `0x${"11".repeat(20)}` }));
    assert.match((await problem()) ?? "", /takes no anchors\. There is no AttestryAnchors contract/);
    rmSync(join(at("county"), "contract.json"));
    const genesis = join(at("county"), "genesis.json");
    await writeFileAtomic(genesis, JSON.stringify({ ...(await readJson(genesis, anyObject)), alloc: {} }));
    assert.match((await problem()) ?? "", /no contract for anchors/);
  });

  await t.test("a chain without the contract in its first block gets one at its start", async () => {
    chain.leavesOut.clear();
    await startNetwork(at("county"));
    assert.equal(await problem(), null);
  });

  await t.test("whoever lacks a node's key cannot vote at it", async () => {
    const [url = ""] = chain.urls.values();
    await assert.rejects(createQbftVoter(createRpcClient(url)), /Unauthorized.*the folder that has its key/);
  });
});
