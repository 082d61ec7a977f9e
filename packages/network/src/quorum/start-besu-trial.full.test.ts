/** Tests `up` with Besu on this machine, and upgrades of Besu on real machines. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { type TestContext, test } from "node:test";
import { waitFor } from "@attestry/core/internal/every";
import { fundOnAnvil } from "@attestry/ledger";
import { runJson } from "../../../cli/test-kit/program.ts";
import { standIn } from "../../test-kit/programs.ts";
import { startQbft } from "../../test-kit/qbft.ts";
import { loadEvmNetwork } from "../evm/evm-network.ts";
import { programPins } from "../install/program-pins.ts";
import { acceptMember, joinNetwork, removeMember, writeInvitation } from "../membership.ts";
import { networkPathsOf, writePlan } from "../network-folder.ts";
import { connectProgram, createNetwork, loadNetworkFolder, startNetwork, stopNetwork } from "../network-operations.ts";
import { withNodes } from "../network-plan.ts";
import { readStatus } from "../network-status.ts";
import { findRunningProcess, stopProcess } from "../node-process.ts";
import { createPlan } from "../read-plan.ts";
import { restartNodes, upgradeNext } from "../upgrade.ts";
import { writeDeploymentFiles } from "../write-deployment-files.ts";
import { readOperatorKeys } from "./operator-auth.ts";

const variable = "ATTESTRY_BESU_HOME";

async function networkOf(t: TestContext, members: readonly string[]) {
  const home = mkdtempSync(join(tmpdir(), "attestry-besu-"));
  const path = join(home, "n");
  t.after(async () => {
    await Promise.allSettled([path, join(home, "ours")].map(stopNetwork));
    rmSync(home, { recursive: true, force: true });
  });
  await createNetwork(path, createPlan({ kind: "quorum", members, settings: { chainId: 31337 } }));
  return { home, path };
}

const skip = !process.env[variable] && `$${variable} names no distribution of Besu`;

test("with the real Besu, a member joins, one leaves, and all nodes restart", {
  skip,
  timeout: 1_800_000,
}, async (t) => {
  const { home, path } = await networkOf(t, ["county", "court", "police", "state"]);
  const [invitation, request] = [join(home, "invitation.json"), join(home, "request.json")];
  await startNetwork(path);
  await writeInvitation(path, invitation);
  await joinNetwork({ invitation, request, path: join(home, "ours"), member: "health", nodes: 1 });
  await startNetwork(join(home, "ours"));
  assert.ok(await waitFor(async () => (await acceptMember(path, request)).decided, 120_000));
  assert.ok(await waitFor(async () => (await removeMember(path, "police")).decided, 120_000));
  assert.deepEqual(await restartNodes(path), ["county-1", "court-1", "state-1"]);
});

test("a stand-in for Besu", { timeout: 300_000 }, async (t) => {
  const { home, path } = await networkOf(t, ["county", "court"]);
  const made = await loadEvmNetwork(await loadNetworkFolder(path));
  const { cards } = made;
  const chain = await startQbft("besu", made, async () => [...readOperatorKeys(made).values()]);
  t.after(() => chain.close());
  const [url = "", other = ""] = chain.urls.values();
  await fundOnAnvil({ url }, cards[0]?.account ?? "");
  const events: string[] = [];
  const install = (version: string) =>
    standIn(join(home, "besu/bin/besu"), `besu/v${version}/linux-x86_64/openjdk-java-25`, ({ ARGUMENT = "" }) => {
      const settings = readFileSync(ARGUMENT.replace("--config-file=", ""), "utf8");
      for (const name of ["p2p-interface", "rpc-http-host", "metrics-host"])
        assert.ok(settings.includes(`${name}="127.0.0.1"`));
      const server = createServer((socket) =>
        pipeline(socket, connect(Number(new URL(url).port), "127.0.0.1"), socket, () => {}),
      );
      server.listen(Number(/rpc-http-port=(\d+)/.exec(settings)?.[1]), "127.0.0.1");
      events.push(`start ${version}`);
      return () => {
        events.push(`stop ${version}`);
        server.close();
      };
    });
  process.env[variable] = join(home, "besu");

  await t.test("version and ports are checked first, and nodes come back at their addresses", async () => {
    await assert.rejects(startNetwork(path), /does not run \(ENOENT\)\. Unpack Besu/);
    await install("26.8.0");
    const started = await startNetwork(path);
    await stopProcess(networkPathsOf(path).nodeFolder("court-1"));
    assert.match((await readStatus(path))[1]?.problem ?? "", /^It does not run/);
    await assert.rejects(restartNodes(path), /while court-1 is unhealthy/);
    const taken = createServer().listen(Number(new URL(started.nodes[1]?.url ?? "").port), "127.0.0.1");
    await once(taken, "listening");
    await assert.rejects(startNetwork(path), /Port \d+ of court-1 is taken/).finally(() => taken.close());
    assert.deepEqual(await startNetwork(path), started);
  });

  await t.test("a program's account is added to the running nodes, once", async () => {
    const folder = join(home, "program");
    const { account, next } = await connectProgram(path, { folder });
    await connectProgram(path, { folder });
    assert.equal(next, undefined);
    assert.deepEqual(chain.senders.slice(cards.length), [account.toLowerCase()]);
  });

  await t.test("a new version is rolled out node by node, and one that is too old stops no node", async () => {
    await install("26.7.0");
    await assert.rejects(restartNodes(path), /has version 26\.7\.0, and the network needs 26\.7\.1/);
    assert.ok(await findRunningProcess(networkPathsOf(path).nodeFolder("county-1")));
    await install("26.9.0");
    events.length = 0;
    assert.deepEqual(await restartNodes(path), ["county-1", "court-1"]);
    assert.deepEqual(events, ["stop 26.8.0", "start 26.9.0", "stop 26.8.0", "start 26.9.0"]);
  });

  await t.test(
    "a trial goes on with the Besu that Attestry 0.5.0 installed, and a new trial does not get it",
    async (t) => {
      const programs = join(home, "attestry/programs");
      mkdirSync(join(programs, "jre-25.0.4.1"), { recursive: true });
      symlinkSync(join(home, "besu"), join(programs, "besu-26.8.0"));
      t.mock.property(process, "env", { ...process.env, [variable]: "", XDG_CACHE_HOME: home });
      await stopProcess(networkPathsOf(path).nodeFolder("court-1"));
      const { nodes, warning } = await startNetwork(path);
      assert.deepEqual(
        nodes.map(({ name }) => name),
        ["county-1", "court-1"],
      );
      assert.match(warning ?? "", /lacks security fixes.*attestry install besu/);
      await assert.rejects(startNetwork((await networkOf(t, ["county"])).path), { data: { install: "besu" } });

      rmSync(programs, { recursive: true });
      await assert.rejects(restartNodes(path), { data: { install: "besu" } });
      assert.ok(
        await findRunningProcess(networkPathsOf(path).nodeFolder("county-1")),
        "without Besu no node is stopped",
      );
    },
  );

  await t.test(
    "on real machines an upgrade changes one node's files, and the next node's only while all are healthy",
    async () => {
      await stopNetwork(path);
      const network = await loadNetworkFolder(path);
      await writePlan(
        network,
        withNodes(network.plan, (node) => ({
          ...node,
          host: `${node.name}.invalid`,
          rpc: node.name === "county-1" ? url : other,
        })),
      );
      await writeDeploymentFiles(path, "compose", join(home, "out"));
      const { values } = await runJson(["network", "upgrade", path, "--to", "26.10.0"], { home });
      assert.deepEqual(values, [{ node: "county-1", left: ["court-1"], downgradedFrom: programPins.besu.version }]);
      assert.deepEqual((await writeDeploymentFiles(path, "compose", join(home, "out"))).written, [
        "county/county-1.invalid/compose.yaml",
      ]);
      chain.stop([...chain.urls.keys()][0] ?? "");
      await assert.rejects(upgradeNext(path, "26.10.0"), /while county-1 is unhealthy/);
      await assert.rejects(upgradeNext(path, "26.4.0"), /Besu 26\.4\.0 cannot run this chain/);
      await assert.rejects(upgradeNext(path, "latest; id"), /not a version/);
    },
  );
});
