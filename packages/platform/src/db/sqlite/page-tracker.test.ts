// Needs a process of its own: closing a tracker releases the process's locks on the file.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { openPageTracker } from "./page-tracker.ts";

/** A database, and a copy of its pages that only the tracker keeps up to date. */
function createReplica(t: TestContext) {
  const path = join(temporaryFolder(t), "test.db");
  const db = new DatabaseSync(path);
  db.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF; PRAGMA wal_autocheckpoint = 40;
    CREATE TABLE item (id BLOB PRIMARY KEY, body BLOB)`);
  const tracker = openPageTracker(path) ?? assert.fail("the database has a write-ahead file");
  const pages: Buffer[] = [];
  return {
    db,
    tracker,
    insert(count: number): void {
      for (let done = 0; done < count; done++) db.exec("INSERT INTO item VALUES (randomblob(16), randomblob(900))");
    },
    /** Returns whether the changed pages were known. */
    update(whileReading = (): void => {}): boolean {
      tracker.poll();
      tracker.begin();
      whileReading();
      const changedPages = tracker.takeChangedPages();
      pages.length = tracker.countPages();
      for (let page = 1; page <= pages.length; page++)
        if (changedPages === "unknown" || changedPages.has(page)) pages[page - 1] = tracker.readPages(page, 1);
      tracker.end();
      return changedPages !== "unknown";
    },
    readCopy: (): Buffer => Buffer.concat(pages),
    readOriginal(): Buffer {
      db.exec("PRAGMA wal_checkpoint(PASSIVE)");
      return readFileSync(path);
    },
    [Symbol.dispose](): void {
      db.close();
      tracker[Symbol.dispose]();
    },
  };
}

test("the changed pages stay known while the write-ahead file begins anew between polls", (t) => {
  using replica = createReplica(t);
  assert.equal(replica.update(), false);
  for (let round = 0; round < 60; round++) {
    replica.insert(1 + (round % 5));
    if (round % 7 === 0) replica.db.exec("BEGIN; DELETE FROM item; ROLLBACK");
    assert.equal(replica.update(), true, `round ${round}`);
  }
  assert.ok(replica.readCopy().equals(replica.readOriginal()));
});

test("commits that were overwritten or cut off before a poll make the changed pages unknown", (t) => {
  using replica = createReplica(t);
  replica.update();
  replica.insert(100);
  assert.equal(replica.update(), false);
  replica.insert(1);
  replica.db.exec("PRAGMA wal_checkpoint(TRUNCATE)");
  assert.equal(replica.update(), false);
  replica.insert(1);
  assert.equal(replica.update(), true);
  assert.ok(replica.readCopy().equals(replica.readOriginal()));
});

test("pages are read as of the transaction's start, even if the write-ahead file is overwritten meanwhile", (t) => {
  using replica = createReplica(t);
  replica.insert(5);
  const before = replica.readOriginal();
  replica.update(() => replica.insert(30));
  assert.ok(replica.readCopy().equals(before));
});
