import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { loadEvmNetwork } from "./evm/evm-network.ts";
import { acceptMember, joinNetwork, writeInvitation } from "./membership.ts";
import { writeJson } from "./network-folder.ts";
import { createNetwork, loadNetworkFolder } from "./network-operations.ts";
import { buildMember, formatPlan } from "./network-plan.ts";
import { createPlan } from "./read-plan.ts";

test("an invitation given as a request, or the reverse, is reported as the wrong file", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "attestry-members-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const [path, invitation, request] = ["n", "invitation.json", "request.json"].map((name) => join(folder, name));
  const plan = createPlan({ kind: "ethereum", members: ["county"] });
  await createNetwork(path ?? "", plan);
  await writeJson(invitation ?? "", { version: 1, plan: formatPlan(plan) });
  await writeJson(request ?? "", { version: 1, member: { name: "health", nodes: [] } });
  await assert.rejects(acceptMember(path ?? "", invitation ?? ""), /invitation\.json is not a request to join/);
  const joining = { path: join(folder, "ours"), member: "health", nodes: 1, request: join(folder, "new.json") };
  await assert.rejects(joinNetwork({ invitation: request ?? "", ...joining }), /request\.json is not an invitation/);
});

test("inviting before the plan has the nodes' addresses gives an error that says what to add", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "attestry-members-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  await createNetwork(folder, createPlan({ kind: "quorum", members: ["county", "court"] }));
  await assert.rejects(writeInvitation(folder, join(folder, "i.json")), /network\.yaml where this machine reaches/);
});

test("an invitation cannot choose the addresses that the newcomer's machine contacts", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "attestry-members-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const there = join(folder, "there");
  const plan = createPlan({ kind: "quorum", members: ["county"] });
  await createNetwork(there, plan);
  const { cards, genesis } = await loadEvmNetwork(await loadNetworkFolder(there));
  const rpc = "http://county.invalid";
  const members = plan.members.map((one) => ({ ...one, nodes: one.nodes.map((node) => ({ ...node, rpc })) }));
  const invitation = join(folder, "invitation.json");
  const contract = `0x${"ab".repeat(20)}`;
  await writeJson(invitation, {
    version: 1,
    plan: formatPlan({ ...plan, members }),
    cards,
    genesis,
    contract,
    peers: [],
  });
  const path = join(folder, "ours");
  await joinNetwork({
    invitation,
    path,
    member: "health",
    nodes: 1,
    hosts: ["192.0.2.7"],
    request: join(folder, "r.json"),
  });
  assert.doesNotMatch(readFileSync(join(path, "network.yaml"), "utf8"), /rpc/);
});

test("a newcomer's nodes take its regions in turn", () => {
  const regionsOf = (region: string) =>
    buildMember({ member: "health", nodes: 3, region }).nodes.map((node) => node.region);
  assert.deepEqual(regionsOf("usgovtexas, usgovarizona"), ["usgovtexas", "usgovarizona", "usgovtexas"]);
  assert.throws(() => regionsOf("usgovtexas,"), /cannot name a region/);
});
