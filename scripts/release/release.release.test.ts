// Needs a process of its own: it waits for two whole builds.
/** Releases the last commit twice, as `npm run release` does for a maintainer. Uncommitted changes are not tested. */
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { envWithoutNpm, findOfflineReason, root, runNpm } from "../pack/pack-and-install.ts";
import { findUnlisted, listFiles, readSbom } from "../pack/sbom/find-unlisted.ts";
import { runGit } from "./git.ts";

/** Clones the repository into `folder`, and releases it there. Returns the folder with the release's files. */
async function release(folder: string, umask: string, settings: NodeJS.ProcessEnv): Promise<string> {
  const clone = join(folder, "clone");
  runGit(root, ["clone", "--quiet", "--depth=1", "--no-tags", pathToFileURL(root).href, clone]);
  // Spares an installation that would only start the script. The release installs its own dependencies.
  mkdirSync(join(clone, "node_modules"));
  for (const name of readdirSync(join(root, "node_modules")).filter((name) => !name.startsWith(".")))
    symlinkSync(join(root, "node_modules", name), join(clone, "node_modules", name));
  writeFileSync(
    join(clone, "node_modules/.attestry-lock"),
    hash("sha256", readFileSync(join(clone, "package-lock.json"))),
  );
  writeFileSync(join(clone, "docs/leftover.log"), "git ignores this file");
  const env = { ...envWithoutNpm(), TMPDIR: folder, ...settings };
  await promisify(execFile)("sh", ["-c", `umask ${umask} && npm run release`], { cwd: clone, env });
  return join(clone, "release");
}

suite("a release", { skip: findOfflineReason() ?? false }, () => {
  const { version } = JSON.parse(runGit(root, ["show", "HEAD:package.json"])) as { version: string };
  let [work, first, second] = ["", "", ""];
  const installed = (name: string): string => join(work, "project/node_modules", name);
  before(async () => {
    work = mkdtempSync(join(tmpdir(), "attestry-release-test-"));
    const unusual = { TZ: "Pacific/Kiritimati", LC_ALL: "sv_SE.UTF-8", NODE_ENV: "development" };
    [first, second] = await Promise.all([
      release(join(work, "a"), "022", { TZ: "UTC" }),
      release(join(work, "b/much/deeper"), "077", unusual),
    ]);
    const packages = ["attestry", "attestry-core"].map((name) => join(first, `${name}-${version}.tgz`));
    const project = join(work, "project");
    mkdirSync(project);
    writeFileSync(join(project, "package.json"), '{ "private": true }');
    runNpm(project, "install", "--ignore-scripts", ...packages);
  });
  after(() => rmSync(work, { recursive: true, force: true }));

  test("has the same bytes in another folder, time zone and umask", () => {
    assert.equal(readFileSync(join(second, "SHA256SUMS"), "utf8"), readFileSync(join(first, "SHA256SUMS"), "utf8"));
  });

  test("has a checksum of each file", () => {
    const names = ["attestry", "attestry-core"].flatMap((name) => [
      `${name}-${version}.tgz`,
      `${name}-${version}.cdx.json`,
    ]);
    assert.deepEqual(readdirSync(first).sort(), ["SHA256SUMS", ...names].sort());
    const lines = names.map((name) => `${hash("sha256", readFileSync(join(first, name)))}  ${name}\n`);
    assert.equal(readFileSync(join(first, "SHA256SUMS"), "utf8"), lines.join(""));
  });

  test("prints the bare version", () => {
    const args = [installed("attestry/dist/main.js"), "--version"];
    assert.equal(execFileSync(process.execPath, args, { encoding: "utf8", env: envWithoutNpm() }), `${version}\n`);
  });

  test("holds no ignored file, no path of this machine, and no address of its registry", () => {
    const registry = new URL(runNpm(root, "config", "get", "registry"));
    const secrets = [work, ...(registry.host === "registry.npmjs.org" ? [] : [`//${registry.host}`])];
    const files = [...listFiles(installed("attestry")), ...listFiles(installed("@attestry/core"))];
    const leaks = files.filter((file) => secrets.some((secret) => readFileSync(file).includes(secret)));
    assert.deepEqual([...leaks, ...files.filter((file) => file.endsWith("leftover.log"))], []);
  });

  test("has each SBOM inside its package too", () => {
    for (const [file, name] of [
      ["attestry", "attestry"],
      ["attestry-core", "@attestry/core"],
    ] as const) {
      const inside = readFileSync(join(installed(name), "dist/sbom.cdx.json"), "utf8");
      assert.equal(inside, readFileSync(join(first, `${file}-${version}.cdx.json`), "utf8"));
      assert.equal(readSbom(installed(name)).metadata.component.version, version);
    }
  });

  test("lists every library, font and WebAssembly module that it ships", () => {
    assert.deepEqual(findUnlisted(root, installed("attestry")), []);
  });

  test("lists every package that npm installs beside it", () => {
    const listed = ["attestry", "@attestry/core"].flatMap((name) => readSbom(installed(name)).components);
    const { packages } = JSON.parse(readFileSync(installed(".package-lock.json"), "utf8")) as { packages: object };
    const beside = listed.filter(({ scope }) => scope !== undefined).map(({ name }) => name);
    const names = Object.keys(packages).map((folder) => folder.replace(/^.*node_modules\//, ""));
    assert.deepEqual(names.filter((name) => !beside.includes(name)).sort(), ["@attestry/core", "attestry"]);
  });
});
