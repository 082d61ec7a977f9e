import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { bundled } from "../../server/test-kit/bundled.ts";
import { checkAfterFault, samplePaper } from "../test-kit/sample-papers.ts";
import { openTestVault, temporaryFolder } from "../test-kit/sample-vault.ts";

const child = await bundled(new URL("../test-kit/papers-child.ts", import.meta.url));

/** The steps of the second group, each with whether recovery completes that group. */
const isCompletedByStep = {
  "after catalogue.addLabelledUploads:2": false,
  "after objects.writeNew:2": false,
  "after log.submitAll:3": false,
  "after catalogue.addFirstEvents:2": true,
  "after log.submitAll:4": true,
};

for (const [step, isCompleted] of Object.entries(isCompletedByStep))
  test(`a vault that is killed ${step} keeps its acknowledged papers, and no orphan`, async (t) => {
    const folder = temporaryFolder(t);
    const options = { env: { ...child.env, KILL_AT: step }, encoding: "utf8" } as const;
    const { signal, stdout, stderr } = spawnSync(process.execPath, [...child.args, folder], options);
    assert.equal(signal, "SIGKILL", stderr);
    const acknowledged = Array.from(stdout.match(/\d+/g) ?? assert.fail(stderr), (seed) => samplePaper(Number(seed)));
    const vault = await openTestVault(t, { folder });
    await checkAfterFault(vault, acknowledged, step);
    assert.equal((await vault.catalogue.listIds(undefined, 10)).length > acknowledged.length, isCompleted);
  });
