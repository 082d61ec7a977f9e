import assert from "node:assert/strict";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { edit } from "../../../server/test-kit/tampering.ts";
import { run, runJson, temporaryHome } from "../../test-kit/program.ts";

test("a repair rebuilds what it can, restores the rest from a backup, and keeps newer entries", async (t) => {
  const home = temporaryHome(t);
  const { data, notary, issuer, close } = await startTestServer(t);
  const register = async () => notary.register([await issuer.statement()]);
  await register();
  await register();
  assert.equal((await run(["backup", "--data", data, "--to", "backup"], { home })).code, 0);
  await register();
  const { size } = notary.status.head;
  assert.match((await run(["repair", "--data", data], { home })).stderr, /A notary is running/);
  await close();
  const log = join(data, "log.db");
  edit(
    log,
    "UPDATE entry SET entry = x'bad0' WHERE idx = 1; DELETE FROM look_up; INSERT INTO entry VALUES (99, x'00')",
  );
  edit(log, `DELETE FROM head WHERE size = ${size}`);

  const mistyped = await run(["repair", "--data", data, "--witness", "x"], { home });
  assert.deepEqual([mistyped.code, mistyped.stdout], [2, ""]);
  const alone = await run(["repair", "--data", data], { home });
  assert.equal(alone.code, 1, alone.stderr);
  assert.match(alone.stdout, /rows of the log's search index.*Only a backup can bring back entry 1 of the log\./s);
  const [, reportFile = ""] = /findings from before the repair are kept in (.+)\.$/m.exec(alone.stdout) ?? [];
  const codes = JSON.parse(readFileSync(reportFile, "utf8")).named.map(({ code }: { code: string }) => code);
  assert.ok(codes.includes("index-missing"), "what the repair has mended is in the report");
  // A scheduled backup copies the damaged data before the operator repairs it. The repair must skip that snapshot.
  await run(["backup", "--data", data, "--to", "backup"], { home });
  const { code, values } = await runJson(["repair", "--data", data, "--from", "backup"], { home });
  assert.deepEqual([values[0].snapshot, values[0].passedOver], [1, [2]]);
  const [{ needsBackup, findings, alarms, evidence }] = values;
  assert.deepEqual([code, needsBackup, findings, alarms], [0, [], [], []], JSON.stringify(values));
  assert.equal(readFileSync(evidence, "utf8"), '{"table":"entry","row":{"idx":1,"entry":{"hex":"bad0"}}}\n');
  if (process.platform !== "win32") assert.equal(statSync(evidence).mode & 0o077, 0);
  const [audited] = (await runJson(["audit", "--data", data], { home })).values;
  assert.deepEqual([audited.ok, audited.treeSize], [true, size]);
});
