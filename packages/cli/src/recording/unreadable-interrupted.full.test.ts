import assert from "node:assert/strict";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { waitFor } from "@attestry/core/internal/every";
import { openSpool } from "../../../agent/src/spool.ts";
import { run, start, startSuite } from "../../test-kit/program.ts";

const { home, notary } = await startSuite(["--no-ledger"]);
const target = ["--server", notary.url, "--data", notary.data];
mkdirSync(join(home, "card"));
writeFileSync(join(home, "card", "new.txt"), "new");

/** Returns a recorder's folder, with a folder in the place of an interrupted recording. */
function stage(name: string): string {
  const out = join(home, name);
  mkdirSync(join(out, "dock-1"), { recursive: true });
  const spool = openSpool(join(out, ".dock.spool"));
  spool.addRecording({ path: join(out, "dock-1"), subject: "dock-1", contentType: undefined });
  spool.close();
  return out;
}

test("an unreadable interrupted recording fails the command, but its file is signed and stored", async () => {
  const out = stage("once");
  const args = ["record", "card/new.txt", "--store", "--name", "dock", "--out", out, ...target];
  const { code, stderr } = await run(args, { home });
  assert.notEqual(code, 0);
  assert.match(stderr, /dock-1/);
  assert.match(stderr, /new\.txt is stored on the server/);
});

test("an unreadable interrupted recording does not hold up a service's watched folder", async (t) => {
  const out = stage("service");
  writeFileSync(join(home, "recorder.json"), JSON.stringify({ out, sources: [{ name: "dock", source: "card" }] }));
  const recorder = start(["record", "--config", "recorder.json", ...target], { home });
  t.after(() => void recorder.kill("SIGKILL"));
  let said = "";
  recorder.stderr?.on("data", (text) => {
    said += text;
  });
  assert.ok(await waitFor(async () => existsSync(join(out, "new.txt.proof")), 40_000, 50), said);
  assert.match(said, /An interrupted recording has no proof yet/);
});
