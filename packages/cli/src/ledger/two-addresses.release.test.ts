/** A land register through two addresses of one chain, each of which fails in turn. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient, createNotaryClient, createRegisterClient } from "@attestry/core/client";
import { eventually, startChain } from "../../../ledger/test-kit/chain.ts";
import { type NodeProxy, startNodeProxy } from "../../../ledger/test-kit/node-proxy.ts";
import { awaitLedger } from "../../../registers/test-kit/register-sale.ts";
import { proposeOfficials, workOnTitle } from "../../../registers/test-kit/title-work.ts";
import { run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

/** The node takes one more transaction, and stops before it answers. */
function stopAfterTransaction(node: NodeProxy): void {
  node.faultOf = (method) => {
    if (method !== "eth_sendRawTransaction") return undefined;
    node.faultOf = () => "refuse";
    return "lose-answer";
  };
}

test("commands, anchors, sales, freezes and extracts go on through the other node", { timeout: 300_000 }, async (t) => {
  const home = temporaryHome(t);
  const chain = await startChain(["--block-time", "0.2"]);
  t.after(() => chain.close());
  const nodes = await Promise.all([startNodeProxy(t, chain.url), startNodeProxy(t, chain.url)]);
  const nodeOptions = nodes.flatMap(({ url }) => ["--ledger", url]);
  const key = join(home, "account.key");
  const [{ account }] = (await runJson(["ledger", "account", "--key", key], { home })).values;
  await chain.control("anvil_setBalance", account, "0x56bc75e2d63100000");
  stopAfterTransaction(nodes[0]);
  const [{ contract }] = (await runJson(["ledger", "deploy", ...nodeOptions, "--key", key], { home })).values;
  assert.equal(await chain.control("eth_getTransactionCount", account, "pending"), "0x1");
  const ledger = [...nodeOptions, "--contract", contract];
  assert.equal((await run(["ledger", "status", ...ledger], { home })).code, 0);
  nodes[0].faultOf = undefined;

  const settings = ["--ledger-key", key, "--finality", "3", "--anchor-every", "2", "--ledger-registers", "land"];
  const notary = await startNotary(t, home, [...ledger, ...settings]);
  const access = { url: notary.url, token: readFileSync(join(notary.data, "admin.token"), "utf8").trim() };
  const client = createRegisterClient(access);
  const readCheck = async () =>
    (await createAccessClient(access).checks()).items.find(({ check }) => check === "register-ledgers");
  await awaitLedger(notary.url);
  await proposeOfficials(client);
  await eventually(
    () => client.proposals("land"),
    (proposals) => proposals.length === 0,
  );
  assert.equal((await readCheck())?.code, "register-ledger-working");

  for (const [index, node] of nodes.entries()) {
    await workOnTitle(client, `${4711 + index}`, () => {
      // The other node returns only now, so this one is in use.
      for (const other of nodes) other.faultOf = undefined;
      if (index === 0) stopAfterTransaction(node);
      else node.faultOf = () => "refuse";
    });
    const check = await readCheck();
    assert.equal(check?.code, "register-ledger-degraded");
    assert.ok(check.message.includes(node.url), check.message);
  }
  const { status } = createNotaryClient(access);
  const { treeSize } = await status();
  await eventually(status, ({ anchoring }) => (anchoring?.places[0]?.finalSize ?? 0) >= treeSize);

  // The last address now leads to another chain with the same id, and more blocks.
  const otherChain = await startChain(["--timestamp", "1000"]);
  t.after(() => otherChain.close());
  await otherChain.mine(Number(await chain.control("eth_blockNumber")) + 100);
  nodes[0].faultOf = () => "refuse";
  Object.assign(nodes[1], { target: otherChain.url, faultOf: undefined });
  await assert.rejects(client.extract("land", "4711"), { code: "UNAVAILABLE_LEDGER" });
  const alarm = await run(["status", "--check", "--server", notary.url, "--data", notary.data], { home });
  assert.equal(alarm.code, 1);
  assert.match(
    alarm.stdout,
    /register-ledgers: The ledger of the register "land" does not answer.*serves another chain/,
  );

  nodes[0].faultOf = undefined;
  await client.extract("land", "4711");
});

test("a notary without registers is warned of a dead second node", { timeout: 120_000 }, async (t) => {
  const home = temporaryHome(t);
  const chain = await startChain();
  t.after(() => chain.close());
  const deadNode = await startNodeProxy(t, chain.url);
  deadNode.faultOf = () => "refuse";
  const key = join(home, "account.key");
  const [{ account }] = (await runJson(["ledger", "account", "--key", key], { home })).values;
  await chain.control("anvil_setBalance", account, "0x56bc75e2d63100000");
  const [{ contract }] = (await runJson(["ledger", "deploy", "--ledger", chain.url, "--key", key], { home })).values;
  const ledger = ["--ledger", chain.url, "--ledger", deadNode.url, "--contract", contract];
  const notary = await startNotary(t, home, [...ledger, "--ledger-key", key, "--finality", "0"]);
  const token = readFileSync(join(notary.data, "admin.token"), "utf8").trim();
  const { checks } = createAccessClient({ url: notary.url, token });
  const check = await eventually(
    async () => (await checks()).items.find(({ check }) => check === "ledger-nodes"),
    Boolean,
  );
  assert.ok(check?.result === "warn" && check.message.includes(deadNode.url), String(check?.message));
});
