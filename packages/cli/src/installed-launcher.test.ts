// The shell script that starts an installed package, for a user whose cache has no Node yet.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryHome } from "../test-kit/program.ts";

const skip = process.platform === "win32" && "Windows starts the package without a shell";

test("the machine's Node, which may be too old for a notary's options, starts without them", { skip }, (t) => {
  const home = realpathSync(temporaryHome(t));
  for (const folder of ["bin", "installed"]) cpSync(join(import.meta.dirname, "..", folder), home, { recursive: true });
  mkdirSync(join(home, "runtime"));
  writeFileSync(join(home, "runtime/versions"), "linux-x64 26.0.0\n");
  writeFileSync(join(home, "node"), '#!/bin/sh\necho "$@"', { mode: 0o755 });
  const env = { HOME: home, PATH: `${home}:${process.env["PATH"]}` };
  const nodeArgs = execFileSync("sh", [join(home, "attestry"), "up"], { env, encoding: "utf8" });
  assert.equal(nodeArgs, `${home}/start.js up\n`);
});
