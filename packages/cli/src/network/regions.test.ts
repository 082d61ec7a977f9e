/** A plan with regions is for real machines, so no command puts its validators together on one machine. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { run, temporaryHome } from "../../test-kit/program.ts";
import { createNetworkPlanner } from "../serve/network-planner.ts";

const regions = "usgovvirginia,usgovtexas,usgovarizona";

/** Runs a command line with paths that hold no ledger's programs. A command that tries to start nodes names the variable. */
function runIn(home: string, line: string): ReturnType<typeof run> {
  const none = join(home, "none");
  const env = { ATTESTRY_BESU_HOME: none, ATTESTRY_FABRIC_HOME: none, ATTESTRY_CORDA: none, ATTESTRY_GETH: none };
  return run(line.split(" "), { home, env });
}

test("Compose and Kubernetes demand hosts for a plan with regions", async (t) => {
  const home = temporaryHome(t);
  await runIn(home, `network new n --kind quorum --members county,court,police --nodes 2 --regions ${regions}`);

  for (const target of ["compose", "kubernetes"]) {
    const { code, stderr } = await runIn(home, `network files n --for ${target} --out out`);
    assert.equal(code, 2, target);
    assert.match(stderr, /county-1 has no "host".*region to local/s);
    assert.equal(existsSync(join(home, "out")), false);
  }
});

test("the files of a trial are not said to be for several machines or clusters", async (t) => {
  const home = temporaryHome(t);
  await runIn(home, "network new n --kind quorum --members county,court");

  assert.match((await runIn(home, "network files n --for compose --out c")).stderr, /on one machine only/);
  assert.match((await runIn(home, "network files n --for kubernetes --out k")).stderr, /in one namespace/);
});

for (const kind of ["ethereum", "quorum", "fabric", "corda"]) {
  test(`${kind}: the command that is printed for a plan with regions writes a template for each member`, async (t) => {
    const home = temporaryHome(t);
    const made = await runIn(home, `network new n --kind ${kind} --members a,b,c --nodes 1 --regions ${regions}`);

    const nextCommand = /^The plan is in .* attestry (network .*)$/m.exec(made.stderr)?.[1] ?? "";
    assert.equal(nextCommand, "network files n --for azure --out azure");
    assert.equal((await runIn(home, nextCommand)).code, 0);
    assert.ok(existsSync(join(home, "azure/c/mainTemplate.json")));
  });
}

for (const kind of ["quorum", "fabric", "corda"]) {
  test(`${kind}: network up starts no node of a plan with regions`, async (t) => {
    const home = temporaryHome(t);
    await runIn(home, `network new n --kind ${kind} --members county --nodes 3 --regions ${regions}`);

    const { code, stderr } = await runIn(home, "network up n");
    assert.equal(code, 2, stderr);
    assert.match(stderr, /is no trial.*attestry network files/s);
    assert.equal(existsSync(join(home, "n/nodes")), false);
  });
}

test("a trial with regions that an earlier version has started here still starts here", async (t) => {
  const home = temporaryHome(t);
  await runIn(home, `network new n --kind quorum --members county --nodes 3 --regions ${regions}`);
  mkdirSync(join(home, "n/nodes/county-1"), { recursive: true });

  assert.match((await runIn(home, "network up n")).stderr, /only a trial.*ATTESTRY_BESU_HOME/s);
});

test("network up says that geth ignores a plan's regions", async (t) => {
  const home = temporaryHome(t);
  await runIn(home, `network new a --kind ethereum --members county --regions ${regions}`);
  await runIn(home, `network new b --kind ethereum --consensus stake --members county --regions ${regions}`);
  await runIn(home, "network new c --kind ethereum --members county");

  assert.match((await runIn(home, "network up a")).stderr, /only a trial/);
  assert.match((await runIn(home, "network up b")).stderr, /only a trial/);
  assert.doesNotMatch((await runIn(home, "network up c")).stderr, /only a trial/);
});

test("a newcomer is told to start its nodes here only in a trial", async (t) => {
  const home = temporaryHome(t);
  await runIn(home, "network new n --kind quorum --members county");
  const read = (name: string): string => readFileSync(join(home, "n", name), "utf8");
  const genesis = JSON.parse(read("genesis.json"));
  const cards = [JSON.parse(read("members/county.json"))];
  const contract = `0x${"11".repeat(20)}`;
  const invitation = { version: 1, plan: read("network.yaml"), genesis, cards, contract, peers: [] };
  writeFileSync(join(home, "invitation.json"), JSON.stringify(invitation));
  const joinAs = async (line: string) => (await runIn(home, `network join invitation.json ${line}`)).stderr;

  assert.match(await joinAs("a --member health"), /Start your nodes: attestry network up a/);
  const onAzure = await joinAs("b --member health --region usgovtexas");
  assert.match(onAzure, /attestry network files b --for azure/);
  assert.doesNotMatch(onAzure, /Start your nodes: attestry network up/);
  assert.match(await joinAs("c --member health --host ledger.invalid"), /attestry network files c --for compose/);

  await joinAs(`d --member health --region ${regions}`);
  assert.match(readFileSync(join(home, "d/network.yaml"), "utf8"), /health-3\s+region: usgovarizona/);
  assert.match(await joinAs(`e --member health --region ${regions} --host ledger.invalid`), /--fingerprint/);
});

test("the portal's form gives each node of a plan with regions its own Compose project", async () => {
  const request = { kind: "quorum", members: ["county", "court"], nodes: 1, regions: ["east", "west"] };
  const archive = await createNetworkPlanner(undefined).create({ ...request, target: "compose" });

  assert.ok(gunzipSync(archive).includes("compose/court/court-1.ledger.internal/compose.yaml"));
});

test("without --nodes, a plan has the fewest nodes that survive the loss of a region", async (t) => {
  const home = temporaryHome(t);
  async function create(name: string, options: string): Promise<[number[], boolean | undefined]> {
    const { plan, survivesRegion } = JSON.parse((await runIn(home, `network new ${name} ${options} --json`)).stdout);
    return [plan.members.map(({ nodes }: { nodes: unknown[] }) => nodes.length), survivesRegion];
  }

  assert.deepEqual(await create("one", `--kind quorum --members a --regions ${regions}`), [[6], true]);
  assert.deepEqual(await create("two", `--kind fabric --members a,b --regions ${regions}`), [[3, 3], true]);
  assert.deepEqual(await create("three", `--kind ethereum --members a,b,c --regions ${regions}`), [[2, 2, 2], true]);
  assert.deepEqual(await create("wide", "--kind quorum --members a --regions w,x,y,z"), [[4], true]);
  assert.deepEqual(await create("chosen", `--kind quorum --members a --nodes 4 --regions ${regions}`), [[4], false]);

  // No number of nodes would help these plans.
  assert.deepEqual(await create("narrow", "--kind quorum --members a,b --regions x,y"), [[1, 1], false]);
  assert.deepEqual(await create("corda", `--kind corda --members a,b,c --regions ${regions}`), [[1, 1, 1], false]);
  assert.deepEqual(await create("trial", "--kind ethereum --members a,b,c"), [[1, 1, 1], undefined]);
});
