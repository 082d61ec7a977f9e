/** Gives a stopped log another origin, in its embedded file or in a shared database (docs/format/backup.md). */
import { DatabaseSync, type SQLInputValue } from "node:sqlite";
import { encodeUtf8, receiptToBeSigned } from "@attestry/core";
import { createHeadSigner, headColumns, type LogKeys, toHead, toInteger } from "@attestry/notary/internal/log";
import { type PositionalRow, permissionErrorCodes } from "@attestry/platform/internal/db";
import { logDatabasePath } from "@attestry/platform/internal/log-database-path";
import { openCopySession } from "./database/copy-session.ts";
import type { StoredLog } from "./stored-log.ts";

/** One transaction on the log's tables. Disposing of it rolls back what is not committed. */
export interface LogTransaction extends AsyncDisposable {
  readonly isShared: boolean;
  /** @param text has `attestry.` before each table, and `?1` for the first value */
  run(text: string, ...values: (string | number | Uint8Array)[]): Promise<PositionalRow[]>;
  commit(): Promise<void>;
}

/** The heads that are read at once. */
const pageSize = 1024;

/** @throws UNAVAILABLE_STORAGE */
export async function beginLogTransaction(data: string, database: string | undefined): Promise<LogTransaction> {
  await using cleanup = new AsyncDisposableStack();
  if (database !== undefined) {
    const session = cleanup.use(await openCopySession(database));
    await session.beginWriting();
    const resources = cleanup.move();
    return {
      isShared: true,
      run: (text, ...values) => session.run({ text: text.replaceAll("?", session.dialect.parameterPrefix), values }),
      commit: session.commit,
      [Symbol.asyncDispose]: () => resources.disposeAsync(),
    };
  }
  const db = cleanup.use(new DatabaseSync(logDatabasePath(data)));
  db.exec("PRAGMA synchronous = FULL; BEGIN");
  const resources = cleanup.move();
  return {
    isShared: false,
    run: async (text, ...values) =>
      db
        .prepare(text.replaceAll("attestry.", "").replace(/\?\d/g, "?"))
        .all(...values)
        .map((row) => Object.values(row)),
    commit: async () => db.exec("COMMIT"),
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

/** Reads the origin without the keys, which do not fit the log while a successor is half begun. */
export async function readStoredOrigin(data: string, database: string | undefined): Promise<string> {
  await using transaction = await beginLogTransaction(data, database);
  return String((await transaction.run("SELECT origin FROM attestry.log"))[0]?.[0]);
}

/**
 * Tries the changes of `resignHeads` on no row, and rolls them back. `attestry grant` does not allow them.
 * @returns false if the database refuses them to this login
 * @throws UNAVAILABLE_STORAGE
 */
export async function mayResignHeads(data: string, database: string): Promise<boolean> {
  await using transaction = await beginLogTransaction(data, database);
  try {
    await transaction.run("UPDATE attestry.head SET time = time WHERE 1 = 0");
    await transaction.run("UPDATE attestry.log SET origin = origin WHERE 1 = 0");
    await transaction.run("DELETE FROM attestry.cosigned WHERE 1 = 0");
    return true;
  } catch (error) {
    const { code, number } = ((error as Error).cause ?? {}) as { code?: unknown; number?: unknown };
    if (permissionErrorCodes.includes(number ?? code)) return false;
    throw error;
  }
}

/** Yields a table's rows page by page, the largest size first. */
async function* readPages(
  transaction: LogTransaction,
  selection: string,
  { size }: StoredLog["head"],
): AsyncGenerator<PositionalRow[]> {
  for (let last = size; last >= 0; last -= pageSize)
    yield await transaction.run(
      `${selection} WHERE size <= ?1 AND size > ?2 ORDER BY size DESC`,
      last,
      last - pageSize,
    );
}

/** Saves the old signatures and the witnesses' cosignatures in a new file, durably. */
export async function archiveHeads(
  transaction: LogTransaction,
  { store, head }: StoredLog,
  path: string,
): Promise<void> {
  using archive = new DatabaseSync(path);
  archive.exec(`PRAGMA synchronous = FULL; BEGIN;
    CREATE TABLE log (id INT, origin TEXT, note);
    CREATE TABLE head (size INT, root_hash, time INT, note_signature, receipt_signature, previous_size INT);
    CREATE TABLE cosigned (size INT, note)`);
  archive.prepare("INSERT INTO log VALUES (1, ?, ?)").run(store.origin, head.note);
  const columnsByTable = { head: `${headColumns}, previous_size`, cosigned: "size, note" };
  const toValue = (value: unknown): SQLInputValue => (value instanceof Uint8Array ? value : toInteger(value));
  for (const [table, columns] of Object.entries(columnsByTable)) {
    const insert = archive.prepare(`INSERT INTO ${table} (${columns}) VALUES (${columns.replace(/\w+/g, "?")})`);
    for await (const rows of readPages(transaction, `SELECT ${columns} FROM attestry.${table}`, head))
      for (const row of rows) insert.run(...row.map(toValue));
  }
  archive.exec("COMMIT");
}

/** Signs each head under the new origin, after checking its old signatures. @throws VERIFY_SIGNATURE */
export async function resignHeads(
  transaction: LogTransaction,
  oldLog: StoredLog,
  origin: string,
  keys: LogKeys,
): Promise<void> {
  const signer = createHeadSigner(origin, { ...keys, keyChanges: [] }); // a change of keys is valid only for the old origin
  const update = "UPDATE attestry.head SET time = ?1, note_signature = ?2, receipt_signature = ?3 WHERE size = ?4";
  let time = oldLog.head.time;
  for await (const rows of readPages(transaction, `SELECT ${headColumns} FROM attestry.head`, oldLog.head)) {
    const heads = rows.map((row) => toHead(row));
    await Promise.all(heads.map((head) => oldLog.verifier.check(head)));
    const signedRows = heads.map(async ({ size, rootHash, time: originalTime }) => {
      time = Math.min(time, originalTime); // times must not go back: a clock correction is valid only for the old origin
      const head = { size, rootHash, time };
      const note = await keys.ed25519.sign(encodeUtf8(signer.checkpointTextOf(head)));
      const receipt = await keys.es256.sign(receiptToBeSigned(signer.receiptHeader(head), rootHash));
      return [head.time, note, receipt, size];
    });
    for (const values of await Promise.all(signedRows)) await transaction.run(update, ...values);
  }
  await transaction.run(
    "UPDATE attestry.log SET origin = ?1, note = ?2",
    origin,
    (await signer.sign(oldLog.head)).note,
  );
  // A negative size says that the old log has lost entries.
  if (transaction.isShared) await transaction.run("UPDATE attestry.log SET size = ?1", oldLog.head.size);
  await transaction.run("DELETE FROM attestry.cosigned");
}
