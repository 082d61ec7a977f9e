/** The thread of `bulk-writer.ts`. It imports very little, since a thread loads its own copy of everything. */

import { DatabaseSync } from "node:sqlite";
import { pathToFileURL } from "node:url";
import { workerData } from "node:worker_threads";
import { serveTasks } from "@attestry/files/internal/serve";
import { unpackValues } from "../../system/pack-values.ts";
import type { BulkFile, BulkRequest } from "./start-bulk-thread.ts";

const busyTimeoutMs = 5000;

let connection: DatabaseSync | undefined;

function open({ path, pragmas }: BulkFile): DatabaseSync {
  // `mode=rw`: a file that was removed meanwhile is not created again.
  const database = new DatabaseSync(new URL("?mode=rw", pathToFileURL(path)), { timeout: busyTimeoutMs });
  try {
    database.exec(pragmas);
    // Makes WAL checkpoints rare. Large transactions change the same index pages again and again, and a checkpoint
    // copies each page only once.
    database.exec("PRAGMA wal_autocheckpoint = 32000");
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

function write(database: DatabaseSync, { statements, values }: BulkRequest): void {
  const flatValues = unpackValues(values);
  database.exec("BEGIN IMMEDIATE");
  try {
    let offset = 0;
    for (const { sql, runCount, valuesPerRun } of statements) {
      const statement = database.prepare(sql);
      for (let run = 0; run < runCount; run++, offset += valuesPerRun)
        statement.run(...flatValues.slice(offset, offset + valuesPerRun));
    }
    database.exec("COMMIT");
  } finally {
    if (database.isTransaction) database.exec("ROLLBACK");
  }
}

/** Empties the write-ahead file unless somebody uses it. The passive part, which takes long, stops no writer. */
function truncateWal(database: DatabaseSync): void {
  database.exec("PRAGMA wal_checkpoint(PASSIVE); PRAGMA busy_timeout = 0");
  try {
    database.exec("PRAGMA wal_checkpoint(TRUNCATE)");
  } finally {
    database.exec(`PRAGMA busy_timeout = ${busyTimeoutMs}`);
  }
}

serveTasks((request: BulkRequest | "clear") => {
  connection ??= open(workerData);
  return request === "clear" ? truncateWal(connection) : write(connection, request);
});
