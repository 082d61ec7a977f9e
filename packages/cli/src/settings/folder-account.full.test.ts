import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { run, temporaryHome } from "../../test-kit/program.ts";

const skip = process.getuid?.() !== 0 && "only root can become another account";

test("root's backup and trial leave nothing of root's, though only root can read the passphrase", {
  skip,
}, async (t) => {
  const home = temporaryHome(t);
  const [data, backups] = [join(home, "data"), join(home, "data-backups")];
  assert.equal((await run(["init", "--data", data, "--yes"], { home })).code, 0);
  execFileSync("chown", ["-R", "4711:4711", data, backups]);
  for (const command of [["backup"], ["restore", "--trial"]]) {
    const { code, stderr } = await run([...command, "--data", data], { home, ownProcess: true });
    assert.deepEqual([code, stderr], [0, ""]);
  }
  assert.equal(execFileSync("find", [data, backups, "!", "-uid", "4711"], { encoding: "utf8" }), "");

  execFileSync("chown", ["-R", "root", join(backups, "snapshots")]);
  assert.match((await run(["backup", "--data", data], { home })).stderr, /snapshots belongs to root.*chown -R/);
});
