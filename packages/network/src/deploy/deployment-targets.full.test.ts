/** Generates each kind's files for each target, and checks them with the real programs if those are installed. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { after, test } from "node:test";
import { noSchemas, openSchemas, type Schema } from "../../test-kit/arm.ts";
import { applyManifest } from "../../test-kit/cluster.ts";
import { writePlan } from "../network-folder.ts";
import { createNetwork, loadNetworkFolder } from "../network-operations.ts";
import { toPublicMember, withNodes, withoutMember } from "../network-plan.ts";
import { createPlan, parsePlan } from "../read-plan.ts";
import { writeDeploymentFiles } from "../write-deployment-files.ts";
import { formatHostsCommands, toYaml } from "./machines.ts";

const home = mkdtempSync(join(tmpdir(), "attestry-targets-"));
after(() => rmSync(home, { recursive: true, force: true }));
const read = (file: string): string => readFileSync(join(home, file), "utf8");
const lacks = (program: string): string | false =>
  spawnSync(program, ["--version"]).error !== undefined && `${program} is not installed`;

function find(pattern: string): string[] {
  const found = globSync(pattern, { cwd: home });
  assert.ok(found.length > 0, pattern);
  return found;
}

function run(program: string, ...words: string[]): string {
  const { status, stdout, stderr } = spawnSync(program, words, { cwd: home, encoding: "utf8" });
  assert.equal(status, 0, stdout + stderr);
  return stdout + stderr;
}

const kinds = { ethereum: ["30303"], quorum: ["30303"], fabric: ["7050", "7051"] };
for (const kind of Object.keys(kinds)) {
  const path = join(home, "networks", kind);
  const plan = createPlan({ kind, members: ["county", "court"], regions: ["usgovvirginia", "usgovtexas"] });
  await createNetwork(path, plan);
  await writeDeploymentFiles(path, "azure", join(home, kind, "azure"), { withNotary: true });
  await writePlan(
    { path, plan },
    withNodes(plan, (node) => ({ ...node, host: node.name === "county-1" ? "county.invalid" : "192.0.2.2" })),
  );
  for (const target of ["compose", "kubernetes", "systemd"])
    await writeDeploymentFiles(path, target, join(home, kind, target));
}

test("only the ports that members need are open, and no member's files contain another member's key", () => {
  for (const [kind, ports] of Object.entries(kinds)) {
    const found = (file: string, form: RegExp): string[] => [
      ...new Set([...read(`${kind}/${file}`).matchAll(form)].map(([, port]) => port ?? "")),
    ];
    assert.deepEqual(found("compose/court/192.0.2.2/compose.yaml", /- (\d+):\d+/g), ports);
    assert.deepEqual(found("systemd/court/court-1/firewall.nft", /dport (\d+) accept/g), ports);
    assert.deepEqual(found("kubernetes/court/ledger.yaml", /- port: (\d+)/g), ports);
    assert.deepEqual(found("azure/court/mainTemplate.json", /"Internet"[^}]*"destinationPortRange": "(\d+)"/g), [
      ...ports,
      "443",
    ]);
    const files = readdirSync(join(home, kind), { recursive: true, withFileTypes: true }).filter(
      (one) => one.isFile() && one.parentPath.includes("/court"),
    );
    const all = files.map((one) => readFileSync(join(one.parentPath, one.name), "utf8")).join();
    for (const key of find(`networks/${kind}/keys/county/*`)) assert.ok(!all.includes(read(key).trim()), key);
  }
});

test("in a cluster a node's orderer and peer share one address", () => {
  assert.deepEqual(applyManifest(read("fabric/kubernetes/court/ledger.yaml")).balancers, [
    { ports: { 7050: ["court-1"], 7051: ["court-1-peer"] }, keepsSource: false },
  ]);
});

test("install.sh refuses a Java that is too old for Besu before it stops anything", () => {
  const script = read("quorum/systemd/court/court-1/install.sh");
  const [definition = "", call = ""] = script.match(/^check_runtime(\(\).*?^\}| [^\n]*)/gms) ?? [];
  assert.ok(script.indexOf(call) < script.indexOf("systemctl stop"));
  const check = `as_unit() { "$@"; }\n${definition}\n${call}`;
  const withJava = (version: string): string =>
    run("sh", "-c", `fail() { echo "$*"; }; java() { echo 'openjdk version "${version}" 2026-01-20' >&2; }\n${check}`);
  assert.match(withJava("17.0.18"), /needs Java 25 or later, and finds 17/);
  assert.equal(withJava("25.0.2"), "");
});

// glibc's getent.c, `hosts_keys`: `hosts` prints only the IPv6 address of a name that has both.
test("a host with both IPv4 and IPv6 addresses is dialled by IPv4, which the firewall admits", () => {
  const getent = `getent() { [ "$1" = ahostsv4 ] && printf '192.0.2.1 %s\\n' "STREAM $2" DGRAM RAW || echo "2001:db8::1 $2"; }`;
  const hosts = run("sh", "-c", `${getent}\n${formatHostsCommands([{ name: "county-1", host: "county.invalid" }])}`);
  assert.equal(hosts, "192.0.2.1 county-1\n");
});

test("a plan without hosts is a trial in one cluster, which opens nothing to the outside", async () => {
  await createNetwork(join(home, "bare"), createPlan({ kind: "fabric", members: ["county", "court"] }));
  await writeDeploymentFiles(join(home, "bare"), "kubernetes", join(home, "cluster"));
  assert.match(read("cluster/court/ledger.yaml"), /name: court-1-peer\nspec:\n {2}clusterIP: None/);
  assert.doesNotMatch(read("cluster/court/ledger.yaml"), /LoadBalancer|county-1/);
});

test("a member's image registry replaces Docker Hub only in its files, and is not shared with others", async () => {
  const plan = createPlan({ kind: "fabric", members: ["county", "court"], regions: ["usgovtexas"] });
  const members = plan.members.map((one) => (one.name === "court" ? { ...one, registry: "hub.court.gov/copy" } : one));
  const network = { path: join(home, "mirrored"), plan: { ...plan, members } };
  await createNetwork(network.path, network.plan);
  await writeDeploymentFiles(network.path, "azure", join(home, "mirror"));
  await writePlan(
    network,
    withNodes(network.plan, (node) => ({ ...node, region: "local" })),
  );
  await writeDeploymentFiles(network.path, "kubernetes", join(home, "mirror"));
  const prefixes = (member: string): Set<string | undefined> => {
    const text = ["ledger.yaml", "mainTemplate.json"].map((file) => read(`mirror/${member}/${file}`)).join();
    return new Set(
      [...text.matchAll(/ (\S*?)(?:hyperledger\/fabric-\w+|library\/node|node):\d/g)].map(([, prefix]) => prefix),
    );
  };
  assert.deepEqual([prefixes("county"), prefixes("court")], [new Set([""]), new Set(["hub.court.gov/copy/"])]);
  assert.doesNotMatch(JSON.stringify(members.map(toPublicMember)), /hub\.court/);
  const edited = read("mirrored/network.yaml").replace("hub.court.gov/copy", "https://hub.court.gov");
  assert.throws(() => parsePlan(edited, "network.yaml"), /members\[\d\]\.registry: it is not a host/);
});

test("a trial of geth is deployed as Besu, and a member's own folder gives the same files", async () => {
  const own = join(home, "ethereum/systemd/court/network");
  assert.equal((await loadNetworkFolder(own)).plan.kind, "quorum");
  assert.deepEqual(
    (await writeDeploymentFiles(own, "systemd", join(home, "ethereum/systemd"), { dryRun: true })).written,
    [],
  );
  for (const key of ["court-1.key", "account.key"])
    assert.notEqual(
      read(`ethereum/systemd/court/network/keys/court/${key}`),
      read(`networks/ethereum/keys/court/${key}`),
    );
  writeFileSync(join(own, "genesis.json"), "{}");
  await assert.rejects(
    writeDeploymentFiles(join(home, "networks/ethereum"), "systemd", join(home, "ethereum/systemd")),
    /has another first block/,
  );
});

test("a member's folder is never reported as unused, and is not overwritten once its network has started", async () => {
  const out = join(home, "ethereum/compose");
  writeFileSync(join(out, "court/network/contract.json"), "{}");
  const { left, keep } = await writeDeploymentFiles(join(out, "court/network"), "compose", out);
  assert.deepEqual([left, keep], [[], ["county/county.invalid/county-1/node.key"]]);
  await assert.rejects(
    writeDeploymentFiles(join(home, "networks/ethereum"), "compose", out),
    /court.network has started/,
  );
});

test("a key at an outdated path is reported as unused only if the network's folder has a copy", async () => {
  mkdirSync(join(home, "earlier/keys"), { recursive: true });
  writeFileSync(join(home, "earlier/keys/court-1.key"), read("networks/quorum/keys/court/court-1.key"));
  writeFileSync(join(home, "earlier/keys/state-1.key"), "12".repeat(32));
  const { left, keep } = await writeDeploymentFiles(join(home, "networks/quorum"), "compose", join(home, "earlier"), {
    dryRun: true,
  });
  assert.deepEqual([left, keep], [["keys/court-1.key"], ["keys/state-1.key"]]);
});

test("on Azure a machine from the earlier template is reused, and its chain data moves to the node's new folder", () => {
  const { resources, variables } = JSON.parse(read("quorum/azure/court/mainTemplate.json"));
  assert.deepEqual(
    resources.filter(({ type }: Schema) => type.endsWith("/virtualMachines")).map(({ condition }: Schema) => condition),
    ["court-1", "notary"].map((name) => `[not(contains(parameters('earlierMachines'), '${name}'))]`),
  );
  for (const folder of ["srv/ledger/data", "etc/systemd/system"]) mkdirSync(join(home, folder), { recursive: true });
  writeFileSync(join(home, "srv/ledger/data/chain"), "blocks");
  writeFileSync(join(home, "etc/systemd/system/ledger.service"), "");
  const script: string = variables["court-1"];
  const step = /^if \[ -f \S+ledger\.service.*?^fi$/ms.exec(script)?.[0].replaceAll(" /", " ./");
  const calls = run("bash", "--norc", "-euc", `apt-get() { :; }; systemctl() { echo "$*"; }\n${step}\n${step}`);
  assert.equal(calls, "disable --now ledger\n");
  assert.equal(read(`${/-v (\S+):\/var\/lib\/besu/.exec(script)?.[1]}/chain`), "blocks");
});

test("on Azure a member's machines and addresses stay when another leaves", async () => {
  const network = await loadNetworkFolder(join(home, "networks/quorum"));
  await writePlan(
    network,
    withNodes(withoutMember(network.plan, "county"), ({ host: _, ...node }) => node),
  );
  await writeDeploymentFiles(network.path, "azure", join(home, "later"), { withNotary: true });
  const [was, is] = ["quorum/azure", "later"].map((folder) => JSON.parse(read(`${folder}/court/mainTemplate.json`)));
  assert.deepEqual([is.resources, is.variables.firstStart], [was.resources, was.variables.firstStart]);
  assert.notEqual(is.variables["court-1"], was.variables["court-1"]);
});

test("keys.sh gives the template each key that it asks for", () => {
  for (const kind of ["quorum", "fabric"]) {
    const { nodeKeys, accountKey } = JSON.parse(run("sh", `${kind}/azure/court/keys.sh`, `networks/${kind}`));
    const asked = [...read(`${kind}/azure/court/mainTemplate.json`).matchAll(/'nodeKeys'\)\['(.+?)'/g)].map(
      ([, name]) => name,
    );
    assert.deepEqual(Object.keys(nodeKeys.value), [...new Set(asked)]);
    if (kind === "fabric") assert.equal(atob(accountKey.value), read("networks/fabric/keys/court/notary.key"));
    else assert.equal(accountKey.value, read("networks/quorum/keys/court/account.key").trim());
  }
});

test("Fabric's form agrees with Azure's published schema", { skip: noSchemas }, () => {
  assert.deepEqual(openSchemas().checkForm(JSON.parse(read("fabric/azure/court/createUiDefinition.json"))), []);
});

test("ShellCheck accepts all scripts, those inside Azure's templates too", { skip: lacks("shellcheck") }, () => {
  mkdirSync(join(home, "scripts"));
  const outer = find("{quorum,fabric}/azure/court/mainTemplate.json").flatMap((file) =>
    Object.values<Schema>(JSON.parse(read(file)).variables),
  );
  const inner = outer.flatMap((text: string) =>
    [...text.matchAll(/<<'END_OF_FILE'\n(.*?)END_OF_FILE/gs)].map(([, script]) => script),
  );
  for (const [at, text] of [...outer, ...inner].entries())
    if (text.startsWith("#!")) writeFileSync(join(home, `scripts/${at}.sh`), text);
  run(
    "shellcheck",
    "--severity=warning",
    "--exclude=SC2043",
    ...find("scripts/*"),
    ...find("{quorum,fabric}/*/court/**/*.sh"),
  ); // SC2043 is excluded because it warns of a loop over a single node
});

test("systemd accepts the units, and finds them hardened", { skip: lacks("systemd-analyze") }, () => {
  const units = find("{quorum,fabric}/systemd/court/*/*.{service,timer}").map((file) => {
    // The units' programs are not installed here.
    writeFileSync(join(home, basename(file)), read(file).replace(/^ExecStart=\S+/m, "ExecStart=/bin/true"));
    return `./${basename(file)}`;
  });
  assert.equal(run("systemd-analyze", "verify", ...new Set(units)), "", "it only warns of unknown settings");
  run("systemd-analyze", "security", "--offline=true", "--threshold=50", "./besu.service");
});

test("Prometheus accepts the settings, and raises the alarm when blocks stop or a node lags", {
  skip: lacks("promtool"),
}, () => {
  run("promtool", "check", "config", ...find("*/*/court/**/prometheus.yml"));
  const firing = (eval_time: string, exp_samples: object[], alert: string) => ({
    expr: `count(ALERTS{alertname="${alert}",alertstate="firing"})`,
    eval_time,
    exp_samples,
  });
  const input_series = [
    { series: 'ethereum_blockchain_height{node="court-1"}', values: "0+60x10 600+0x10" },
    // This metric (Besu 26.8.0, DefaultSynchronizer) shows the lag, as each Prometheus sees only its own node.
    { series: 'ethereum_best_known_block_number{node="court-1"}', values: "0+60x21" },
  ];
  const tests = [
    {
      interval: "1m",
      input_series,
      promql_expr_test: ["LedgerStopped", "LedgerNodeBehind"].flatMap((alert) => [
        firing("10m", [], alert),
        firing("18m", [{ labels: "{}", value: 1 }], alert),
      ]),
    },
  ];
  writeFileSync(join(home, "alarm.yml"), toYaml({ rule_files: find("quorum/systemd/court/**/rules.yml"), tests }));
  run("promtool", "test", "rules", "alarm.yml");
});
