/** `attestry network` and `attestry up --network`, as an operator types them. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRpcClient } from "@attestry/ledger/rpc";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { noGeth } from "../../../ledger/test-kit/geth.ts";
import { readPeers } from "../../../network/src/ethereum/geth.ts";
import { callIpc } from "../../../network/src/ethereum/ipc.ts";
import { listeningAt } from "../../../network/test-kit/sockets.ts";
import { notarize } from "../../test-kit/anchors.ts";
import { type Json, run, runJson, type Scope, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("a plan is made, and each obstacle to running it is reported with its remedy", async (t) => {
  const home = temporaryHome(t);
  const members = ["--members", "County Court,police,state"];
  const made = await runJson(["network", "new", "n", "--kind", "quorum", ...members, "--regions", "east,west"], {
    home,
  });
  assert.equal(made.code, 0);
  assert.deepEqual([made.values[0].plan.members.length, made.values[0].survivesRegion], [3, false]);
  assert.match(made.values[0].warning, /at least 4 nodes/);
  const again = await run(["network", "new", "n", "--kind", "quorum", ...members], { home });
  assert.deepEqual([again.code, /not empty/.test(again.stderr)], [2, true]);
  assert.match((await run(["network", "up", "n"], { home })).stderr, /attestry network files/);
  assert.match((await run(["network", "status", "nowhere"], { home })).stderr, /attestry network new/);

  await run(["network", "new", "trial", "--kind", "ethereum", ...members], { home });
  const without = await run(["network", "up", "trial"], { home, env: { ATTESTRY_GETH: join(home, "none") } });
  assert.deepEqual([without.code, /attestry install geth/.test(without.stderr)], [3, true]);
  const notary = await run(["up", "--data", "d", "--port", "0", "--network", "trial"], { home });
  assert.deepEqual([notary.code, /attestry network up/.test(notary.stderr)], [3, true]);
  const alone = await run(["up", "--data", "d", "--port", "0", "--member", "police"], { home });
  assert.deepEqual([alone.code, /--network/.test(alone.stderr)], [2, true]);
});

/** The contents of all files in a folder, as text. */
function contentOf(folder: string): string {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name));
  return names
    .filter((name) => statSync(name).isFile())
    .map((name) => readFileSync(name, "latin1"))
    .join("\n");
}

test("a notary anchors while nodes die, a disk is lost, the network is split, a member joins and another leaves", {
  skip: noGeth,
  timeout: 600_000,
}, async (t) => {
  const cleanups: (() => void | Promise<void>)[] = [];
  t.after(async () => {
    for (const done of cleanups.reverse()) await done(); // the nodes stop before their folder is removed
  });
  const scope: Scope = { after: (done) => void cleanups.push(done) };
  const home = temporaryHome(scope);
  const network = async (...args: string[]) => {
    const ran = await runJson(["network", ...args], { home });
    assert.equal(ran.code, 0, `${args.join(" ")}: ${ran.stdout}${ran.stderr}`);
    return ran.values[0];
  };
  for (const folder of ["n", "ours"]) scope.after(() => run(["network", "down", folder], { home }).then(() => {}));
  await network("new", "n", "--kind", "ethereum", "--members", "county,court,police,state");
  const { contract, nodes, chain } = await network("up", "n");
  assert.equal(chain.evmVersion, "london");
  const [program] = (await runJson(["ledger", "connect", "program", "--network", "n"], { home })).values;
  const rpc = createRpcClient(program.chain.url);
  assert.notEqual(await rpc.call("eth_getBalance", [program.account, "latest"]), "0x0");
  assert.match(String(await rpc.call("web3_clientVersion", [])), /^Geth/);
  const options = ["--network", join(home, "n"), "--member", "court", "--anchor-every", "1"];
  const notary = await startNotary(scope, home, options);
  let entries = 0;
  const anchors = async (): Promise<Json[]> => (await (await fetch(`${notary.url}/v1/anchors`)).json()).anchors;
  const anchorOne = async (): Promise<void> => {
    const size = ++entries;
    writeFileSync(join(home, `deed-${size}.txt`), `${size}\n`);
    await notarize(home, notary, `deed-${size}.txt`);
    await eventually(anchors, (all) => all.some((one) => one.size >= size && /included|final/.test(one.state)));
  };
  const processOf = (node: string): Json =>
    JSON.parse(readFileSync(join(home, "n/nodes", node, "process.json"), "utf8"));
  const kill = (node: string): void => void process.kill(processOf(node).pid, "SIGKILL");
  if (process.platform === "linux") {
    for (const { name } of nodes) assert.deepEqual(listeningAt(processOf(name).pid), ["0100007F"], "127.0.0.1 alone");
  }

  renameSync(join(home, "n/contract.json"), join(home, "contract.json"));
  assert.match((await run(["network", "status", "n"], { home })).stdout, /no contract for anchors/);
  renameSync(join(home, "contract.json"), join(home, "n/contract.json"));

  // The two sides are disconnected. The larger one continues, and the other catches up after reconnecting.
  const alone = processOf("state-1").ipc;
  for (const { ipc } of ["county-1", "court-1", "police-1"].map(processOf)) {
    await callIpc(ipc, "admin_removePeer", [(await readPeers(alone)).ownAddress]);
    await callIpc(alone, "admin_removePeer", [(await readPeers(ipc)).ownAddress]);
  }
  await anchorOne();
  const split = (await runJson(["network", "status", "n"], { home })).values[0].nodes;
  assert.deepEqual(
    split.map(({ problem }: Json) => problem),
    [null, null, null, "It has no connection to any other node."],
  );
  await network("up", "n");
  await eventually(
    () => callIpc(alone, "eth_blockNumber"),
    (height) => Number(height) > split[0].height + 1,
  );

  kill("court-1"); // the notary's own node
  await anchorOne();
  const { code, values } = await runJson(["network", "status", "n"], { home });
  const ill = values[0].nodes.filter(({ healthy }: Json) => !healthy);
  assert.deepEqual([code, ill.map(({ name }: Json) => name)], [1, ["court-1"]]);
  assert.match(ill[0].problem, /^It does not run\. Start it: attestry network up/);
  rmSync(join(home, "n/nodes/court-1"), { recursive: true }); // the node's disk is gone, too

  await network("invite", "n", "--out", "invitation.json");
  const { fingerprint } = await network("join", "invitation.json", "ours", "--member", "Health");
  const other = await run(["network", "accept", "n", "ours/request.json", "--fingerprint", "0000"], { home });
  assert.deepEqual([other.code, /another fingerprint/.test(other.stderr)], [2, true]);
  const early = await run(["network", "accept", "n", "ours/request.json"], { home });
  assert.match(early.stderr, /health-1 is not connected yet/);
  await Promise.all([network("up", "n"), network("up", "ours"), anchorOne()]);
  const [accepted] = await Promise.all([
    network("accept", "n", "ours/request.json", "--fingerprint", fingerprint),
    anchorOne(),
  ]);
  assert.deepEqual(accepted, { member: "health", decided: true });
  for (const [keys, other] of [
    ["ours/keys/health", "n"],
    ["n/keys/county", "ours"],
  ] as const) {
    const passedOn = ["invitation.json", "ours/request.json"].map((file) => readFileSync(join(home, file), "utf8"));
    const seen = [contentOf(join(home, other)), ...passedOn].join();
    const files = readdirSync(join(home, keys)).filter((name) => name.endsWith(".key"));
    const secrets = files.map((name) =>
      readFileSync(join(home, keys, name), "utf8")
        .trim()
        .replace(/^0x/, ""),
    );
    assert.deepEqual(
      secrets.map((secret) => seen.includes(secret)),
      [false, false],
      `${keys}: node and account`,
    );
  }

  const [removed] = await Promise.all([network("remove", "n", "police"), anchorOne()]);
  assert.deepEqual(removed, { member: "police", decided: true });
  const { nodes: present } = await network("status", "n"); // the exit code says that all nodes are healthy
  assert.deepEqual([present[3].name, present[3].url], ["health-1", null], "another's node is judged by its blocks");
  kill("police-1"); // its member was removed, so the network no longer needs this node
  kill("county-1");
  await anchorOne();

  // This file has the address at which other members' nodes reach the node.
  const config = () => readFileSync(join(home, "n/nodes/state-1/geth.toml"), "utf8");
  const before = config();
  assert.deepEqual((await network("down", "n")).stopped, ["court-1", "state-1"]);
  const again = await network("up", "n");
  assert.deepEqual([again.contract, again.nodes[0]], [contract, nodes[0]], "nodes come back at their old addresses");
  assert.deepEqual([/127\.0\.0\.1:[1-9]/.test(before), config()], [true, before]);
  await anchorOne();

  const all = await eventually(anchors, (found) => found.every(({ state }) => state === "final"));
  assert.deepEqual(
    all.map(({ size }) => size),
    [7, 6, 5, 4, 3, 2, 1],
    "no anchor is lost",
  );
});
