// A notary that is killed while it becomes a successor is that successor after its next start.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { nodeOptions } from "../../../../../scripts/test/node-options.ts";
import { isFullDepth } from "../../../../core/test-kit/runs.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { checkPaper, handOutPaper, startOnFolder } from "../../../test-kit/reopening.ts";
import { replaceLogKeys } from "../keys/replace-log-keys.ts";
import { backUp } from "./backup.ts";
import { savePendingSuccessor } from "./pending-successor.ts";
import { restore } from "./restore.ts";

test("after a kill at any step, the next start ends as the same successor", async (t) => {
  const home = temporaryFolder(t);
  const [location, restored] = [join(home, "backup"), join(home, "restored")];
  const first = await startTestServer(t, { registers: [] });
  const paper = await handOutPaper(first);
  await first.close();
  await replaceLogKeys({ data: first.data }); // its file of key changes fits only the old origin
  await backUp({ data: first.data, location });
  await restore({ location, data: restored });
  const origin = "log.example/2";
  await savePendingSuccessor(restored, { origin, missingHead: undefined, backupTime: undefined });
  await assert.rejects(backUp({ data: restored, location }), /Starting the notary finishes that/);

  let isKilled = true;
  for (let count = 1; isKilled; count += isFullDepth() ? 1 : 5)
    await t.test(`step ${count}`, async (own) => {
      isKilled = false;
      const data = join(home, String(count));
      cpSync(restored, data, { recursive: true });
      const doomed = join(import.meta.dirname, "../../../test-kit/doomed-succession.ts");
      const child = spawn(process.execPath, [...nodeOptions, doomed, data, String(count)], { stdio: "inherit" });
      const [exitCode, signal] = await once(child, "exit");
      isKilled = signal === "SIGKILL";
      assert.ok(isKilled || (exitCode === 0 && count > 10), "it is killed until the count passes its last step");

      const copy = await startOnFolder(own, { data, registers: [] });
      assert.equal(copy.notary.origin, origin);
      assert.equal(copy.notary.gaps.length, 1);
      assert.equal((await copy.client.review()).decision, undefined);
      assert.equal((await checkPaper(copy, paper)).outcome, "verified");
      await copy.close();
      assert.deepEqual(await findingsOf({ data }), []);
    });
});
