import assert from "node:assert/strict";
import { test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { inventGuard } from "../../../server/test-kit/guard.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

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
