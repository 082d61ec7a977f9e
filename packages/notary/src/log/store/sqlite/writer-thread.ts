/**
 * The thread that writes the embedded log, on its own connection, so that only this thread waits for the disk. It
 * imports very little, since a thread loads its own copy of everything.
 */
import type { SQLInputValue } from "node:sqlite";
import { parentPort, workerData } from "node:worker_threads";
import { type AdmittedEntry, type Batch, entriesPerRun, splitKeys } from "../log-store.ts";
import { connect, transaction } from "./connection.ts";
import { prepareInsertRows } from "./insert-rows.ts";
import { createWriteAheadGuard } from "./write-ahead.ts";
import { unpackBatch, type WriterCommand, type WriterResponse } from "./writer-messages.ts";

type WriterConnection = ReturnType<typeof openWriterConnection>;

function openWriterConnection(folder: string) {
  const db = connect(folder, { readOnly: false });
  return {
    db,
    readSize: db.prepare("SELECT size FROM head ORDER BY size DESC LIMIT 1"),
    putEntries: prepareInsertRows(db, "entry", 2, "FAIL"),
    putSeen: prepareInsertRows(db, "seen", 3, "FAIL"),
    putLookUps: prepareInsertRows(db, "look_up", 3, "IGNORE"),
    putTile: db.prepare("INSERT INTO tile VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET hashes = excluded.hashes"),
    putHead: db.prepare("INSERT INTO head VALUES (?, ?, ?, ?, ?, ?)"),
    putNote: db.prepare("UPDATE log SET note = ?"),
    putCosigned: db.prepare("INSERT INTO cosigned VALUES (?, ?) ON CONFLICT DO UPDATE SET note = excluded.note"),
    removeCosigned: db.prepare("DELETE FROM cosigned WHERE size = ?"),
    walGuard: createWriteAheadGuard(db, folder),
  };
}

/** Writes nothing when the stored size is not the one that the batch extends. */
function writeBatch(sql: WriterConnection, { expectedSize, entries, tiles, head }: Batch): WriterResponse {
  const storedSize = sql.readSize.get()?.["size"] as number | undefined;
  if ((storedSize ?? 0) !== expectedSize || storedSize === head.size)
    return { conflict: { expected: expectedSize, found: storedSize ?? 0 } };
  writeEntries(sql, expectedSize, entries);
  for (const { level, index, hashes } of tiles) sql.putTile.run(level, index, hashes);
  sql.putHead.run(head.size, head.rootHash, head.time, head.noteSignature, head.receiptSignature, expectedSize);
  sql.putNote.run(head.note);
  return "done";
}

function writeEntries(sql: WriterConnection, firstIndex: number, entries: readonly AdmittedEntry[]): void {
  const values: Record<"entries" | "seen" | "lookUps", SQLInputValue[]> = { entries: [], seen: [], lookUps: [] };
  entries.forEach(({ entry, leafHash, issuedAt, lookUpKeys }, offset) => {
    const index = firstIndex + offset;
    const run = Math.floor(index / entriesPerRun);
    values.entries.push(index, entry);
    values.seen.push(issuedAt, leafHash, index);
    for (const key of splitKeys(lookUpKeys)) values.lookUps.push(run, key, index);
  });
  sql.putEntries(values.entries);
  sql.putSeen(values.seen);
  sql.putLookUps(values.lookUps);
}

/** A size that no checkpoint has. The test write inserts a row with it, and deletes that row again. */
const probeSize = -1;

let connection: WriterConnection | undefined;

function runCommand(command: Exclude<WriterCommand, "close">): WriterResponse {
  try {
    connection ??= openWriterConnection(String(workerData));
    const sql = connection;
    const walBytes = sql.walGuard.clear();
    if (walBytes !== undefined) return { walBytes };
    if (command === "try") {
      transaction(sql.db, () => {
        sql.putCosigned.run(probeSize, new Uint8Array());
        sql.removeCosigned.run(probeSize);
      });
      return "done";
    }
    if ("append" in command) return transaction(sql.db, () => writeBatch(sql, unpackBatch(command.append)));
    transaction(sql.db, () => sql.putCosigned.run(command.putCosigned.size, command.putCosigned.note));
    return "done";
  } catch (error) {
    const { message, code, errcode } = error as Error & { code?: unknown; errcode?: unknown };
    return { message, code, errcode };
  }
}

parentPort?.on("message", (command: WriterCommand) => {
  if (command !== "close") return parentPort?.postMessage(runCommand(command));
  connection?.db.close();
  parentPort?.close();
});
