import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { startNodeProxy } from "../../ledger/test-kit/node-proxy.ts";
import { acceptMember, removeMember } from "./membership.ts";
import { createNetwork, openMember, startNetwork } from "./network-operations.ts";
import { withNodes } from "./network-plan.ts";
import { readStatus } from "./network-status.ts";
import { createPlan } from "./read-plan.ts";
import { upgradeNext } from "./upgrade.ts";

/** A network of two nodes whose `rpc` addresses lead to one node, which refuses every request. */
async function createTwoNodes(t: TestContext, secondUrlOf: (firstUrl: string) => string): Promise<string> {
  const node = await startNodeProxy(t, "");
  node.faultOf = () => "refuse";
  const path = join(temporaryFolder(t), "network");
  const plan = createPlan({ kind: "quorum", members: ["county", "court"], domain: "ledger.invalid" });
  const rpcOf = (name: string): string => (name === "county-1" ? node.url : secondUrlOf(node.url));
  await createNetwork(
    path,
    withNodes(plan, (planned) => ({ ...planned, rpc: rpcOf(planned.name) })),
  );
  return path;
}

const refusal = { code: "USAGE_FILE", message: /county-1 and court-1 have the same rpc.*its own/ };

test("no command takes one node's answer for that of two nodes", async (t) => {
  const path = await createTwoNodes(t, (url) => url);

  await assert.rejects(readStatus(path), refusal);
  await assert.rejects(upgradeNext(path, "26.12.0"), refusal);
  await assert.rejects(startNetwork(path), refusal);
  await assert.rejects(acceptMember(path, join(path, "request.json")), refusal);
  await assert.rejects(removeMember(path, "court"), refusal);
});

test("another spelling of the same address is refused too, but another path is another node", async (t) => {
  await assert.rejects(readStatus(await createTwoNodes(t, (url) => `${url}/`)), refusal);
  await assert.rejects(readStatus(await createTwoNodes(t, (url) => url.replace("127.0.0.1", "LOCALHOST"))), refusal);

  assert.equal((await readStatus(await createTwoNodes(t, (url) => `${url}/court`))).length, 2);
});

test("a notary still starts with such a plan, since it needs only one node", async (t) => {
  const access = await openMember(await createTwoNodes(t, (url) => url));

  assert.ok("url" in access);
});
