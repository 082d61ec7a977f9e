import assert from "node:assert/strict";
import { test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { run, temporaryHome } from "../../../../packages/cli/test-kit/program.ts";
import { startTestServer } from "../../../../packages/server/test-kit/notary.ts";
import { inventGuard } from "../../test-kit/server/guard.ts";

test("a guard without an interval fails both status commands once 36 hours have passed without a scan", async (t) => {
  let aheadMs = 0;
  const home = temporaryHome(t);
  const server = await startTestServer(t, { registers: [], clock: () => Date.now() + aheadMs });
  await createNotaryClient({ url: server.url }).reportScans([await inventGuard("county", server.issuer)(server)]);
  async function listExitCodesAfter(hours: number) {
    aheadMs = hours * 3_600_000;
    const ask = async (...args: string[]) =>
      (await run([...args, "--server", server.url, "--data", server.data], { home })).code;
    return [await ask("guard", "status"), await ask("status", "--check")];
  }
  assert.deepEqual(await listExitCodesAfter(35), [0, 0]);
  assert.deepEqual(await listExitCodesAfter(37), [1, 1]);
});
