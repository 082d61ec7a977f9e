import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { openNotary } from "@attestry/server";
import { run, temporaryHome } from "../../test-kit/program.ts";

test("backup names a skipped file, and fills a rotated folder only if --to names it", async (t) => {
  const home = temporaryHome(t);
  const [data, location] = [join(home, "data"), join(home, "backup")];
  await (await openNotary({ data })).close();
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

  writeFileSync(join(location, "snapshots", "00000002"), "decayed");
  const restored = await run(["restore", "--from", location, "--data", "copy"], { home });
  assert.match(restored.stdout, /✗ Snapshot 2 is damaged.*The audit found nothing beyond/s);
});

test("a backup to another location leaves the warnings and the schedule of the notary's locked backup", async (t) => {
  const home = temporaryHome(t);
  const data = join(home, "data");
  await (await openNotary({ data })).close();
  writeFileSync(join(data, "settings.yaml"), "backupTo: ../own\n");
  const notes = Object.entries({
    "backup.locks": '{"state":"partial"}',
    "backup.omitted": '{"skippedFiles":[],"pendingCount":2}',
    "backup.time": "2020-01-01T00:00:00Z",
  });
  for (const [name, text] of notes) writeFileSync(join(data, name), text, { mode: 0o600 });
  async function listNotesKeptBy(location: string): Promise<typeof notes> {
    assert.equal((await run(["backup", "--data", data, "--to", location], { home })).code, 0);
    return notes.filter(
      ([name, text]) => existsSync(join(data, name)) && readFileSync(join(data, name), "utf8") === text,
    );
  }
  assert.deepEqual(await listNotesKeptBy("disk"), notes);
  assert.deepEqual(await listNotesKeptBy("own/"), []);
});

test("a backup is not noted as a success if the state of its locks cannot be saved", async (t) => {
  const home = temporaryHome(t);
  const data = join(home, "data");
  await (await openNotary({ data })).close();
  mkdirSync(join(data, "backup.locks"));
  const { code, stderr } = await run(["backup", "--data", data, "--to", "own"], { home });
  assert.equal(code, 0, stderr);
  assert.ok(existsSync(join(home, "own", "snapshots", "00000001")));
  assert.equal(existsSync(join(data, "backup.time")), false);
});

test("a backup to another location does not end the failure of the notary's own backup", async (t) => {
  const home = temporaryHome(t);
  const data = join(home, "data");
  await (await openNotary({ data })).close();
  writeFileSync(join(data, "settings.yaml"), "backupTo: ../own\n");
  const failurePath = join(data, "backup.failed");
  writeFileSync(failurePath, '{"time":"2020-01-01T00:00:00Z","message":"The share is gone."}', { mode: 0o600 });
  assert.equal((await run(["backup", "--data", data, "--to", "disk"], { home })).code, 0);
  assert.equal(existsSync(failurePath), true);
  assert.equal((await run(["backup", "--data", data, "--to", "own"], { home })).code, 0);
  assert.equal(existsSync(failurePath), false);
});
