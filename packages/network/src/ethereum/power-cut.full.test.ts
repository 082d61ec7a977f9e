/** A power cut, or a stopped container, ends a trial's geth nodes without letting them save anything. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { blockSchema, type RpcBlock, readBlock } from "@attestry/ledger/internal/answers";
import { createRpcClient } from "@attestry/ledger/rpc";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { noGeth } from "../../../ledger/test-kit/geth.ts";
import { listNodeFolders, networkPathsOf } from "../network-folder.ts";
import { createNetwork, startNetwork, stopNetwork } from "../network-operations.ts";
import { readStatus } from "../network-status.ts";
import { findRunningProcess, stopProcess } from "../node-process.ts";
import { createPlan } from "../read-plan.ts";
import { findGeth } from "./geth.ts";

const options = { skip: noGeth, timeout: 400_000 };

async function createTrial(t: TestContext, members: readonly string[]): Promise<string> {
  const path = join(temporaryFolder(t), "network");
  t.after(() => stopNetwork(path));
  await createNetwork(path, createPlan({ kind: "ethereum", members }));
  return path;
}

async function cutPower(path: string): Promise<void> {
  const folders = (await listNodeFolders(path)).map(networkPathsOf(path).nodeFolder);
  const findRunning = async () => (await Promise.all(folders.map(findRunningProcess))).flatMap((found) => found ?? []);
  for (const { pid } of await findRunning()) process.kill(pid, "SIGKILL");
  await eventually(findRunning, (running) => running.length === 0);
}

const readBlockAt = (url: string, number?: number): Promise<RpcBlock> =>
  readBlock(createRpcClient(url), blockSchema, number === undefined ? "latest" : `0x${number.toString(16)}`);

/** Starts the network, and sends a test anchor, which changes the chain's state. @returns a node's address */
async function startAndAnchor(path: string): Promise<string> {
  const { nodes } = await startNetwork(path);
  const problems = (await readStatus(path, { sendsAnchors: true })).flatMap(({ problem }) => problem ?? []);
  assert.deepEqual(problems, []);
  return nodes[0]?.url ?? "";
}

test(
  "a trial keeps its final blocks through three power cuts in a row, and takes anchors again",
  options,
  async (t) => {
    const members = ["county", "court", "police"];
    const path = await createTrial(t, members);
    let url = await startAndAnchor(path);

    for (const cut of [1, 2, 3]) {
      const finalBlock = await readBlockAt(url, (await readBlockAt(url)).number - members.length);
      await cutPower(path);
      url = await startAndAnchor(path);
      assert.equal((await readBlockAt(url, finalBlock.number)).hash, finalBlock.hash, `after cut ${cut}`);
    }
  },
);

/** Runs an action with a geth whose arguments first pass through a line of bash. */
async function withChangedGeth<T>(t: TestContext, line: string, action: () => Promise<T>): Promise<T> {
  const wrapper = join(temporaryFolder(t), "geth");
  const { program } = await findGeth();
  writeFileSync(wrapper, `#!/bin/bash\n${line}\nexec -a "$0" '${program}' "$@"\n`, { mode: 0o755 });
  t.mock.property(process, "env", { ...process.env, ATTESTRY_GETH: wrapper });
  return action().finally(() => t.mock.reset());
}

test("a node whose first start ended in the middle of geth init starts on its own chain", options, async (t) => {
  const path = await createTrial(t, ["county"]);
  const interruptInit = `[ "$1" = init ] && mkdir -p "$3/geth/chaindata" && exit 130`;
  await assert.rejects(withChangedGeth(t, interruptInit, () => startNetwork(path)));

  await startAndAnchor(path);
});

/** Up to version 0.6.0, geth ran in its default mode, which keeps recent state only in memory. */
const startAsEarlierVersion = (t: TestContext, path: string): Promise<string> =>
  withChangedGeth(t, `set -- "\${@/#archive/full}"`, () => startAndAnchor(path));

test("a trial that an earlier version started gets its blocks back after a power cut", options, async (t) => {
  const path = await createTrial(t, ["county", "court", "police"]);
  const firstBlock = await readBlockAt(await startAsEarlierVersion(t, path), 1);
  await stopProcess(networkPathsOf(path).nodeFolder("county-1")); // the two others could outweigh its chain
  await cutPower(path);

  assert.equal((await readBlockAt(await startAndAnchor(path), 1)).hash, firstBlock.hash);
});

test("a node whose blocks cannot be restored is reported, and signs nothing", options, async (t) => {
  const path = await createTrial(t, ["county"]);
  const firstBlock = await readBlockAt(await startAsEarlierVersion(t, path), 1);
  await cutPower(path);

  for (const exitCode of [0, 1]) {
    const starting = withChangedGeth(t, `[ "$1" = import ] && exit ${exitCode}`, () => startNetwork(path));
    await assert.rejects(starting, { code: "UNAVAILABLE_LEDGER", message: /fell back.*attestry network new/ });
    assert.deepEqual(await stopNetwork(path), []);
  }
  assert.equal((await readBlockAt(await startAndAnchor(path), 1)).hash, firstBlock.hash);
});
