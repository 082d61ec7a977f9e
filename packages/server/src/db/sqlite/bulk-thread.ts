/** The thread of `bulk.ts`. It imports very little, since a thread loads its own copy of everything. */

import { DatabaseSync } from "node:sqlite";
import { pathToFileURL } from "node:url";
import { workerData } from "node:worker_threads";
import { serve } from "@attestry/files/internal/serve";
import { unpack } from "../../system/packed.ts";
import type { BulkFile, BulkOrder } from "./bulk.ts";

const busyTimeout = 5000;

let connection: DatabaseSync | undefined;

function open({ path, settings }: BulkFile): DatabaseSync {
  // `mode=rw`: a file that was removed meanwhile is not created again.
  const opened = new DatabaseSync(new URL("?mode=rw", pathToFileURL(path)), { timeout: busyTimeout });
  try {
    opened.exec(settings);
    // Makes WAL checkpoints rare. Large transactions change the same index pages again and again, and a checkpoint
    // copies each page only once.
    opened.exec("PRAGMA wal_autocheckpoint = 32000");
    return opened;
  } catch (error) {
    opened.close();
    throw error;
  }
}

function write(database: DatabaseSync, { statements, values }: BulkOrder): void {
  const all = unpack(values);
  database.exec("BEGIN IMMEDIATE");
  try {
    let at = 0;
    for (const { sql, times, width } of statements) {
      const statement = database.prepare(sql);
      for (let time = 0; time < times; time++, at += width) statement.run(...all.slice(at, at + width));
    }
    database.exec("COMMIT");
  } finally {
    if (database.isTransaction) database.exec("ROLLBACK");
  }
}

/** Empties the write-ahead file unless somebody uses it. The passive part, which takes long, stops no writer. */
function clear(database: DatabaseSync): void {
  database.exec("PRAGMA wal_checkpoint(PASSIVE); PRAGMA busy_timeout = 0");
  try {
    database.exec("PRAGMA wal_checkpoint(TRUNCATE)");
  } finally {
    database.exec(`PRAGMA busy_timeout = ${busyTimeout}`);
  }
}

serve((order: BulkOrder | "clear") => {
  connection ??= open(workerData);
  return order === "clear" ? clear(connection) : write(connection, order);
});
