/** Checks the generated files against models of Besu's and Kubernetes's rules. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { startBesu } from "../../test-kit/besu.ts";
import { applyManifest } from "../../test-kit/cluster.ts";
import { generateAzureFiles } from "../deploy/azure/azure-files.ts";
import { generateComposeFiles } from "../deploy/compose.ts";
import type { NetworkDeployment } from "../deploy/deployment.ts";
import { generateKubernetesFiles } from "../deploy/kubernetes.ts";
import { generateSystemdFiles } from "../deploy/systemd.ts";
import { formatPlan, type PlannedNode, withNodes } from "../network-plan.ts";
import { createPlan, parsePlan } from "../read-plan.ts";
import { describeBesu } from "./besu-deployment.ts";
import { publicMethods } from "./operator-auth.ts";
import { createQbftGenesis } from "./qbft-genesis.ts";

/** county-1 and county-3 are in Virginia, county-2 is in Texas; for court's nodes the regions are swapped. */
const plan = createPlan({
  kind: "quorum",
  members: ["county", "court"],
  nodes: 3,
  regions: ["usgovvirginia", "usgovtexas"],
});
const cards = plan.members.map(({ name, nodes }) => ({
  name,
  account: `0x${"11".repeat(20)}`,
  nodes: nodes.map((node) => ({ name: node.name, validator: `0x${"22".repeat(20)}`, id: "33".repeat(64) })),
}));

function deployed(change: (name: string, at: number) => Partial<PlannedNode>): NetworkDeployment {
  let at = 0;
  const edited = formatPlan(withNodes(plan, (node) => ({ ...node, ...change(node.name, ++at) })));
  return describeBesu({ plan: parsePlan(edited, "network.yaml"), cards, genesis: createQbftGenesis(plan, cards) });
}

const bare = deployed(() => ({}));
const trial = deployed(() => ({ region: "local" }));
const named = deployed((name) => ({ host: `${name}.example.gov` }));
const numbered = deployed((_, at) => ({ host: `192.0.2.${at}`, outbound: [`198.51.100.${at}`] }));

/** Each node's files, by target and kind of address. */
function* everyNode(): Generator<[what: string, read: (name: string) => string]> {
  for (const { files } of [
    ...[trial, named, numbered].map(generateComposeFiles),
    ...[named, numbered].map(generateSystemdFiles),
  ]) {
    for (const path of Object.keys(files).filter((one) => one.endsWith("/besu.toml")))
      yield [path, (name) => String(files[`${dirname(path)}/${name}`])];
  }
  for (const [path, text] of [trial, named, numbered].flatMap((one) =>
    Object.entries(generateKubernetesFiles(one).files),
  )) {
    const cluster = path.endsWith("ledger.yaml") ? applyManifest(String(text)) : undefined;
    for (const program of cluster?.programs ?? []) yield [path, (name) => cluster?.file(program, name) ?? ""];
  }
  const { variables } = JSON.parse(String(generateAzureFiles(bare, plan, {}).files["county/mainTemplate.json"]));
  const written = (name: string) => new RegExp(`/${name} <<'END_OF_FILE'\\n(.*?)END_OF_FILE`, "s");
  const packed = (name: string): string =>
    gunzipSync(
      Buffer.from(new RegExp(`^echo (\\S+) .*/${name}$`, "m").exec(variables["county-1"])?.[1] ?? "", "base64"),
    ).toString();
  yield ["azure", (name) => written(name).exec(variables["county-1"])?.[1] ?? packed(name)];
}

test("Besu starts with every target's files, dials all nodes, pauses when idle, and allows any log range", () => {
  const nodes = [...everyNode()];
  assert.equal(nodes.length, 8 * 6 + 1);
  for (const [what, read] of nodes) {
    const { limits, dials, idlePeriod } = startBesu(read);
    assert.deepEqual([limits, dials.length, idlePeriod], [{ logRange: 0, connections: 300 }, 6, 10], what);
  }
});

test("a member gets a manifest for each region, whose nodes admit their neighbours and the other clusters", () => {
  const { files } = generateKubernetesFiles(numbered);
  const [virginia, texas] = ["usgovvirginia", "usgovtexas"].map((region) =>
    applyManifest(String(files[`county/${region}/ledger.yaml`])),
  );
  assert.ok(virginia && texas);
  assert.deepEqual([virginia.programs, texas.programs], [["county-1", "county-3"], ["county-2"]]);
  assert.deepEqual(texas.balancers, [{ ports: { 30303: ["county-2"] }, keepsSource: true }]);
  assert.deepEqual(virginia.keepsApart("county-1", "county-3"), [
    "topology.kubernetes.io/zone",
    "kubernetes.io/hostname",
  ]);
  assert.ok(texas.restartsUnready("county-2"));
  const { admits } = startBesu((name) => virginia.file("county-1", name));
  assert.ok(admits.map(virginia.podOf).includes("county-3"), "inside a cluster connections come from the pod");
  assert.ok(admits.includes("198.51.100.2"), "from another they come from its outbound address");
  assert.match(String(generateSystemdFiles(numbered).files["court/court-1/firewall.nft"]), /198\.51\.100\.2 .* accept/);
});

test("every call of the driver is open without a token, and no vote is", () => {
  const cwd = join(import.meta.dirname, "../../..");
  const sources = globSync("{ledger,network}/src/evm/**/*.ts", { cwd, exclude: ["**/*.test.ts"] });
  const used = sources.flatMap((file) => readFileSync(join(cwd, file), "utf8").match(/(?<=")(eth|net)_\w+/g) ?? []);
  assert.ok(used.includes("eth_getProof"));
  assert.ok(publicMethods.includes("web3_clientVersion"), "by which tools test a connection");
  assert.deepEqual(
    used.filter((method) => !publicMethods.includes(method)),
    [],
  );
  assert.deepEqual(
    publicMethods.filter((method) => !/^(eth|net|web3)_/.test(method) || /_(sign|sendTransaction|enode)/.test(method)),
    [],
  );
});

test("files for clusters warn of nodes whose outbound addresses are not known", () => {
  assert.match(generateKubernetesFiles(named).note ?? "", /no "outbound" in network\.yaml: county-1, county-2/);
  assert.deepEqual(
    [generateKubernetesFiles(numbered).note, generateKubernetesFiles(trial).note],
    [undefined, undefined],
  );
});

test("a version of Besu that cannot run this chain is refused", () => {
  for (const version of ["25.12.0", "26.1.0", "26.7.0"]) {
    const old = () => generateComposeFiles(deployed(() => ({ region: "local", version })));
    assert.throws(old, { code: "USAGE", message: /needs 26\.7\.1 or later/ });
  }
  assert.doesNotThrow(() => generateComposeFiles(deployed(() => ({ region: "local", version: "26.10.0" }))));
});

// EnodeURLImpl.Builder.ipAddress replaces a name that does not resolve with 127.0.0.1, and forgets the name.
test("Besu is stopped for a restart when a name that was unknown at its start begins to resolve", {
  timeout: 60_000,
}, async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "attestry-names-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const program = (name: string, text: string) =>
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  program("getent", `[ "$2" != court-1.example.gov ] || [ -e ${folder}/published ] || ! echo unknown >&2`);
  program("sleep", "exec /bin/sleep 0.02");
  program("besu", 'echo "started $1"; exec cat');
  const { files } = generateSystemdFiles(named);
  assert.match(String(files["county/county-1/besu.service"]), /ExecStart=\/bin\/bash \/etc\/besu\/start\.sh /);
  const script = String(files["county/county-1/etc/besu/start.sh"])
    .replace("/opt/besu/bin/", "")
    .replace(/^cat .*allowed-accounts\.toml.*$/m, ""); // connect-program.test.ts runs that line
  const env = { PATH: `${folder}:${process.env["PATH"]}` };
  const node = spawn("bash", ["--norc", "-c", script, "start.sh", "--config-file=besu.toml"], { env });
  t.after(() => node.kill());
  assert.equal(String(await once(node.stdout, "data")), "started --config-file=besu.toml\n");
  for (let asked = 0; asked < 3; asked++) await once(node.stderr, "data");
  assert.equal(node.signalCode, null);
  writeFileSync(join(folder, "published"), "");
  assert.deepEqual(await once(node, "exit"), [null, "SIGTERM"]);
});
