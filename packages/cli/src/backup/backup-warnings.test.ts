import assert from "node:assert/strict";
import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createNotary } from "@attestry/server";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("backup names a skipped file, and fills a rotated folder only if --to names it", async (t) => {
  const home = temporaryHome(t);
  const [data, location] = [join(home, "data"), join(home, "backup")];
  await (await createNotary({ data })).close();
  writeFileSync(join(data, "settings.yaml"), `backupTo: ${JSON.stringify(location)}\n`);
  writeFileSync(join(data, "thumbs.db"), "no database".repeat(100));
  const backUp = (...more: string[]) => run(["backup", "--data", data, ...more], { home });
  const first = await backUp("--to", location);
  assert.equal(first.code, 0, first.stderr);
  assert.match(first.stdout, /Left out thumbs\.db/);
  assert.doesNotMatch(first.stderr, /lost snapshots/);

  renameSync(location, `${location}.1`);
  mkdirSync(location);
  assert.equal((await backUp()).code, 3);
  const second = await backUp("--to", location);
  assert.equal(second.code, 0, second.stderr);
  assert.match(second.stderr, /Warning: .* has lost snapshots/);
  assert.ok(existsSync(join(location, "snapshots", "00000001")));
});
