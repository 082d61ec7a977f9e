import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { parseConfiguration, parseFabricBlock } from "@attestry/core/fabric";
import { decodeMessage, ordererValues, smartBft } from "@attestry/ledger/fabric-messages";
import { networkPathsOf, writeFileAtomic } from "../network-folder.ts";
import { createNetwork, startNetwork } from "../network-operations.ts";
import { formatPlan, type NetworkPlan } from "../network-plan.ts";
import { createPlan } from "../read-plan.ts";
import { writeDeploymentFiles } from "../write-deployment-files.ts";
import { readConfigTree } from "./channel-config.ts";

const folder = mkdtempSync(join(tmpdir(), "attestry-fabric-"));
after(() => rmSync(folder, { recursive: true, force: true }));
const path = join(folder, "network");
const names = ["county", "court", "clerk", "recorder"];
const plan = createPlan({ kind: "fabric", members: names });
await createNetwork(path, plan);

/** The plan after somebody has added the nodes' addresses. */
function withHosts({ members, ...rest }: NetworkPlan): NetworkPlan {
  const nodes = (at: number) => ({
    nodes: members[at]?.nodes.map((node) => ({ ...node, host: `10.1.${at + 1}.4` })) ?? [],
  });
  return { ...rest, members: members.map((member, at) => ({ ...member, ...nodes(at) })) };
}

const textOf = (...names: readonly string[]): string => readFileSync(join(folder, ...names), "utf8");
const namesIn = (...names: readonly string[]): string[] =>
  readdirSync(join(folder, ...names), { recursive: true, encoding: "utf8" }).filter((name) =>
    statSync(join(folder, ...names, name)).isFile(),
  );

test("the channel's first block uses BFT and names every member as an orderer and as an endorser", () => {
  const block = parseFabricBlock(Uint8Array.fromBase64(textOf("network", "first-block.base64")), "MALFORMED_REQUEST");
  const { channel, consensus, consenters, ordering, endorsing } = parseConfiguration(block);
  const all = ["CountyMSP", "CourtMSP", "ClerkMSP", "RecorderMSP"];
  assert.deepEqual([channel, consensus], ["records", "BFT"]);
  assert.deepEqual(
    [...consenters.values()].map(({ organisation }) => organisation),
    all,
  );
  assert.deepEqual([new Set(ordering.keys()), new Set(endorsing.keys())], [new Set(all), new Set(all)]);
  const [first] = consenters.values();
  const authority = new X509Certificate(endorsing.get("CountyMSP")?.authorities[0] ?? new Uint8Array());
  const orderer = new X509Certificate(first?.certificate ?? new Uint8Array());
  assert.ok(orderer.verify(authority.publicKey) && orderer.checkIssued(authority));
  assert.ok(orderer.checkPrivateKey(createPrivateKey(textOf("network/keys/county/county-1-orderer.key"))));
});

test("the first block allows no request that is larger than a block, since orderers refuse to join such a channel", () => {
  const values = readConfigTree(Uint8Array.fromBase64(textOf("network", "first-block.base64"))).groups["Orderer"]
    ?.values;
  const consensus = decodeMessage(ordererValues.ConsensusType, values?.["ConsensusType"]?.content);
  const options = decodeMessage(smartBft.Options, consensus.getMetadata_asU8());
  const blockLimit = decodeMessage(ordererValues.BatchSize, values?.["BatchSize"]?.content).getAbsoluteMaxBytes();
  assert.ok(options.getRequestPoolSize() > 0 && blockLimit > 0);
  assert.ok(options.getRequestMaxBytes() <= blockLimit);
});

test("a trial is one project whose ports are open on this machine alone", async () => {
  await writeDeploymentFiles(path, "compose", join(folder, "trial"));
  const open = [...textOf("trial/compose.yaml").matchAll(/^ +- (\S*):\d+:\d+$/gm)].map(([, address]) => address);
  assert.equal(open.length, 20);
  assert.ok(open.every((address) => address === "127.0.0.1"));
  assert.match(textOf("trial/court/notary/records.json"), /"peer": "grpcs:\/\/localhost:7061"/);
});

test("a member's folder has no other member's keys, and new addresses leave the first block unchanged", async () => {
  const firstBlock = textOf("network/first-block.base64");
  await writeFileAtomic(networkPathsOf(path).planFile, formatPlan(withHosts(plan)));
  const keysOf = (member: string): string[] =>
    namesIn("network/keys", member).map((name) => textOf("network/keys", member, name));
  for (const target of ["compose", "kubernetes", "systemd"]) {
    await writeDeploymentFiles(path, target, join(folder, target));
    const written = namesIn(target, "court").map((name) => textOf(target, "court", name));
    for (const key of ["county", "clerk", "recorder"].flatMap(keysOf))
      assert.ok(written.every((text) => !text.includes(key)));
  }
  assert.equal(textOf("systemd/court/court-1/first-block.base64"), firstBlock);
  assert.equal(statSync(join(folder, "systemd/court/court-1/etc/fabric/peer/tls/server.key")).mode & 0o077, 0);
  await assert.rejects(startNetwork(path), { code: "USAGE", message: /attestry network files/ });
  await writeFileAtomic(
    networkPathsOf(path).planFile,
    formatPlan({ ...withHosts(plan), settings: { channel: "deeds" } }),
  );
  await assert.rejects(startNetwork(path), { code: "USAGE_FILE", message: /Write channel: records/ });
  await writeFileAtomic(networkPathsOf(path).planFile, formatPlan(withHosts(plan)));
});

const validators = join(import.meta.dirname, "../../../../.nodes/validators/bin");
const skip = !existsSync(validators) && "no validators of compose and Kubernetes files: .ci/tools installs them";

test("third-party validators accept the Compose and Kubernetes files", { skip }, () => {
  const inFolder = { cwd: folder, encoding: "utf8" } as const;
  const projects = namesIn("compose")
    .filter((name) => name.endsWith("compose.yaml"))
    .map((name) => join("compose", name));
  assert.equal(projects.length, 4);
  const compose = ["--builtin-schema", "vendor.compose-spec", "trial/compose.yaml", ...projects];
  execFileSync(join(validators, "check-jsonschema"), compose, inFolder);
  const manifests = names.map((name) => `kubernetes/${name}/ledger.yaml`);
  execFileSync(join(validators, "kubernetes-validate"), ["--strict", ...manifests], { ...inFolder, stdio: "pipe" });
});
