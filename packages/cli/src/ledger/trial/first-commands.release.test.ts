/** The five commands with which docs/develop/contracts.md begins. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { isRunning } from "../../../../network/src/process-identity.ts";
import { createReader, ledgers } from "../../../test-kit/contract-trial.ts";

for (const { name, hasGeth, skip } of ledgers)
  test(`the guide's five commands work on ${name}, and leave no process`, { skip, timeout: 600_000 }, async (t) => {
    const reader = createReader(t, hasGeth);
    await reader.followGuide("## Change the contract");

    const processes = reader.listProcesses();
    assert.equal(processes.length, hasGeth ? 4 : 1);
    for (const record of processes) assert.equal(await isRunning(record), false, record.folder);
  });
