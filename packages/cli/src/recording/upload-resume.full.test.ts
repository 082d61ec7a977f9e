/** Tests that a recording's upload to the vault resumes after a power cut. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { noise } from "../../../core/test-kit/recording.ts";
import { runJson, start, startSuite } from "../../test-kit/program.ts";

const { suite, home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

test("an interrupted upload resumes where it stopped when the recorder restarts", async () => {
  const out = join(home, "recordings");
  const common = ["--name", "cam", "--out", out, "--store", ...notaryArgs];
  const first = start(["record", "-", ...common, "--bandwidth", "20k"], { home });
  suite.after(() => void first.kill("SIGKILL"));
  first.stdin?.end(noise(600_000));
  const journal = join(notary.data, "uploads");
  const entries = () =>
    existsSync(journal) ? readdirSync(journal).filter((name) => /^[0-9a-f]{32}\.json$/.test(name)) : [];
  while (entries().length === 0) await sleep(50);
  await sleep(700); // part of the recording is sent by now
  first.kill("SIGKILL");
  await once(first, "exit");
  const begun = JSON.parse(readFileSync(join(journal, entries()[0] ?? ""), "utf8"));
  assert.equal(begun.stored, undefined, "it was cut off before the end");
  const { code, stderr } = await runJson(["record", ...common], { home });
  assert.equal(code, 0, stderr);
  const all = entries().map((name) => JSON.parse(readFileSync(join(journal, name), "utf8")));
  assert.equal(typeof all.find(({ id }) => id === begun.id)?.stored, "string", "it was the same upload");
});
