/** What other people's programs get from a network: its description, the right to send on Besu, an identity on Fabric. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { startBesu } from "../test-kit/besu.ts";
import { generateSystemdFiles } from "./deploy/systemd.ts";
import { loadEvmNetwork } from "./evm/evm-network.ts";
import { loadCard } from "./fabric/fabric-members.ts";
import { writePlan } from "./network-folder.ts";
import { connectProgram, createNetwork, loadNetworkFolder, readChainDescription } from "./network-operations.ts";
import { formatPlan, withNodes } from "./network-plan.ts";
import { describeBesu } from "./quorum/besu-deployment.ts";
import { createPlan, type PlanOptions, parsePlan } from "./read-plan.ts";

const home = mkdtempSync(join(tmpdir(), "attestry-connect-"));
after(() => rmSync(home, { recursive: true, force: true }));

async function createFolder(kind: string, options: Partial<PlanOptions> = {}): Promise<string> {
  const path = mkdtempSync(join(home, kind));
  await createNetwork(path, createPlan({ kind, members: ["county", "court"], ...options }));
  return path;
}

/** A Besu network on real machines. Nothing here connects to them. */
async function createBesu(maySend?: string): Promise<string> {
  const path = await createFolder("quorum");
  const network = await loadNetworkFolder(path);
  const plan = withNodes(network.plan, (node) => ({
    ...node,
    host: node.name === "county-1" ? "192.0.2.1" : "192.0.2.2",
    rpc: "http://node.invalid",
  }));
  const text = formatPlan(plan);
  assert.match(text, /^maySend: members$/m);
  await writePlan(network, parsePlan(maySend === undefined ? text : text.replace("maySend: members", maySend), "plan"));
  return path;
}

async function readNodeFiles(path: string): Promise<(name: string) => string> {
  const { files } = generateSystemdFiles(describeBesu(await loadEvmNetwork(await loadNetworkFolder(path))));
  const paths = Object.keys(files).filter((file) => file.startsWith("county/"));
  return (name) => String(files[paths.find((file) => file.endsWith(`/etc/besu/${name}`)) ?? ""]);
}

test("each chain tells the newest EVM version that its genesis block enables", async () => {
  const versionOf = async (kind: string, settings = {}) =>
    (await readChainDescription(await createFolder(kind, { settings })))?.evmVersion;
  assert.equal(await versionOf("ethereum"), "london");
  assert.equal(await versionOf("ethereum", { consensus: "stake" }), "shanghai");
  assert.equal(await versionOf("quorum"), "osaka");
});

test("on a new Besu network only members send, and a program is added to the plan once", async () => {
  const path = await createBesu();
  const { cards } = await loadEvmNetwork(await loadNetworkFolder(path));
  const members = cards.map(({ account }) => account.toLowerCase());
  assert.deepEqual(startBesu(await readNodeFiles(path)).senders, members);
  const folder = join(home, "on-besu");
  const { account, next } = await connectProgram(path, { folder });
  assert.match(next ?? "", /attestry network files/);
  assert.equal((await connectProgram(path, { folder })).account, account);
  assert.equal((await loadNetworkFolder(path)).plan.settings["maySend"], `members, ${account}`);
  assert.deepEqual(startBesu(await readNodeFiles(path)).senders, [...members, account.toLowerCase()]);
});

test("each start of Besu replaces its own copy of the list with the installed one", async () => {
  const read = await readNodeFiles(await createBesu());
  const [config, data] = [join(home, "config"), join(home, "data")];
  for (const folder of [config, data]) mkdirSync(folder);
  writeFileSync(join(config, "allowed-accounts.toml"), read("allowed-accounts.toml"), { mode: 0o444 });
  writeFileSync(join(data, "allowed-accounts.toml"), "an earlier list");
  const listFile = /^permissions-accounts-config-file="(.*)\/(.*)"$/m.exec(read("besu.toml")) ?? [];
  const script = read("start.sh")
    .replaceAll("/etc/besu", config)
    .replaceAll(listFile[1]!, data)
    .replace("/opt/besu/bin/besu", "cat");
  const seenByBesu = execFileSync("bash", ["-c", script, "start.sh", join(data, listFile[2]!)], { encoding: "utf8" });
  assert.equal(seenByBesu, read("allowed-accounts.toml"));
});

test("a plan of an earlier version lets anyone send, as does one that says so", async () => {
  for (const line of ["", "maySend: anyone"]) {
    const path = await createBesu(line);
    const planBefore = readFileSync(join(path, "network.yaml"), "utf8");
    assert.equal((await connectProgram(path, { folder: join(home, "open") })).next, undefined);
    assert.equal(readFileSync(join(path, "network.yaml"), "utf8"), planBefore);
    assert.equal(startBesu(await readNodeFiles(path)).senders, undefined);
  }
});

test("a plan with a mistake in maySend is refused", async () => {
  for (const value of ["nobody", "members, 0x12", `0x${"11".repeat(20)}`, "[members]"])
    await assert.rejects(createBesu(`maySend: ${value}`), { message: /maySend must be anyone, members, or/ }, value);
});

test("a member's own key is never handed to a program", async () => {
  const path = await createBesu();
  await assert.rejects(connectProgram(path, { folder: join(path, "keys/county") }), /members' own keys/);
});

test("on Fabric a program gets a client's identity from its member, and a profile of that member's peers", async () => {
  const path = await createFolder("fabric", { domain: "example.gov" });
  const folder = join(home, "on-fabric");
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  await connectProgram(path, { folder, member: "court" });
  const [card, identity] = [await loadCard(path, "court"), read("identity.pem")];
  const [certificate, authority] = [new X509Certificate(identity), new X509Certificate(card.authority)];
  assert.ok(certificate.checkIssued(authority) && certificate.verify(authority.publicKey));
  assert.match(certificate.subject, /^OU=client$/m);
  assert.ok(certificate.checkPrivateKey(createPrivateKey(read("identity.key"))));
  const { organizations, peers } = JSON.parse(read("connection.json"));
  assert.deepEqual(organizations, { court: { mspid: "CourtMSP", peers: ["court-1-peer"] } });
  assert.equal(peers["court-1-peer"].url, "grpcs://court-1.example.gov:7051");
  assert.equal(peers["court-1-peer"].tlsCACerts.pem, card.tlsAuthority);
  assert.ok(new X509Certificate(card.nodes[0]!.peerTls).checkHost(peers["court-1-peer"].grpcOptions.hostnameOverride));
  await connectProgram(path, { folder, member: "court" });
  assert.equal(read("identity.pem"), identity);
  await assert.rejects(connectProgram(path, { folder, member: "county" }), { code: "CONFLICT_EXISTS" });
  await assert.rejects(connectProgram(path, { folder, member: "health" }), /has no keys of health/);
});
