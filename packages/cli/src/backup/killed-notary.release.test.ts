import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { waitFor } from "@attestry/core/internal/every";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

/** Keeps the increments' process from beginning its first task until the notary is dead. */
const preload = `
  const { writeFileSync } = require("node:fs");
  if (/increments.process/.test(process.argv[1])) {
    const { emit, ppid } = process;
    process.emit = function (event, ...values) {
      if (event === "message") {
        writeFileSync("asked", "");
        while (process.ppid === ppid) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
      }
      return emit.call(this, event, ...values);
    };
    process.on("exit", () => writeFileSync("ended", ""));
  }`;

const skip = process.platform === "win32" && "Windows gives an orphan no new parent";

test("a killed notary's output closes only when its backup's process has ended too", { skip }, async (t) => {
  const home = temporaryHome(t);
  const settings = ["--data", join(home, "notary"), "--name", "Kent County", "--backup-to", join(home, "backup")];
  assert.equal((await run(["init", ...settings, "--no-ledger", "--yes"], { home })).code, 0);
  writeFileSync(join(home, "preload.cjs"), preload);
  const notary = await startNotary(t, home, [], { NODE_OPTIONS: "--require ./preload.cjs" });
  assert.ok(await waitFor(async () => existsSync(join(home, "asked")), 120_000));
  await notary.kill();
  assert.ok(existsSync(join(home, "ended")));
});
