import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import manifest from "../package.json" with { type: "json" };
import { programRoot } from "./settings/program-paths.ts";
import { readSourceVersion } from "./version.ts";

function git(folder: string, ...args: string[]): string {
  const settings = ["user.name=Test", "user.email=test@example.org", "commit.gpgsign=false"];
  return execFileSync("git", [...settings.flatMap((setting) => ["-c", setting]), ...args], {
    cwd: folder,
    encoding: "utf8",
  }).trim();
}

function createRepository(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "attestry-version-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  for (const name of [".git-commit", ".gitattributes"]) copyFileSync(join(programRoot, name), join(folder, name));
  git(folder, "init", "--quiet");
  return folder;
}

/** Commits all files, and returns the version of that commit. */
function commit(folder: string): string {
  git(folder, "add", ".");
  git(folder, "commit", "--quiet", "--message=first");
  return `${manifest.version}+${git(folder, "rev-parse", "HEAD").slice(0, 7)}`;
}

test("a clone's version names its commit, even at the release's tag", (t) => {
  const folder = createRepository(t);
  const version = commit(folder);
  git(folder, "tag", "--no-sign", `v${manifest.version}`);
  assert.equal(readSourceVersion(folder), version);
});

for (const [kind, name] of [
  ["a changed file", ".git-commit"],
  ["a new file", "new.ts"],
] as const)
  test(`${kind} makes the version dirty`, (t) => {
    const folder = createRepository(t);
    const version = commit(folder);
    writeFileSync(join(folder, name), "changed");
    assert.equal(readSourceVersion(folder), `${version}.dirty`);
  });

test("a repository without a commit says so", (t) => {
  assert.equal(readSourceVersion(createRepository(t)), `${manifest.version}+unknown-commit`);
});

test("a copy inside another repository does not take that repository's commit", (t) => {
  const folder = createRepository(t);
  commit(folder);
  mkdirSync(join(folder, "copy"));
  copyFileSync(join(folder, ".git-commit"), join(folder, "copy/.git-commit"));
  assert.equal(readSourceVersion(join(folder, "copy")), `${manifest.version}+unknown-commit`);
});

test("an archive of the sources names its commit", (t) => {
  const folder = createRepository(t);
  const version = commit(folder);
  git(folder, "archive", "--prefix=unpacked/", "--output=sources.tar", "HEAD");
  execFileSync("tar", ["-xf", "sources.tar"], { cwd: folder });
  assert.equal(readSourceVersion(join(folder, "unpacked")), version);
});
