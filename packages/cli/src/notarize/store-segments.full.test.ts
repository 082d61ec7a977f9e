import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parseProofFile } from "@attestry/core";
import { runJson, startSuite } from "../../test-kit/program.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);

test("a recording goes into the vault with the list of its segments beside it, once", async () => {
  const out = join(home, "recordings");
  const args = ["record", "-", "--name", "cam-7", "--segment", "64k", "--out", out, "--store", ...notaryArgs];
  const recorded = await runJson(args, { home, input: randomBytes(200_000) });
  assert.equal(recorded.code, 0, recorded.stderr);
  const [name = ""] = readdirSync(out).filter((file) => !/^\.|\.proof$/.test(file));
  const list = async () =>
    (await runJson(["vault", "list", "--subject", `${name}.proof`, ...notaryArgs], { home })).values;
  const [stored, ...more] = await list();
  assert.deepEqual([stored?.contentType, more.length], ["application/cose", 0]);
  const copy = join(home, "copy.proof");
  const got = await runJson(["vault", "get", stored.id, "--out", copy, "--purpose", "test", ...notaryArgs], { home });
  assert.equal(got.code, 0, got.stderr);
  assert.equal(parseProofFile(readFileSync(copy)).recording?.marks.length, 6); // start, four segments, end
  const again = await runJson(["notarize", "--store", join(out, name), ...notaryArgs], { home });
  assert.equal(again.code, 0, again.stderr);
  assert.equal((await list()).length, 1);
});

test("a recorder whose clock is ahead stores its recording and the proof", async () => {
  const out = join(home, "ahead");
  const env = { NODE_OPTIONS: `--import=${import.meta.resolve("../../test-kit/clock.ts")}`, CLOCK_AHEAD: "7200" };
  const args = ["record", "-", "--name", "cam-8", "--out", out, "--store", ...notaryArgs];
  const recorded = await runJson(args, { home, env, input: randomBytes(100) });
  assert.equal(recorded.code, 0, recorded.stderr);
  const [name = ""] = readdirSync(out).filter((file) => !/^\.|\.proof$/.test(file));
  const listed = await runJson(["vault", "list", "--subject", `${name}.proof`, ...notaryArgs], { home });
  assert.equal(listed.values.length, 1);
});
