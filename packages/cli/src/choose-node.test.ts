// Which Node the launchers start. Each Node is a script that says its name.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { checkRefusesOldNode, oldNodeOptions } from "../test-kit/old-node.ts";
import { temporaryHome } from "../test-kit/program.ts";

const cliFolder = join(import.meta.dirname, "..");

/** A machine with a clone and an installed package, which both have their pinned Node. */
function createMachine(t: TestContext, pinnedVersion: string) {
  const home = temporaryHome(t);
  function write(path: string, text: string): void {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path), text, { mode: 0o755 });
  }
  const writeNode = (folder: string, name: string, version: string): void =>
    write(`${folder}/node`, `#!/bin/sh\nif [ "$1" = --version ]; then echo v${version}; else echo ${name}; fi\n`);
  for (const folder of ["packages/cli/bin", "dist"])
    cpSync(join(cliFolder, "bin"), join(home, folder), { recursive: true });
  cpSync(join(cliFolder, "installed"), join(home, "dist"), { recursive: true });
  const platform = `${process.platform}-${process.arch}`;
  write("package.json", '{"type":"module"}');
  write("packages/cli/package.json", JSON.stringify({ optionalDependencies: { "node-here": pinnedVersion } }));
  write("dist/runtime/versions", `other-x64 26.10.0\n${platform} ${pinnedVersion}\n`);
  write("dist/main.js", 'console.log("running");');
  for (const folder of [
    "node_modules/.bin",
    "node_modules/node-here/bin",
    `.cache/attestry/node-${pinnedVersion}-${platform}/bin`,
  ])
    writeNode(folder, "pinned", pinnedVersion);
  writeNode(`.cache/attestry/node-26.10.0-${platform}/bin`, "outdated", "26.10.0");
  const env = { HOME: home, PATH: `${home}/node_modules/.bin:${home}/no node:${home}/own node:/usr/bin:/bin` };
  return {
    home,
    installNode: (version: string) => writeNode("own node", "machine", version),
    start: (launcher: string, ...args: string[]) =>
      spawnSync(launcher.endsWith("js") ? process.execPath : "sh", [join(home, launcher), ...args], {
        env,
        encoding: "utf8",
      }),
  };
}

for (const launcher of ["packages/cli/bin/attestry", "packages/cli/bin/start.mjs", "dist/attestry"])
  test(`${launcher} prefers the machine's Node only if it is a later release of the pinned major version`, (t) => {
    const { installNode, start } = createMachine(t, "26.15.2");
    const expectedByVersion = {
      "26.15.10": "machine",
      "26.16.0": "machine",
      "26.15.1": "pinned",
      "26.9.9": "pinned",
      "27.16.0": "pinned",
      "26.16.0-nightly1": "pinned",
      "": "pinned",
    };
    for (const [version, expected] of Object.entries(expectedByVersion)) {
      installNode(version);
      const { stdout, stderr } = start(launcher);
      assert.equal(stdout + stderr, `${expected}\n`, version);
    }
  });

test("a Node that lacks patches still runs the package, but a service is not installed without a warning", (t) => {
  function startWithPin(version: string, ...args: string[]) {
    const { start } = createMachine(t, version);
    const { stdout, stderr } = start("dist/start.js", ...args);
    assert.equal(stdout, "running\n");
    return stderr;
  }
  const laterVersion = process.versions.node.replace(/\d+$/, "99");
  assert.match(startWithPin(laterVersion, "service", "install"), /may lack security fixes/);
  assert.equal(startWithPin(laterVersion, "verify"), "");
  assert.equal(startWithPin(process.versions.node, "service", "install"), "");
});

test("on a Node before 26, the package starts the pinned Node, and refuses if it cannot get that", (t) => {
  const { home } = createMachine(t, "26.15.2");
  const args = [...oldNodeOptions, join(home, "dist/start.js"), "up"];
  const start = () => spawnSync(process.execPath, args, { env: { HOME: home, PATH: "" }, encoding: "utf8" });
  assert.equal(start().stdout, "pinned\n");

  rmSync(join(home, ".cache"), { recursive: true });
  const { status, stdout, stderr } = start();
  assert.deepEqual([status, stdout], [3, ""]);
  assert.match(stderr, /Node v25\.9\.0 is too old.*Install the latest Node 26/s);
});

test("on a Node before 26, a server that is started without a launcher refuses before it creates its folder", (t) => {
  checkRefusesOldNode(join(cliFolder, "src/main.ts"), temporaryHome(t));
});
