import assert from "node:assert/strict";
import { cpSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { backUp } from "./backup.ts";
import { type RestoreOptions, restore } from "./restore.ts";

async function stopAndBackUp(t: TestContext) {
  const location = join(temporaryFolder(t), "backup");
  const server = await startTestServer(t);
  const { data } = server;
  await server.batch([await server.issuer.statement()]);
  await backUp({ data, location, provesStop: true });
  const isProved = async (options: Partial<RestoreOptions> = {}): Promise<boolean> =>
    (await restore({ location, data: temporaryFolder(t), ...options })).stoppedAt !== undefined;
  assert.equal(await isProved(), false, "the notary was running");
  await server.close();
  await backUp({ data, location, provesStop: true });
  return { data, location, isProved };
}

test("a clean stop is proved once, for the newest state, in the location that it was written to", async (t) => {
  const { location, isProved } = await stopAndBackUp(t);
  const copy = temporaryFolder(t);
  cpSync(location, copy, { recursive: true });
  assert.equal(await isProved({ location: copy }), false);
  assert.equal(await isProved({ snapshot: 1 }), false);
  assert.equal(await isProved({ prepare: true }), false);
  assert.equal(await isProved(), true);
  assert.equal(await isProved(), false, "the first copy may have gone on");
});

test("the next start withdraws the proof, and is refused while it cannot", async (t) => {
  const { data, location, isProved } = await stopAndBackUp(t);
  renameSync(location, `${location}.away`);
  mkdirSync(location);
  await assert.rejects(startTestServer(t, { data }), /Is its share mounted\?.*delete .*backup\.stopped/);
  rmSync(location, { recursive: true });
  renameSync(`${location}.away`, location);
  await startTestServer(t, { data });
  assert.equal(await isProved(), false);
});
