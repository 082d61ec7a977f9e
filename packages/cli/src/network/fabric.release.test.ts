/**
 * The life cycle of a Fabric network, with a separate folder for each member. Orderers and peers are stand-ins, unless
 * $ATTESTRY_FABRIC_HOME names Fabric's distribution; the chaincode is the real one.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createHash, X509Certificate } from "node:crypto";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import {
  acceptMember,
  createNetwork,
  createPlan,
  joinNetwork,
  loadNetworkFolder,
  readStatus,
  removeMember,
  replaceNode,
  startNetwork,
  stopNetwork,
  type VoteOutcome,
  writeInvitation,
} from "@attestry/network";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { lacksFabric } from "../../../ledger/test-kit/fabric/setting.ts";
import { findAdminClients, queryPeer } from "../../../network/src/fabric/admin-client.ts";
import { readChaincode } from "../../../network/src/fabric/chaincode.ts";
import { approveChaincode, installChaincode } from "../../../network/src/fabric/chaincode-lifecycle.ts";
import { readChannelState } from "../../../network/src/fabric/channel-vote.ts";
import { loadCard, saveCard } from "../../../network/src/fabric/fabric-members.ts";
import { blockFileOf, loadFabricNetwork, writeBlockFile } from "../../../network/src/fabric/fabric-network.ts";
import { findAnchoringProblem } from "../../../network/src/fabric/fabric-runtime.ts";
import { createFirstBlock } from "../../../network/src/fabric/first-block.ts";
import { assignPorts } from "../../../network/src/fabric/start-fabric-trial.ts";
import { findPlannedNode } from "../../../network/src/network-plan.ts";
import { stopProcess } from "../../../network/src/node-process.ts";
import { withLargeRequests } from "../../../network/test-kit/fabric/channel.ts";
import { standInForFabric } from "../../../network/test-kit/fabric/distribution.ts";
import { notarize } from "../../test-kit/anchors.ts";
import { type Json, runJson, startNotary } from "../../test-kit/program.ts";

const real = process.env["ATTESTRY_FABRIC_HOME"];

describe("a Fabric network", { skip: lacksFabric, timeout: 900_000 }, () => {
  const home = mkdtempSync(join(tmpdir(), "attestry-fabric-"));
  const at = (...names: string[]): string => join(home, ...names);
  const env = { ATTESTRY_FABRIC_HOME: real ?? at("fabric") };
  const json = (file: string): Json => JSON.parse(readFileSync(file, "utf8"));
  const network = async (...args: string[]): Promise<Json> => {
    const { code, stdout, stderr, values } = await runJson(["network", ...args], { home, env });
    assert.equal(code, 0, stdout + stderr);
    return values[0];
  };
  /** Installs the chaincode's libraries in advance, so that it contacts no registry. */
  const installLibraries = (folder: string, node: string): void => {
    const [from, data] = [
      join(import.meta.dirname, "../../../ledger/chaincode"),
      at(folder, "nodes", `${node}-chaincode`, "data"),
    ];
    mkdirSync(data, { recursive: true });
    symlinkSync(join(from, "node_modules"), join(data, "node_modules"));
    cpSync(join(from, "package-lock.json"), join(data, "installed.json"));
  };
  const channel = async () =>
    readChannelState(await findAdminClients(await loadFabricNetwork(await loadNetworkFolder(at("county")))));
  const orderers = async (): Promise<string[]> =>
    [...(await channel()).configuration.consenters.values()].map((one) => one.organisation);
  const counts = ({ votes = [] }: VoteOutcome): string[] =>
    votes.map(({ on, given, needed }) => `${on}: ${given}/${needed}`);
  const problems = async (folder: string) =>
    (await readStatus(at(folder), { sendsAnchors: true })).flatMap(({ name, problem }) =>
      problem ? `${name}: ${problem}` : [],
    );
  const allWell = (folder: string) =>
    eventually(
      () => problems(folder),
      (found) => found.length === 0,
    );

  before(async () => {
    Object.assign(process.env, env);
    if (real === undefined) await standInForFabric(at("fabric"));
  });
  after(async () => {
    await Promise.allSettled(["county", "court", "health"].map((name) => stopNetwork(at(name))));
    rmSync(home, { recursive: true, force: true });
  });

  test("a first block from an earlier version, which no orderer can join, gets an error with the remedy", async (t) => {
    await createNetwork(at("earlier"), createPlan({ kind: "fabric", members: ["county"] }));
    t.after(() => stopNetwork(at("earlier")));
    installLibraries("earlier", "county-1");
    const [card = assert.fail()] = await assignPorts([await loadCard(at("earlier"), "county")]);
    await saveCard(at("earlier"), card);
    await writeBlockFile(blockFileOf(at("earlier"), "trial"), withLargeRequests(createFirstBlock("records", [card])));
    await assert.rejects(startNetwork(at("earlier")), /Nothing was recorded on the channel\. Make the network again/);
  });

  test("up starts the nodes, has them join the channel, and commits the chaincode", async () => {
    await createNetwork(at("county"), createPlan({ kind: "fabric", members: ["county"] }));
    installLibraries("county", "county-1");
    const started = await network("up", "county");
    assert.deepEqual([started.contract, started.next], ["records/attestry-anchors", undefined]);
    const committed = await queryPeer((await channel()).client, "records", [
      "_lifecycle",
      "QueryChaincodeDefinitions",
      "",
    ]);
    assert.match(Buffer.from(committed).toString(), /attestry-anchors/);
    assert.deepEqual((await startNetwork(at("county"))).nodes, started.nodes, "a second time nothing is done twice");
    await allWell("county");
  });

  test("up mends the approval of the package that an earlier version made on Windows", async () => {
    const chaincode = await readChaincode();
    const windowsCode = 10;
    const packageBytes = Buffer.from(chaincode.packageBytes).fill(windowsCode, 9, 10);
    const id = `attestry-anchors_1:${createHash("sha256").update(packageBytes).digest("hex")}`;
    const { client } = await channel();
    await installChaincode(client, { ...chaincode, id, packageBytes });
    await approveChaincode([client], { ...chaincode, id });
    assert.match((await problems("county")).join(), /approved another package.*attestry network up/);
    assert.match((await startNetwork(at("county"))).next ?? "", /had approved another package/);
    assert.equal((await startNetwork(at("county"))).next, undefined);
    await allWell("county");
  });

  const askToJoin = async (member: string): Promise<string> => {
    const [invitation, request] = [at("invitation.json"), at(`${member}.json`)];
    await writeInvitation(at("county"), invitation);
    await joinNetwork({ invitation, request, path: at(member), member, nodes: 1 });
    installLibraries(member, `${member}-1`);
    return request;
  };

  test("a founder admits a second member, who must also sign for its own orderer", async () => {
    const request = await askToJoin("court");
    assert.match((await startNetwork(at("court"))).next ?? "", /yet to accept/);
    const first = await acceptMember(at("county"), request);
    assert.deepEqual(counts(first), ["the orderer court-1: 1/2"]);
    const newcomer = await loadNetworkFolder(at("court"));
    const problem = await findAnchoringProblem(newcomer, findPlannedNode(newcomer.plan, "court-1"));
    assert.match(problem ?? "", /its member has not approved the chaincode/);
    await eventually(
      () => startNetwork(at("court")),
      ({ next = "" }) => /no transactions until the new orderers are voted in/.test(next),
    );
    const second = await acceptMember(at("court"), first.ballot ?? "");
    assert.match(second.next ?? "", /another member has to send/);
    await eventually(
      () => acceptMember(at("county"), second.ballot ?? ""),
      ({ decided }) => decided,
    );
    assert.deepEqual(await orderers(), ["CountyMSP", "CourtMSP"]);
    await eventually(
      () => startNetwork(at("court")),
      ({ next }) => next === undefined,
    );
  });

  test("a third member joins with the signatures of both, and orders blocks only once it has caught up", async () => {
    const first = await acceptMember(at("county"), await askToJoin("health"));
    assert.deepEqual(counts(first), ["health in the channel: 1/2", "the orderer health-1: 1/2"]);
    assert.deepEqual(counts(await acceptMember(at("county"), first.ballot ?? "")), counts(first), "nobody votes twice");
    const ballot = json(first.ballot ?? "");
    const [one = "", other = ""] = Object.keys(ballot.votes);
    writeFileSync(at("swapped.json"), JSON.stringify({ ...ballot, votes: { [one]: ballot.votes[other] } }));
    assert.deepEqual(
      counts(await acceptMember(at("court"), at("swapped.json"))),
      counts(first),
      "a signature counts for its own update",
    );
    const second = await acceptMember(at("court"), first.ballot ?? "");
    assert.match(second.next ?? "", /health-1 does not follow the channel yet/);
    assert.equal((await orderers()).length, 2);
    await eventually(
      () => startNetwork(at("health")),
      ({ next }) => next === undefined,
    );
    await eventually(
      () => acceptMember(at("court"), second.ballot ?? ""),
      ({ decided }) => decided,
    );
    await allWell("health");
    for (const name of ["county", "court", "health"]) assert.deepEqual(readdirSync(at(name, "keys")), [name]);
    for (const file of [at("invitation.json"), at("health.json"), second.ballot ?? ""])
      assert.doesNotMatch(readFileSync(file, "utf8"), /PRIVATE/);
  });

  test("a peer that is down is reported by its owner and by the others, and recovers after losing its disk", async () => {
    await stopProcess(at("health/nodes/health-1-chaincode"));
    const folder = await loadNetworkFolder(at("health"));
    const problem = await findAnchoringProblem(folder, findPlannedNode(folder.plan, "health-1"));
    assert.match(problem ?? "", /its chaincode does not answer/, "on real machines only the peer can tell");
    await stopProcess(at("court/nodes/court-1-chaincode"));
    const { code, values } = await runJson(["network", "status", "county"], { home, env });
    assert.equal(code, 1);
    assert.match(values[0].nodes[0].problem, /^A test anchor through county-1 did not become final/);
    await startNetwork(at("court"));
    await stopProcess(at("health/nodes/health-1-peer"));
    assert.match((await problems("health")).join(), /health-1: Its peer does not run\. Start it/);
    await eventually(
      () => problems("county"),
      (found) => /^health-1: Your peers do not hear from it/.test(found.join()),
    );
    rmSync(at("health/nodes/health-1-peer"), { recursive: true });
    await startNetwork(at("health"));
    await allWell("county");
  });

  test("certificates are renewed; replacing a node revokes its current and earlier certificates", async (t) => {
    const old = await loadCard(at("court"), "court");
    const { request } = await network("renew", "court", "court", "--out", "renew.json");
    const own = await acceptMember(at("court"), request);
    assert.equal((await acceptMember(at("county"), own.ballot ?? "")).decided, true);
    assert.deepEqual(await network("upgrade", "court"), { restarted: ["court-1"] });
    const renewed = await loadCard(at("county"), "court");
    assert.ok(new X509Certificate(renewed.authority).validToDate > new X509Certificate(old.authority).validToDate);
    assert.equal(
      readFileSync(at("court/nodes/court-1/config/msp/signcerts/cert.pem"), "utf8"),
      renewed.nodes[0]?.orderer,
    );

    await replaceNode(at("court"), "court-1", at("replace.json"));
    await startNetwork(at("court"));
    const { ballot = "" } = await acceptMember(at("court"), at("replace.json"));
    assert.equal((await acceptMember(at("county"), ballot)).decided, true);
    await assert.rejects(acceptMember(at("county"), request), /out of date/);
    await allWell("court");

    if (spawnSync("openssl", ["version"]).error) return t.skip("no openssl to check the revocation list");
    const { authorities = [], revocationLists = [] } = (await channel()).configuration.endorsing.get("CourtMSP") ?? {};
    writeFileSync(at("ca.pem"), String(new X509Certificate(authorities[0] ?? "")));
    writeFileSync(
      at("list.pem"),
      spawnSync("openssl", ["crl", "-inform", "DER"], { input: revocationLists[0] }).stdout,
    );
    const verdicts = [old, renewed, await loadCard(at("county"), "court")].map(({ nodes }) => {
      const check = ["verify", "-crl_check", "-CAfile", at("ca.pem"), "-CRLfile", at("list.pem")];
      return /revoked|OK/.exec(spawnSync("openssl", check, { input: nodes[0]?.peer }).output.join())?.[0];
    });
    assert.deepEqual(verdicts, ["revoked", "revoked", "OK"]);
  });

  test("status asks for a renewal 60 days before certificates expire", {
    skip: real !== undefined && "real peers refuse another clock",
  }, async (t) => {
    t.mock.method(Date, "now", () => performance.timeOrigin + 3600 * 86_400_000);
    assert.match(
      (await problems("county")).join(),
      /county-1: Its certificates are valid until .* attestry network renew DIR county/,
    );
  });

  test("a member is removed once the two other members have signed", async () => {
    const { ballot = "", ...first } = await removeMember(at("county"), "health");
    assert.deepEqual(counts(first), ["orderer 3, of health: 1/2", "health out of the channel: 1/2"]);
    await assert.rejects(removeMember(at("court"), "county", ballot), /not a ballot for county to leave/);
    assert.deepEqual(await network("remove", "court", "health", "--ballot", ballot), {
      member: "health",
      decided: true,
    });
    await eventually(
      () => removeMember(at("county"), "health"),
      ({ decided }) => decided,
    );
    assert.deepEqual(
      [[...(await channel()).configuration.endorsing.keys()].sort(), await orderers()],
      Array(2).fill(["CountyMSP", "CourtMSP"]),
    );
    await assert.rejects(acceptMember(at("county"), at("health.json")), /out of date/);
  });

  test("a notary finds the channel by the network's folder", async (t) => {
    const notary = await startNotary(t, home, ["--network", at("county"), "--anchor-every", "1"]);
    const read = (path: string) => async () => (await fetch(`${notary.url}/v1/${path}`)).text();
    await eventually(read("status"), (status) => /"configuration":"0x[0-9a-f]{64}"/.test(status));
    await t.test(
      "a notary anchors on Fabric's own nodes",
      { skip: real === undefined && "$ATTESTRY_FABRIC_HOME names no distribution of Fabric" },
      async () => {
        writeFileSync(at("deed.txt"), "deed\n");
        await notarize(home, notary, "deed.txt");
        await eventually(read("anchors"), (anchors) => anchors.includes('"final"'));
      },
    );
  });
});
