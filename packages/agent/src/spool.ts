/**
 * A device's state until its recordings are proven: their marks and newest signed statements, in one SQLite file beside
 * the content. Commits are durable on return, so a power cut loses at most the current segment.
 */

import { closeSync, fsyncSync, openSync, rmSync, writeSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import { migrateSqlite } from "@attestry/files";
import { inTransaction, sqliteFaultOf } from "@attestry/files/internal/sqlite";

/** A recording that is not proven yet. */
export interface SpooledRecording {
  readonly id: number;
  /** Path of the content. */
  readonly path: string;
  readonly subject: string;
  readonly contentType: string | undefined;
  /** The newest statement; undefined when none was signed. */
  readonly statement: Uint8Array | undefined;
  readonly hasEnded: boolean;
}

/** A proven recording that awaits upload. */
export interface Upload {
  /** Path of the content. */
  readonly path: string;
  readonly proof: string;
}

export interface Spool {
  /**
   * Whether the disk space reserved for marks is allocated; tries to allocate it again if it was released on a full
   * disk. While this is false, no content may be written, since that would use up the space that marks need.
   */
  ensureReserve(): boolean;
  /** Releases the reserved space, for writes on a full disk. */
  releaseReserve(): void;
  /** @param fileName the path below the watched folder, after which the proof is named */
  addRecording(recording: Pick<SpooledRecording, "path" | "subject" | "contentType">, fileName?: string): number;
  readFileName(id: number): string | undefined;
  /**
   * Adds marks and the statement that signs all of them. Durable when it returns.
   * @param frames the marks of a video's frames, which come with its last statement
   * @throws UNAVAILABLE_STORAGE
   */
  commit(
    id: number,
    firstIndex: number,
    marks: readonly Uint8Array[],
    statement: Uint8Array,
    hasEnded: boolean,
    frames: readonly Uint8Array[],
  ): void;
  readMarks(id: number): Uint8Array[];
  readFrameMarks(id: number): Uint8Array[];
  /** The oldest first. */
  list(): readonly SpooledRecording[];
  /** Removes a recording, and queues `upload` if it is given. What `readPreviousRoot` returns is not affected. */
  remove(id: number, upload?: Upload): void;
  /** Pending uploads, oldest first. Those whose path was queued with another proof come last. */
  listUploads(): readonly Upload[];
  /** Queues an upload, unless it is queued. */
  addUpload(upload: Upload): void;
  /** Removes an upload from the queue. Without `proof`, it removes all with that path. */
  removeUpload(path: string, proof?: string): void;
  /** Root hash of the recording that ended last. */
  readPreviousRoot(): Uint8Array | undefined;
  /** That recording's id; 0 if it is not known. */
  readPreviousId(): number;
  /** Stores the root hash that `readPreviousRoot` returns, unless a later recording than `id` has begun. */
  setPreviousRoot(id: number, rootHash: Uint8Array): void;
  close(): void;
}

const initialSchema = `
  CREATE TABLE recording (id INTEGER PRIMARY KEY AUTOINCREMENT, path TEXT NOT NULL, subject TEXT NOT NULL, content_type TEXT,
    statement BLOB, has_ended INTEGER NOT NULL DEFAULT 0) STRICT;
  CREATE TABLE mark (recording INTEGER, number INTEGER, mark BLOB NOT NULL, PRIMARY KEY (recording, number)) STRICT, WITHOUT ROWID;
  CREATE TABLE previous (id INTEGER PRIMARY KEY CHECK (id = 1), root_hash BLOB NOT NULL) STRICT;
`;
const migrations = [[initialSchema]];
/** The table of pending uploads. A spool may lack it until it is opened. */
const uploadTableSql =
  "CREATE TABLE IF NOT EXISTS upload (place INTEGER PRIMARY KEY, path TEXT NOT NULL UNIQUE, proof TEXT NOT NULL) STRICT";
/** The table of frames, which a spool may lack too. A proof is also valid without frames. */
const frameTableSql =
  "CREATE TABLE IF NOT EXISTS frame (recording INTEGER, number INTEGER, mark BLOB NOT NULL, PRIMARY KEY (recording, number)) STRICT, WITHOUT ROWID";
/** So was the table of files' names, which a subject no longer has. */
const fileNameTableSql =
  "CREATE TABLE IF NOT EXISTS file_name (recording INTEGER PRIMARY KEY, name TEXT NOT NULL) STRICT";
/** And the table that says whose root hash `previous` has. */
const previousIdTableSql =
  "CREATE TABLE IF NOT EXISTS previous_id (id INTEGER PRIMARY KEY CHECK (id = 1), recording INTEGER NOT NULL) STRICT";
/** And the uploads whose path `upload` had with another proof, as when two cards have a file of one name. */
const furtherUploadTableSql =
  "CREATE TABLE IF NOT EXISTS further_upload (place INTEGER PRIMARY KEY, path TEXT NOT NULL, proof TEXT NOT NULL, UNIQUE (path, proof)) STRICT";
const uploadTables = ["upload", "further_upload"] as const;
/** Bytes reserved for the marks of a few thousand segments, for when content has filled the disk. */
const reservedBytes = 1024 * 1024;
const zeros = new Uint8Array(64 * 1024);

/**
 * @throws CONFLICT_LOCKED when another process has it open, UNAVAILABLE_STORAGE, FATAL_VERSION, FATAL_CORRUPT
 */
export function openSpool(path: string): Spool {
  const database = translateErrors(path, () => openDatabase(path));
  const reservePath = `${path}.reserve`;
  let hasReserve = allocateReserve(reservePath);
  const releaseReserve = (): void => {
    rmSync(reservePath, { force: true });
    hasReserve = false;
  };
  const write = (action: () => void): void => {
    translateErrors(path, () => {
      try {
        inTransaction(database, action);
      } catch (error) {
        if (!hasReserve) throw error;
        releaseReserve();
        inTransaction(database, action);
      }
    });
  };
  const insertMark = database.prepare("INSERT INTO mark (recording, number, mark) VALUES (?, ?, ?)");
  const insertFrame = database.prepare("INSERT INTO frame (recording, number, mark) VALUES (?, ?, ?)");
  function insertUpload({ path: contentPath, proof }: Upload): void {
    const isIn = (table: string): boolean =>
      database.prepare(`SELECT 1 FROM ${table} WHERE path = ? AND proof = ?`).get(contentPath, proof) !== undefined;
    const insertInto = (table: string): boolean =>
      database.prepare(`INSERT OR IGNORE INTO ${table} (path, proof) VALUES (?, ?)`).run(contentPath, proof).changes >
      0;
    if (!uploadTables.some(isIn) && !insertInto("upload")) insertInto("further_upload");
  }
  const readMarks = (table: "mark" | "frame", id: number): Uint8Array[] => {
    const rows = database.prepare(`SELECT mark FROM ${table} WHERE recording = ? ORDER BY number`).all(id);
    return rows.map(({ mark }) => mark as Uint8Array);
  };
  const updateStatement = database.prepare("UPDATE recording SET statement = ?, has_ended = ? WHERE id = ?");
  return {
    ensureReserve() {
      hasReserve ||= allocateReserve(reservePath);
      return hasReserve;
    },
    releaseReserve,
    addRecording({ path: contentPath, subject, contentType }, fileName) {
      const insert = database.prepare("INSERT INTO recording (path, subject, content_type) VALUES (?, ?, ?)");
      let id = 0;
      write(() => {
        id = Number(insert.run(contentPath, subject, contentType ?? null).lastInsertRowid);
        if (fileName !== undefined)
          database.prepare("INSERT INTO file_name (recording, name) VALUES (?, ?)").run(id, fileName);
      });
      return id;
    },
    readFileName: (id) =>
      database.prepare("SELECT name FROM file_name WHERE recording = ?").get(id)?.["name"] as string | undefined,
    commit(id, firstIndex, marks, statement, hasEnded, frameMarks) {
      write(() => {
        for (const [index, mark] of marks.entries()) insertMark.run(id, firstIndex + index, mark);
        for (const [index, mark] of frameMarks.entries()) insertFrame.run(id, index, mark);
        updateStatement.run(statement, hasEnded ? 1 : 0, id);
      });
    },
    readMarks: (id) => readMarks("mark", id),
    readFrameMarks: (id) => readMarks("frame", id),
    list() {
      return database.prepare("SELECT * FROM recording ORDER BY id").all().map(toSpooled);
    },
    remove(id, upload) {
      write(() => {
        if (upload !== undefined) insertUpload(upload);
        database.prepare("DELETE FROM mark WHERE recording = ?").run(id);
        database.prepare("DELETE FROM frame WHERE recording = ?").run(id);
        database.prepare("DELETE FROM file_name WHERE recording = ?").run(id);
        database.prepare("DELETE FROM recording WHERE id = ?").run(id);
      });
    },
    listUploads: () =>
      uploadTables
        .flatMap((table) => database.prepare(`SELECT path, proof FROM ${table} ORDER BY place`).all())
        .map(({ path: contentPath, proof }) => ({ path: String(contentPath), proof: String(proof) })),
    addUpload: (upload) => write(() => insertUpload(upload)),
    removeUpload(contentPath, proof) {
      write(() => {
        for (const table of uploadTables)
          database
            .prepare(`DELETE FROM ${table} WHERE path = ? AND proof = coalesce(?, proof)`)
            .run(contentPath, proof ?? null);
      });
    },
    readPreviousRoot() {
      const row = database.prepare("SELECT root_hash FROM previous").get();
      return row?.["root_hash"] as Uint8Array | undefined;
    },
    readPreviousId: () => Number(database.prepare("SELECT recording FROM previous_id").get()?.["recording"] ?? 0),
    setPreviousRoot(id, rootHash) {
      const isLastSql = "? = (SELECT seq FROM sqlite_sequence WHERE name = 'recording')";
      const sql = `INSERT OR REPLACE INTO previous (id, root_hash) SELECT 1, ? WHERE ${isLastSql}`;
      write(() => {
        if (database.prepare(sql).run(rootHash, id).changes > 0)
          database.prepare("INSERT OR REPLACE INTO previous_id (id, recording) VALUES (1, ?)").run(id);
      });
    },
    close() {
      database.close();
      rmSync(reservePath, { force: true });
    },
  };
}

function toSpooled(row: Record<string, unknown>): SpooledRecording {
  return {
    id: Number(row["id"]),
    path: String(row["path"]),
    subject: String(row["subject"]),
    contentType: (row["content_type"] as string | null) ?? undefined,
    statement: (row["statement"] as Uint8Array | null) ?? undefined,
    hasEnded: row["has_ended"] === 1,
  };
}

function openDatabase(path: string): DatabaseSync {
  const database = new DatabaseSync(path);
  try {
    // In exclusive mode the first write takes a lock that lasts until the process ends, however it ends.
    database.exec(
      "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON; PRAGMA wal_autocheckpoint = 64; PRAGMA cache_size = -128;",
    );
    if (migrateSqlite(database, migrations) > migrations.length)
      throw new AttestryError("FATAL_VERSION", `${path} was written by a newer Attestry. Use that version.`);
    database.exec(
      [uploadTableSql, frameTableSql, fileNameTableSql, previousIdTableSql, furtherUploadTableSql].join("; "),
    );
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

/** Allocates the reserved disk space by writing zeros to the file. Returns false if that fails. */
function allocateReserve(path: string): boolean {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, "w", 0o600);
    for (let offset = 0; offset < reservedBytes;) offset += writeSync(descriptor, zeros);
    fsyncSync(descriptor);
    return true;
  } catch {
    rmSync(path, { force: true }); // harmless: probe
    return false;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function translateErrors<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (cause) {
    if (cause instanceof AttestryError) throw cause;
    const data = { path };
    const fault = sqliteFaultOf(cause);
    if (fault === "busy")
      throw new AttestryError("CONFLICT_LOCKED", "Another process records under this name, into this folder.", {
        data,
        cause,
      });
    if (fault === "damaged") {
      const message = `${path} is damaged. Move it away to continue; it holds the state of unfinished recordings.`;
      throw new AttestryError("FATAL_CORRUPT", message, { data, cause });
    }
    const message = `${path} cannot be written: ${(cause as Error).message}. Free some space, or choose another folder.`;
    throw new AttestryError("UNAVAILABLE_STORAGE", message, { data, cause });
  }
}
