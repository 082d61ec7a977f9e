/**
 * Generates each target's files from the same plan, and checks them with third-party validators if those are installed.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { parse } from "yaml";
import { evmPathsOf } from "../evm/evm-network.ts";
import { networkPathsOf, writeFileAtomic } from "../network-folder.ts";
import { createNetwork } from "../network-operations.ts";
import { formatPlan, type NetworkPlan } from "../network-plan.ts";
import { createPlan } from "../read-plan.ts";
import { writeDeploymentFiles } from "../write-deployment-files.ts";

const validators = join(import.meta.dirname, "../../../../.nodes/validators/bin");
const noValidators =
  !existsSync(validators) && "no validators of compose and Kubernetes files: .ci/tools installs them";

function folderOf(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "attestry-network-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** The plan after somebody has added the nodes' addresses. */
function withHosts(plan: NetworkPlan): NetworkPlan {
  let at = 0;
  const members = plan.members.map((member) => ({
    ...member,
    nodes: member.nodes.map((node) => ({ ...node, host: `10.1.${++at}.4` })),
  }));
  return { ...plan, members };
}

async function networkOf(folder: string, hosts: boolean): Promise<string> {
  const path = join(folder, "network");
  const members = ["county", "court", "police"];
  const plan = createPlan({
    kind: "quorum",
    members,
    nodes: 2,
    regions: hosts ? ["east", "west", "north"] : undefined,
    settings: { chainId: 4711 },
  });
  await createNetwork(path, plan);
  if (hosts) await writeFileAtomic(networkPathsOf(path).planFile, formatPlan(withHosts(plan)));
  return path;
}

const namesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => statSync(join(folder, name)).isFile());

test("compose: one project for a trial, whose node keys nobody else can read", async (t) => {
  const folder = folderOf(t);
  const path = await networkOf(folder, false);
  const out = join(folder, "out");
  const { written } = await writeDeploymentFiles(path, "compose", out);
  const { services } = parse(readFileSync(join(out, "compose.yaml"), "utf8")) as {
    services: Record<string, { ports?: string[] }>;
  };
  const published = Object.values(services).flatMap(({ ports = [] }) => ports);
  assert.equal(new Set(published).size, 6 * 3);
  assert.ok(published.every((port) => port.startsWith("127.0.0.1:")));
  assert.equal(statSync(join(out, "court-1/node.key")).mode & 0o077, 0);
  assert.deepEqual(namesIn(out).sort(), [...written].sort());
  const again = await writeDeploymentFiles(path, "compose", out);
  assert.deepEqual([again.written, again.unchanged.length], [[], written.length]);
});

test("real machines: each member's folder has only its own keys, and opens only the peer port", async (t) => {
  const folder = folderOf(t);
  const path = await networkOf(folder, true);
  const keyOf = (member: string, node: string) =>
    readFileSync(evmPathsOf(path).nodeKeyFile(member, node), "utf8").trim();
  for (const target of ["compose", "systemd"]) {
    const out = join(folder, target);
    await writeDeploymentFiles(path, target, out);
    for (const name of namesIn(join(out, "court"))) {
      const text = readFileSync(join(out, "court", name), "utf8");
      for (const member of ["county", "police"]) {
        for (const at of [1, 2])
          assert.ok(!text.includes(keyOf(member, `${member}-${at}`)), `${name} has a key of ${member}`);
      }
    }
  }
  const compose = parse(readFileSync(join(folder, "compose/court/10.1.3.4/compose.yaml"), "utf8")) as {
    services: Record<string, { ports?: string[] }>;
  };
  const open = Object.values(compose.services).flatMap(({ ports = [] }) =>
    ports.filter((port) => !port.startsWith("127.0.0.1:")),
  );
  assert.deepEqual(open, ["30303:30303/tcp"]);
});

test("a change of the plan never changes the genesis block", async (t) => {
  const folder = folderOf(t);
  const path = await networkOf(folder, true);
  const out = join(folder, "out");
  await writeDeploymentFiles(path, "systemd", out);
  const [file, text] = [networkPathsOf(path).planFile, readFileSync(networkPathsOf(path).planFile, "utf8")];
  await writeFileAtomic(file, text.replace("10.1.1.4", "10.9.9.9"));
  const { written } = await writeDeploymentFiles(path, "systemd", out);
  assert.ok(written.length > 0 && !written.some((name) => name.endsWith("genesis.json")), written.join("\n"));
  for (const [was, is] of [
    ["chainId: 4711", "chainId: 4712"],
    ["blockPeriod: 1", "blockPeriod: 5"],
  ] as const) {
    await writeFileAtomic(file, text.replace(was, is));
    await assert.rejects(writeDeploymentFiles(path, "systemd", out), {
      code: "USAGE_FILE",
      message: /Write 4711 and 1/,
    });
  }
});

test("nodes on real machines need addresses", async (t) => {
  const folder = folderOf(t);
  const path = await networkOf(folder, false);
  await assert.rejects(writeDeploymentFiles(path, "systemd", join(folder, "out")), {
    code: "USAGE",
    message: /county-1 has no "host"/,
  });
  await assert.rejects(writeDeploymentFiles(path, "vagrant", join(folder, "out")), {
    code: "USAGE",
    message: /compose, kubernetes/,
  });
});

test("third-party validators accept the Compose and Kubernetes files", { skip: noValidators }, async (t) => {
  const folder = folderOf(t);
  const [trial, real] = [await networkOf(join(folder, "a"), false), await networkOf(join(folder, "b"), true)];
  await writeDeploymentFiles(trial, "compose", join(folder, "trial"));
  await writeDeploymentFiles(real, "compose", join(folder, "real"));
  const projects = namesIn(folder).filter((name) => name.endsWith("compose.yaml"));
  assert.equal(projects.length, 7);
  const inFolder = { cwd: folder, encoding: "utf8" } as const;
  execFileSync(
    join(validators, "check-jsonschema"),
    ["--builtin-schema", "vendor.compose-spec", ...projects],
    inFolder,
  );
  await writeDeploymentFiles(real, "kubernetes", join(folder, "kubernetes"));
  const manifests = namesIn(folder).filter((name) => name.endsWith("ledger.yaml"));
  assert.equal(manifests.length, 6);
  execFileSync(join(validators, "kubernetes-validate"), ["--strict", ...manifests], inFolder);
});
