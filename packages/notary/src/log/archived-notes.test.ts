import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { findArchivedNote, listLastArchivedNotes } from "./archived-notes.ts";

for (const sizes of [[], [4], [2, 3, 7, 9], [9, 7, 3, 2]])
  test(`an archive of the sizes [${sizes}] gives the first checkpoint that covers an entry`, (t) => {
    const path = join(temporaryFolder(t), "heads.db");
    using db = new DatabaseSync(path);
    db.exec("CREATE TABLE cosigned (size INT, note)");
    for (const size of sizes) db.prepare("INSERT INTO cosigned VALUES (?, ?)").run(size, Uint8Array.of(size));
    const ascending = sizes.toSorted((a, b) => a - b);
    for (let index = 0; index < 10; index++)
      assert.equal(
        findArchivedNote(path, index)?.note[0],
        ascending.find((size) => size > index),
      );
    assert.deepEqual(
      listLastArchivedNotes(path, 2).map(({ size }) => size),
      ascending.slice(-2).reverse(),
    );
  });
