/** Plans of every size give the same files each time, within seconds. The largest plans pass third-party validators. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { parseAllDocuments } from "yaml";
import { noSchemas, openSchemas, type Resource } from "../../test-kit/arm.ts";
import type { EvmNetwork } from "../evm/evm-network.ts";
import { type NetworkPlan, withNodes } from "../network-plan.ts";
import { describeBesu } from "../quorum/besu-deployment.ts";
import { createQbftGenesis } from "../quorum/qbft-genesis.ts";
import { createPlan } from "../read-plan.ts";
import { generateAzureFiles } from "./azure/azure-files.ts";
import { generateComposeFiles } from "./compose.ts";
import { generateKubernetesFiles } from "./kubernetes.ts";
import { generateSystemdFiles } from "./systemd.ts";

const validators = join(import.meta.dirname, "../../../../.nodes/validators/bin");

/** Lehmer's generator: the same plans in every run. */
function random(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state * 48271) % 2147483647;
    return state % below;
  };
}

/** Of the public cloud, since Azure Government has only five. */
const regionNames =
  "eastus westus centralus northeurope uksouth eastus2 westus3 canadacentral westeurope japaneast".split(" ");

function planOf(members: number, nodes: number, regions: number): NetworkPlan {
  const names = Array.from({ length: members }, (_, at) => `member-${at}`);
  return createPlan({
    kind: "quorum",
    members: names,
    nodes,
    regions: regionNames.slice(0, regions),
    settings: { chainId: 4711 },
  });
}

function withHosts(plan: NetworkPlan): NetworkPlan {
  let at = 0;
  const host = (): string => `node-${++at}.example.gov`;
  return {
    ...plan,
    members: plan.members.map((one) => ({ ...one, nodes: one.nodes.map((node) => ({ ...node, host: host() })) })),
  };
}

/** No keys are generated: they take time, and no deployment file contains them. */
function networkOf(plan: NetworkPlan): Omit<EvmNetwork, "path"> {
  let at = 0;
  const hex = (length: number): string => (++at).toString(16).padStart(length, "0");
  const cards = plan.members.map(({ name, nodes }) => ({
    name,
    account: `0x${hex(40)}`,
    nodes: nodes.map((node) => ({ name: node.name, validator: `0x${hex(40)}`, id: hex(128) })),
  }));
  return { plan, cards, genesis: createQbftGenesis(plan, cards) };
}

function allFiles(plan: NetworkPlan): Record<string, string> {
  const [bare, real] = [describeBesu(networkOf(plan)), describeBesu(networkOf(withHosts(plan)))];
  const made = {
    trial: generateComposeFiles(describeBesu(networkOf(withNodes(plan, (node) => ({ ...node, region: "local" }))))),
    compose: generateComposeFiles(real),
    kubernetes: generateKubernetesFiles(real),
    systemd: generateSystemdFiles(real),
    azure: generateAzureFiles(bare, plan, { withNotary: true }),
  };
  return Object.fromEntries(
    Object.entries(made).flatMap(([target, { files }]) =>
      Object.entries(files).map(([name, text]) => [`${target}/${name}`, String(text)]),
    ),
  );
}

/** The maximum length of a virtual machine's start-up script, in bytes before encoding. */
const longestStart = 65_535;

test("plans of 2 to 50 nodes in 1 to 10 regions give stable files within Azure's limits", { timeout: 120_000 }, () => {
  const below = random(20261222);
  const plans = Array.from({ length: 12 }, () => {
    const members = 2 + below(9);
    return planOf(members, 1 + below(Math.floor(50 / members)), 1 + below(10));
  });
  for (const plan of [...plans, planOf(50, 1, 10)]) {
    const files = allFiles(plan);
    assert.deepEqual(allFiles(plan), files);
    for (const [name, text] of Object.entries(files)) {
      if (!name.endsWith("mainTemplate.json")) continue;
      const { variables, resources } = JSON.parse(text) as { variables: Record<string, string>; resources: unknown[] };
      assert.ok(text.length < 4 * 2 ** 20 && resources.length <= 800, `${name} is more than Azure takes`);
      for (const [machine, start] of Object.entries(variables))
        assert.ok(Buffer.byteLength(start) < longestStart, `${machine} has ${Buffer.byteLength(start)} bytes`);
    }
  }
});

test("the largest plans pass the validators", { timeout: 300_000 }, async (t) => {
  const files = allFiles(planOf(5, 10, 10));
  await t.test("Azure's published schemas", { skip: noSchemas }, () => {
    const { checkForm, checkResource } = openSchemas();
    const { resources } = JSON.parse(files["azure/member-4/mainTemplate.json"] ?? "") as { resources: Resource[] };
    for (const resource of resources) assert.deepEqual(checkResource(resource), [], resource.type);
    assert.deepEqual(checkForm(JSON.parse(files["azure/member-4/createUiDefinition.json"] ?? "")), []);
  });
  const folder = mkdtempSync(join(tmpdir(), "attestry-plans-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    if (/\.ya?ml$/.test(name)) for (const one of parseAllDocuments(text)) assert.deepEqual(one.errors, [], name);
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const missing = !existsSync(validators) && "no validators of compose and Kubernetes files: .ci/tools installs them";
  await t.test("Compose and Kubernetes", { skip: missing }, () => {
    const inFolder = { cwd: folder, encoding: "utf8" } as const;
    const check = ["--builtin-schema", "vendor.compose-spec", "trial/compose.yaml"];
    execFileSync(join(validators, "check-jsonschema"), check, inFolder);
    execFileSync(
      join(validators, "kubernetes-validate"),
      ["--strict", "kubernetes/member-0/eastus/ledger.yaml"],
      inFolder,
    );
  });
});
