import assert from "node:assert/strict";
import { test } from "node:test";
import { recordLog } from "../../../test-kit/bare-features.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { openRepository } from "./repository/repository.ts";
import { listSnapshotNumbers } from "./repository/snapshot.ts";
import { runInChildProcess } from "./run-in-child-process.ts";

test("a backup whose notary has lost its turn writes no snapshot", async (t) => {
  const { data } = await startTestServer(t, { registers: [] });
  const location = temporaryFolder(t);
  const controller = new AbortController();
  const deps = { signal: controller.signal, checkTurn: async () => controller.abort(), logger: recordLog().logger };
  await runInChildProcess({ job: "backup", options: { data, location } }, deps);
  assert.deepEqual(await listSnapshotNumbers(await openRepository({ location }, "read")), []);
});
