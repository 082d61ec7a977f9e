import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, readlinkSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { listRepositoryFiles } from "../test/git-changes.ts";
import { removeExtension } from "./remove-extension.ts";

const root = join(import.meta.dirname, "../..");

/** The copy shares the installed libraries, but its links to the workspaces lead to its own files. */
function copyRepository(t: TestContext): string {
  const copy = mkdtempSync(join(tmpdir(), "attestry-removal-"));
  t.after(() => rmSync(copy, { recursive: true }));
  for (const file of listRepositoryFiles(root)) cpSync(join(root, file), join(copy, file));

  mkdirSync(join(copy, "node_modules/@attestry"), { recursive: true });
  for (const name of readdirSync(join(root, "node_modules")).filter((name) => !/^(@attestry|\.cache)$/.test(name)))
    symlinkSync(join(root, "node_modules", name), join(copy, "node_modules", name));
  for (const name of readdirSync(join(root, "node_modules/@attestry"))) {
    const link = join("node_modules/@attestry", name);
    symlinkSync(readlinkSync(join(root, link)), join(copy, link));
  }
  return copy;
}

function run(folder: string, ...args: string[]): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
  assert.equal(status, 0, `${args.join(" ")}\n${stdout}${stderr}`);
  return stdout;
}

for (const name of readdirSync(join(root, "extensions")))
  test(`without the extension ${name}, the project type-checks, builds its portal and lists its other commands`, (t) => {
    const copy = copyRepository(t);
    const readme = readFileSync(join(root, "extensions", name, "README.md"), "utf8");

    const editedFiles = removeExtension(copy, name);

    assert.deepEqual(
      editedFiles.filter((file) => file.includes("/src/") && !file.endsWith(".test.ts")),
      ["cli", "portal", "server"].map((host) => `packages/${host}/src/extensions.ts`),
    );
    for (const file of editedFiles) assert.ok(readme.includes(file), `the extension's README does not name ${file}`);

    run(copy, "scripts/typecheck.ts");
    run(copy, "packages/portal/build.ts");
    const [before, after] = [root, copy].map((folder) => run(folder, "packages/cli/src/main.ts", "--help", "--all"));
    assert.match(after ?? "", /^ {2}notarize/m);
    assert.notEqual(after, before);
  });
