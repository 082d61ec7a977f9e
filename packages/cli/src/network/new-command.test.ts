import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { loadNetworkFolder, nodesOf } from "@attestry/network";
import { programPins } from "../../../network/src/install/program-pins.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";
import { createNetworkPlanner } from "../serve/network-planner.ts";

const skip = spawnSync("script", ["--version"]).status !== 0 && "no script of util-linux to make a terminal";

test("on a terminal, new prompts for missing options, and prompts again after an invalid answer", {
  skip,
}, async (t) => {
  const home = temporaryHome(t);
  const command = '"$PROGRAM" network new n --domain ledger.invalid --may-join Health';
  const env = { ...process.env, PROGRAM: join(import.meta.dirname, "../../bin/attestry") };
  const input = ["hashgraph", "", "", "County Court, police", "east, west", "2", ""].join("\n");
  const { status, stdout } = spawnSync("script", ["-qec", command, "/dev/null"], {
    cwd: home,
    env,
    input,
    encoding: "utf8",
  });
  assert.equal(status, 0, stdout);
  assert.match(stdout, /"hashgraph" is not a kind.*needs a member.*smallest plan.*This is a trial.*network invite/s);
  const { plan } = await loadNetworkFolder(join(home, "n"));
  const second = {
    name: "county-court-2",
    member: "county-court",
    region: "west",
    host: "county-court-2.ledger.invalid",
  };
  assert.deepEqual([plan.kind, plan.mayJoin, nodesOf(plan)[1]], ["ethereum", ["health"], second]);
});

test("without a terminal, new names the options that it needs", async (t) => {
  const { code, stderr } = await run(["network", "new", "n", "--kind", "quorum"], { home: temporaryHome(t) });
  assert.deepEqual([code, /Give --kind and --members/.test(stderr)], [2, true]);
});

test("`network new` says which regions got a node, and `network files` says how to use its output", async (t) => {
  const home = temporaryHome(t);
  const line = "network new n --kind quorum --members a,b --regions x,y,z --nodes 1 --domain ledger.invalid";
  const made = await run(line.split(" "), { home });
  assert.match(made.stderr, /fewer nodes than regions: the plan has only x, y\./);
  const written = await run(["network", "files", "n", "--for", "compose", "--out", "out"], { home });
  assert.match(written.stderr, /docker compose up --detach, and as root sh schedule\.sh/);
});

test("for every kind, new warns when one folder holds several members' keys, and says how to set up a real network", async (t) => {
  const home = temporaryHome(t);
  for (const kind of ["ethereum", "quorum", "fabric", "corda"]) {
    const { stderr } = await run(["network", "new", kind, "--kind", kind, "--members", "a,b"], { home });
    assert.match(stderr, /keys of all these members are in this folder.*only your own.*network invite/, kind);
    assert.equal(/^Preview: .* running nodes/m.test(stderr), kind === "quorum" || kind === "fabric", kind);
  }
});

test("a plan from the portal's form gets default host names, which Kubernetes and systemd need", async () => {
  for (const target of ["kubernetes", "systemd"]) {
    const archive = await createNetworkPlanner(undefined).create({
      kind: "fabric",
      members: ["county-recorder-of-deeds", "court"],
      nodes: 1,
      target,
    });
    assert.ok(gunzipSync(archive).includes("court-1.ledger.internal"));
  }
});

test("a plan of geth is judged for Besu wherever its files would run Besu", async (t) => {
  const home = temporaryHome(t);
  const create = (line: string) => run(`network new ${line} --kind ethereum --json`.split(" "), { home });
  const spread = JSON.parse((await create("spread --members a,b,c,d,e --nodes 1 --regions x,y,z")).stdout);
  assert.partialDeepStrictEqual(spread, { judgedFor: "besu", spareNodes: 1, survivesRegion: false });
  assert.match(spread.warning, /runs Besu.*stops when its largest region is lost/);

  const trial = JSON.parse((await create("trial --members a,b,c")).stdout);
  assert.equal(trial.judgedFor, "geth");
  assert.equal(trial.warning, undefined);
  const { stderr } = await run("network files trial --for compose --out out".split(" "), { home });
  assert.match(stderr, /runs Besu.*at least 4 nodes/);
  assert.ok(readFileSync(join(home, "out/compose.yaml"), "utf8").includes(`besu:${programPins.besu.version}`));

  const { advise } = createNetworkPlanner(undefined);
  const request = { kind: "ethereum", members: ["a"], nodes: 5 };
  assert.equal((await advise(request)).spareNodes, 2);
  assert.equal((await advise({ ...request, target: "compose" })).spareNodes, 1);
});

test("new calls a network of Corda a trial, even for one member", async (t) => {
  const { stderr } = await run("network new n --kind corda --members a".split(" "), { home: temporaryHome(t) });
  assert.match(stderr, /Corda 4\.10 gets no security fixes.*This kind is for trials/s);
  assert.doesNotMatch(stderr, /add the other members/);
});

test("new nodes get the pinned Besu and its checksum; an earlier plan keeps its version, and is told to upgrade", async (t) => {
  const home = temporaryHome(t);
  await run("network new n --kind quorum --members a --domain ledger.invalid".split(" "), { home });
  async function writeFiles(): Promise<{ script: string; stderr: string }> {
    const { stderr } = await run("network files n --for systemd --out out".split(" "), { home });
    return { script: readFileSync(join(home, "out/a/a-1/install.sh"), "utf8"), stderr };
  }
  const current = await writeFiles();
  assert.ok(current.script.includes(`besu-${programPins.besu.version}.tar.gz`));
  assert.match(current.script, /SHA256:-[0-9a-f]{64}\}/);
  assert.doesNotMatch(current.stderr, /network upgrade/);

  const planFile = join(home, "n/network.yaml");
  writeFileSync(planFile, readFileSync(planFile, "utf8").replace(/^ +version: .*\n/m, ""));
  const earlier = await writeFiles();
  assert.match(earlier.script, /besu-26\.8\.0\.tar\.gz\.sha256/);
  assert.match(earlier.stderr, /a-1 \(26\.8\.0\).*attestry network upgrade/);
});

test("a trial that an earlier Attestry converted keeps its Besu, and is told to upgrade", async (t) => {
  const home = temporaryHome(t);
  await run("network new n --kind ethereum --members a".split(" "), { home });
  const writeFiles = () => run("network files n --for compose --out out".split(" "), { home });
  assert.doesNotMatch((await writeFiles()).stderr, /network upgrade/);
  for (const file of globSync("n/keys/.for-real-*/besu-version.json", { cwd: home })) rmSync(join(home, file));
  assert.match((await writeFiles()).stderr, /a-1 \(26\.8\.0\).*attestry network upgrade/);
});
