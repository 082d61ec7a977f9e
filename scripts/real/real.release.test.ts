/**
 * `npm run test:real` without Docker. The scenarios run on the closest substitutes, geth and PostgreSQL; the
 * containers' commands go to a script that only records them.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { loadNetworkFolder, nodesOf } from "@attestry/network";
import type { Json } from "../../packages/cli/test-kit/program.ts";
import { temporaryFolder } from "../../packages/files/test-kit/folder.ts";
import { noGeth } from "../../packages/ledger/test-kit/geth.ts";
import { startBesu } from "../../packages/network/test-kit/besu.ts";
import { postgresForTests } from "../../packages/platform/test-kit/postgres/server.ts";
import { checkFaketime, createClockStory } from "./clock.ts";
import { checkDocker } from "./docker.ts";
import { besuProduct, fabricProduct, gethStory } from "./ledger-stories.ts";
import { createContainerRunner, type LedgerProduct } from "./node-runners.ts";
import { runDatabaseCrashStory, startSqlServer } from "./sql-server-story.ts";
import { runStory, type Story, type StoryFunction } from "./story.ts";

const run = (t: TestContext, play: StoryFunction) =>
  runStory("trial", play, { reportLines: [], signal: t.signal, print() {} });

async function mustPass(t: TestContext, play: StoryFunction): Promise<string> {
  const { passed, text } = await run(t, play);
  assert.ok(passed, text);
  return text;
}

/** Puts a fake `docker` first on the PATH. Returns a function that lists its calls. */
function standInForDocker(t: TestContext, script = "echo what Docker says"): () => string[] {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, "docker"), `#!/bin/sh\necho "$*" >> "$0.calls"\n${script}\n`, { mode: 0o755 });
  const before = process.env["PATH"];
  process.env["PATH"] = `${folder}${delimiter}${before}`;
  t.after(() => void Object.assign(process.env, { PATH: before }));
  return () => readFileSync(join(folder, "docker.calls"), "utf8").trim().split("\n");
}

test("without Docker, its engine or Compose, the command says what to do", async (t) => {
  const empty = join(temporaryFolder(t), "bin");
  mkdirSync(empty);
  const main = join(import.meta.dirname, "main.ts");
  const { status, stderr } = spawnSync(process.execPath, [main, "besu"], {
    env: { ...process.env, PATH: empty },
    encoding: "utf8",
  });
  assert.deepEqual([status, /^Docker is not installed\./m.test(stderr)], [2, true], stderr);
  await t.test("no engine", async (t) => {
    standInForDocker(t, "echo permission denied >&2; exit 1");
    await assert.rejects(checkDocker(), /engine does not answer\. Start it.*permission denied/s);
  });
  await t.test("no Compose", async (t) => {
    standInForDocker(t, '[ "$1" != compose ]');
    await assert.rejects(checkDocker(), /Docker has no Compose/);
  });
});

test("the clock's story says how to get faketime, and runs no test under one that has no effect", async (t) => {
  const folder = temporaryFolder(t);
  const before = process.env["PATH"];
  process.env["PATH"] = folder;
  t.after(() => void Object.assign(process.env, { PATH: before }));
  await assert.rejects(checkFaketime(), /apt-get install faketime/);
  writeFileSync(join(folder, "cc"), "#!/bin/sh\n", { mode: 0o755 });
  writeFileSync(join(folder, "faketime"), '#!/bin/sh\nshift 4\nunset LD_PRELOAD\nexec "$@"\n', { mode: 0o755 });
  const { passed, text } = await run(t, createClockStory(["no.test.ts"]));
  assert.equal(passed, false);
  assert.match(text, /FAILED The clock is 400 days ahead.*new process is not shifted/s);
  assert.doesNotMatch(text, /npm test/);
});

/** Starts two nodes, and returns county-1's project, its folder and its `rpc`. */
async function startTwo(story: Story, kind: string, product: LedgerProduct, calls: () => string[]) {
  const machines = await createContainerRunner(story, product);
  await story.runAttestry(
    "network",
    "new",
    "n",
    "--kind",
    kind,
    "--members",
    "county,court",
    "--domain",
    machines.domain ?? "",
  );
  await machines.start("n", ["county-1", "court-1"]);
  const file = /--file (\S+county-1\S+) up /.exec(calls().join("\n"))?.[1] ?? assert.fail();
  const { services }: Json = JSON.parse(readFileSync(file, "utf8"));
  const rpc = new URL(nodesOf((await loadNetworkFolder(join(story.workFolder, "n"))).plan)[0]?.rpc ?? "");
  return { services, folder: dirname(file), port: Number(rpc.port) };
}

test("containers get the generated files, answer to the names in them, and publish only on loopback", async (t) => {
  const calls = standInForDocker(t);
  await mustPass(t, async (story) => {
    const { services, folder, port } = await startTwo(story, "quorum", besuProduct, calls);
    const { dials } = startBesu((name) => readFileSync(join(folder, "county-1", name), "utf8"));
    assert.deepEqual(dials, [...services["county-1"].networks.internet.aliases, "court-1.ledger.test"]);
    assert.deepEqual(services["county-1"].ports, [`127.0.0.1:${port}:8545`]);
  });
  const earlier = calls().length;
  await mustPass(t, async (story) => {
    const { services, port } = await startTwo(story, "fabric", fabricProduct, () => calls().slice(earlier));
    assert.deepEqual(
      Object.values<Json>(services).flatMap(({ ports = [] }) => ports),
      [`127.0.0.1:${port - 1}:7050`, `127.0.0.1:${port + 2}:7053`, `127.0.0.1:${port}:7051`],
    );
    assert.doesNotMatch(JSON.stringify(services), /extra_hosts/);
  });
  const verbs = calls().map((call) => /^network \w+|\b(up|down)\b(?= --)/.exec(call)?.[0]);
  assert.deepEqual(verbs.slice(earlier), ["network create", "up", "up", "down", "down", "network rm"]);
});

test("a failed step ends the story with a report that has the logs and no password, and the container is removed", async (t) => {
  const calls = standInForDocker(t);
  const { passed, text } = await run(t, async (story) => {
    const { url } = await story.step("It starts", () => startSqlServer(story));
    await story.step("It fails", () => Promise.reject(new Error(`No answer at ${url}`)));
    await story.step("It is not reached", async () => {});
  });
  assert.equal(passed, false);
  assert.match(
    text,
    /^test:real trial: FAILED\n.*ok +It starts.*FAILED It fails.*sa:…@.*--- SQL Server\nwhat Docker says\n$/s,
  );
  assert.doesNotMatch(text + calls().join(), /not reached|Pw-1/);
  assert.match(calls().at(-1) ?? "", /^rm --force --volumes attestry-real-/);
});

const postgres = postgresForTests();

test("the database's story passes on PostgreSQL", { skip: postgres.skip ?? false }, async (t) => {
  const server = await postgres.server();
  const url = await server.createDatabase();
  const text = await mustPass(t, (story) =>
    runDatabaseCrashStory(story, { url, kill: () => server.kill(), start: () => server.start() }),
  );
  assert.equal(text.match(/^ok /gm)?.length, 4);
});

test("the network's story passes on geth", { skip: noGeth }, async (t) => {
  assert.equal((await mustPass(t, gethStory)).match(/^ok /gm)?.length, 6);
});
