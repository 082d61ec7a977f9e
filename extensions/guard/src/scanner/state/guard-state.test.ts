import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { temporaryFolder } from "../../../../../packages/files/test-kit/folder.ts";
import { skipLockWaits } from "../../../test-kit/sample-guard.ts";
import { createState } from "../../../test-kit/sample-state.ts";
import { openGuardState, setJournalMode, withGuardLock } from "./guard-state.ts";

test("a state without settings, or that is no database, differs from the log", (t) => {
  const state = createState(t);
  state.write("settings", undefined);
  assert.throws(() => state.settings(), { code: "VERIFY_AUDIT", message: /no settings/ });
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, "state.db"), "not a database ".repeat(100));
  assert.throws(() => openGuardState(folder), { code: "VERIFY_AUDIT", message: /state.db is damaged/ });
});

test("the state of a newer version is refused", (t) => {
  const { db, folder } = createState(t);
  db.exec("PRAGMA user_version = 3");
  assert.throws(() => openGuardState(folder), { code: "FATAL_VERSION" });
});

test("a state cannot be opened during its first scan", (t) => {
  const state = createState(t);
  setJournalMode(state, "DELETE");
  state.db.exec("BEGIN EXCLUSIVE");
  skipLockWaits(t);
  assert.throws(() => openGuardState(state.folder), { code: "CONFLICT_LOCKED" });
});

test("the journal stays as it is while another process reads, but other failures are not hidden", (t) => {
  const state = createState(t);
  using reader = new DatabaseSync(join(state.folder, "state.db"));
  reader.exec("BEGIN; SELECT * FROM meta");
  skipLockWaits(t);
  setJournalMode(state, "DELETE");
  assert.equal(state.db.prepare("PRAGMA journal_mode").get()?.["journal_mode"], "wal");
  state.db.exec("BEGIN");
  assert.throws(() => setJournalMode(state, "DELETE"), /within a transaction/);
});

test("no work begins while another has the lock, which is free again after a failure", async (t) => {
  const folder = temporaryFolder(t);
  const work = t.mock.fn(async () => "done");
  skipLockWaits(t);
  await assert.rejects(
    withGuardLock(folder, () => withGuardLock(folder, work)),
    { code: "CONFLICT_LOCKED" },
  );
  assert.equal(work.mock.callCount(), 0);
  assert.equal(await withGuardLock(folder, work), "done");
});

for (const [what, cause, code] of [
  ["a full disk", { code: "ENOSPC" }, "UNAVAILABLE_STORAGE"],
  ["a full quota", { code: "EDQUOT" }, "UNAVAILABLE_STORAGE"],
  ["SQLite's full disk", { errcode: 13 }, "UNAVAILABLE_STORAGE"],
  ["a damaged page", { errcode: 11 }, "VERIFY_AUDIT"],
  ["another database that is busy", { errcode: 5, code: "ERR_SQLITE_ERROR" }, "ERR_SQLITE_ERROR"],
  ["any other failure", { code: "EACCES" }, "EACCES"],
] as const)
  test(`${what} ends a guard's work with ${code}`, (t) => {
    const failing = withGuardLock(temporaryFolder(t), () => Promise.reject(Object.assign(new Error(what), cause)));
    return assert.rejects(failing, { code });
  });

test("a lock file that is damaged is not taken for a running scan", async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, "lock"), "not a database ".repeat(100));
  await assert.rejects(withGuardLock(folder, assert.fail), { code: "VERIFY_AUDIT" });
});
