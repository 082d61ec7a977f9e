import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { skipUnlessRelease } from "../../../core/test-kit/runs.ts";
import { openDeadEnd } from "../../../ledger/test-kit/dead-end.ts";
import {
  besuReleaseOf,
  gethReleaseOf,
  java25ReleaseOf,
  requirePlatform,
} from "../../../network/src/install/releases.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

const besuStandIn = '#!/bin/sh\necho "Java is in $JAVA_HOME" >&2; exit 1\n';

test("network up names the command that installs its program, and then uses that program", async (t) => {
  const home = temporaryHome(t);
  const options = {
    home,
    env: { XDG_CACHE_HOME: join(home, "cache"), ATTESTRY_BESU_HOME: "", ATTESTRY_FABRIC_HOME: "" },
  };
  const programs = join(home, "cache/attestry/programs");
  await run(["network", "new", "n", "--kind", "quorum", "--members", "county"], options);
  const up = async (): Promise<string> => (await run(["network", "up", "n"], options)).stderr;
  assert.match(await up(), /run attestry install besu/);

  // Attestry has a built-in checksum for Java, so a checksum file beside the Java archive is ignored.
  const archive = (name: string, file: string, text: string): void => {
    mkdirSync(join(home, "content", file, ".."), { recursive: true });
    writeFileSync(join(home, "content", file), text, { mode: 0o755 });
    execFileSync("tar", ["-czf", name, "content"], { cwd: home });
    const digest = createHash("sha256")
      .update(readFileSync(join(home, name)))
      .digest("hex");
    writeFileSync(join(home, `${name}.sha256`), `${digest}  ${name}\n`);
  };
  const java = java25ReleaseOf(requirePlatform());
  archive(basename(java.url), "release", "not Temurin");
  const refused = await run(["install", "besu", "--from", home], options);
  assert.match(refused.stderr, /does not match the SHA-256 that Attestry has for it \(from .*, not from its maker\)/);
  assert.deepEqual([refused.code, readdirSync(programs)], [1, []]);

  mkdirSync(join(programs, java.name));
  archive(basename(besuReleaseOf().url), "bin/besu", besuStandIn);
  assert.match((await run(["install", "besu", "--from", home], options)).stderr, /besu-.* does not match the SHA-256/);
  renameSync(join(home, "content"), join(programs, besuReleaseOf().name));
  assert.ok((await up()).includes(`Java is in ${join(programs, java.name)}`));

  await run(["network", "new", "f", "--kind", "fabric", "--members", "county"], options);
  assert.match((await run(["network", "up", "f"], options)).stderr, /run attestry install fabric-nodes/);

  // npm is replaced by a stub, and a local proxy that forwards nothing stops requests from leaving this machine.
  writeFileSync(join(home, "npm-cli.js"), "console.error('npm ' + process.argv[2]);");
  const closed = {
    npm_execpath: join(home, "npm-cli.js"),
    https_proxy: `http://${await openDeadEnd()}`,
    no_proxy: "localhost",
  };
  const fabric = (...more: string[]) =>
    run(["install", "fabric", ...more], { home, env: { ...options.env, ...closed } });
  const withoutNetwork = await fabric();
  assert.match(
    withoutNetwork.stderr,
    /npm ci.*programs, which only a trial .*hyperledger-fabric-.* cannot be downloaded/s,
  );
  assert.deepEqual([withoutNetwork.code, withoutNetwork.stdout], [0, "Fabric's libraries are installed.\n"]);
  assert.equal((await fabric("--libraries-only")).stderr, "npm ci\n");
  assert.match((await fabric("--from", home)).stderr, /^attestry: There is no .*hyperledger-fabric-/);
  mkdirSync(join(programs, "fabric-3.1.5"));
  assert.match((await run(["network", "up", "f"], options)).stderr, /fabric-3\.1\.5 has no bin\/orderer/);

  const missing = await run(["install", "geth", "--from", home], options);
  assert.ok(
    missing.stderr.includes(`${basename(gethReleaseOf(requirePlatform()).url)}.sha256. It must have`),
    missing.stderr,
  );
  archive(basename(gethReleaseOf(requirePlatform()).url), "geth", "");
  const installed = await run(["install", "geth", "--from", home], options);
  assert.match(installed.stderr, /matches the SHA-256 beside it \(Attestry has none of its own for it\)/);
});

test("at a terminal, network up offers to download its program, and goes on once that is installed", {
  skip:
    skipUnlessRelease() ||
    (spawnSync("script", ["--version"]).status !== 0 && "no script of util-linux to make a terminal"),
}, async (t) => {
  const home = temporaryHome(t);
  await run(["network", "new", "n", "--kind", "quorum", "--members", "county"], { home });
  const env = {
    ...process.env,
    PROGRAM: join(import.meta.dirname, "../../bin/attestry"),
    XDG_CACHE_HOME: home,
    ATTESTRY_BESU_HOME: "",
    https_proxy: `http://${await openDeadEnd()}`, // no request leaves this machine
    no_proxy: "localhost",
  };
  /** @returns what the command prints after its question */
  async function answer(text: string, beforeAnswer?: () => void): Promise<string> {
    const terminal = spawn("script", ["-qec", '"$PROGRAM" network up n', "/dev/null"], { cwd: home, env });
    let output = "";
    terminal.stdout.on("data", (chunk) => {
      output += chunk;
      if (!output.endsWith("[yes] ")) return;
      beforeAnswer?.();
      terminal.stdin.write(`${text}\n`);
    });
    await once(terminal, "close");
    return output.split(/Download Besu and Java 25.*\[yes\] /)[1] ?? assert.fail(output);
  }
  assert.match(await answer("no"), /^no\s+.*run attestry install besu/);
  assert.match(await answer(""), /OpenJDK25U.* cannot be downloaded/);
  // No stand-in has the pinned checksums, so the programs appear in the cache while the question is open.
  function fillCache(): void {
    const programs = join(home, "attestry/programs");
    for (const { name } of [java25ReleaseOf(requirePlatform()), besuReleaseOf()])
      mkdirSync(join(programs, name, "bin"), { recursive: true });
    writeFileSync(join(programs, besuReleaseOf().name, "bin/besu"), besuStandIn, { mode: 0o755 });
  }
  assert.match(await answer("yes", fillCache), /Java is in /);
});
