/** What `ledger trial` does before it needs npm or a ledger. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { lockFile } from "@attestry/files/internal/sqlite";
import { run, temporaryHome } from "../../../test-kit/program.ts";
import { checkProject, createProject } from "./trial-project.ts";

test("a folder with other files is refused, and stays as it is", async (t) => {
  const home = temporaryHome(t);
  mkdirSync(join(home, "mine"));
  writeFileSync(join(home, "mine/notes.txt"), "");

  assert.match((await run(["ledger", "trial", "mine"], { home })).stderr, /mine is not empty/);
  assert.match((await run(["ledger", "trial", "mine", "--stop"], { home })).stderr, /mine has no trial/);
  assert.deepEqual(readdirSync(join(home, "mine")), ["notes.txt"]);
});

test("an interrupted copy of the project is completed, without replacing an edited file", async (t) => {
  const project = temporaryHome(t);
  await createProject(project);
  for (const name of ["package.json", "scripts/deploy.js"]) rmSync(join(project, name));
  writeFileSync(join(project, "contracts/PermitDesk.sol"), "edited");

  await createProject(project);
  assert.ok(existsSync(join(project, "package.json")) && existsSync(join(project, "scripts/deploy.js")));
  assert.equal(readFileSync(join(project, "contracts/PermitDesk.sol"), "utf8"), "edited");
});

test("a project without its trial may get a new one, unless it is connected to another ledger", async (t) => {
  const project = temporaryHome(t);
  await createProject(project);
  await checkProject(project);

  mkdirSync(join(project, "ledger"));
  writeFileSync(join(project, "ledger/connection.json"), "{}");
  await assert.rejects(checkProject(project), /names another ledger/);
});

test("a trial that another command is starting is neither started nor stopped", async (t) => {
  const home = temporaryHome(t);
  mkdirSync(join(home, "permits/.attestry-trial"), { recursive: true });
  using _lock = lockFile(join(home, "permits/.attestry-trial/lock"));

  for (const options of [["--stop"], []])
    assert.match((await run(["ledger", "trial", "permits", ...options], { home })).stderr, /Another command/);
});
