import assert from "node:assert/strict";
import { hash } from "node:crypto";
import fs, { appendFileSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { testCases } from "../../../../test-kit/cases.ts";
import { type FolderWatch, type StoredFiles, watchFolder } from "./folder-watch.ts";

async function capture(watch: FolderWatch, stored: StoredFiles = new Map()) {
  const patches: string[] = [];
  const { files } = await watch.capture({
    stored,
    contentIdOf: (content) => hash("sha256", content),
    sink: { add: ({ offset, bytes }) => patches.push(`${bytes.length} at ${offset}`), clear: () => patches.splice(0) },
    readFacts() {},
  });
  return { files, patches };
}

testCases(
  "the captured bytes of a file",
  async ({ name, text, isReplaced }: { name: string; text: string; isReplaced?: boolean }, t) => {
    const data = temporaryFolder(t);
    const path = join(data, name);
    using watch = watchFolder(data);
    writeFileSync(path, "old");
    const { files } = await capture(watch);
    writeFileSync(isReplaced ? `${path}.new` : path, text);
    if (isReplaced) renameSync(`${path}.new`, path);
    return (await capture(watch, files)).patches;
  },
  {
    "that is unchanged": [{ name: "outbox.json", text: "old" }, []],
    "that is rewritten at once": [{ name: "outbox.json", text: "new" }, ["3 at 0"]],
    "a log that has grown": [{ name: "access.log", text: "older" }, ["2 at 3"]],
    "a log that was cut": [{ name: "access.log", text: "x" }, ["1 at 0"]],
    "a log that was replaced": [{ name: "access.log", text: "newer", isReplaced: true }, ["5 at 0"]],
  },
);

/** Calls `action` once, just after the file is opened. Returns a function that counts the openings. */
function afterOpening(t: TestContext, path: string, action: () => void): () => number {
  const { openSync } = fs;
  let count = 0;
  const { mock } = t.mock.method(fs, "openSync", (...args: Parameters<typeof openSync>) => {
    const file = openSync(...args);
    if (args[0] === path && args[1] === "r" && ++count === 1) action();
    return file;
  });
  syncBuiltinESMExports();
  t.after(() => {
    mock.restore();
    syncBuiltinESMExports();
  });
  return () => count;
}

function replace(path: string): void {
  writeFileSync(`${path}.new`, "newer");
  renameSync(`${path}.new`, path);
}

testCases(
  "a capture reads a file again",
  async ([name, change]: readonly [name: string, change: (path: string) => void], t) => {
    const data = temporaryFolder(t);
    const path = join(data, name);
    using watch = watchFolder(data);
    writeFileSync(path, "old");
    const countOpenings = afterOpening(t, path, () => change(path));
    await capture(watch);
    return countOpenings() > 1;
  },
  {
    "if it is replaced meanwhile": [["outbox.json", replace], true],
    "if another file appears": [["outbox.json", (path) => replace(join(dirname(path), "alarms.json"))], true],
    "not if nothing changes": [["outbox.json", () => {}], false],
    "not if a log grows": [["access.log", (path) => appendFileSync(path, "er")], false],
  },
);

testCases(
  "a database with an empty write-ahead file is watched by its pages",
  async (path: string, t) => {
    const data = temporaryFolder(t);
    mkdirSync(join(data, "predecessors"));
    using db = new DatabaseSync(join(data, path));
    db.exec("PRAGMA journal_mode = WAL; CREATE TABLE note (text); PRAGMA wal_checkpoint(TRUNCATE)");
    using watch = watchFolder(data);
    return { isCaptured: (await capture(watch)).files.has(path), isWatched: watch.databaseOf(path) !== undefined };
  },
  {
    "in the data folder": ["notes.db", { isCaptured: true, isWatched: true }],
    "not an archive in a subfolder": ["predecessors/notes.db", { isCaptured: true, isWatched: false }],
  },
);

test("a database's changed page is captured until the backup has it", async (t) => {
  const data = temporaryFolder(t);
  using db = new DatabaseSync(join(data, "notes.db"));
  db.exec("PRAGMA page_size = 512; PRAGMA journal_mode = WAL; CREATE TABLE note (text)");
  using watch = watchFolder(data);
  const { files } = await capture(watch);
  watch.accept();
  db.exec("INSERT INTO note VALUES ('new')");
  await capture(watch, files);
  assert.deepEqual((await capture(watch, files)).patches, ["512 at 512"]);
  watch.accept();
  assert.deepEqual((await capture(watch, files)).patches, []);
  assert.deepEqual((await capture(watch)).patches, ["1024 at 0"], "a backup that lacks the file gets all of it");
  using laterWatch = watchFolder(data);
  assert.deepEqual((await capture(laterWatch, files)).patches, ["1024 at 0"], "a new watch knows no pages");
});
