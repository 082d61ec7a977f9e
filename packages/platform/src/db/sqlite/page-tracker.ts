/**
 * Notes which pages of a SQLite database are changed, by whichever process, and reads the pages as of one moment. It
 * watches the write-ahead file (https://sqlite.org/fileformat2.html#walformat) and its index
 * (https://sqlite.org/walformat.html). It holds no transaction between reads, so it delays no writer and no checkpoint.
 * SQLite may therefore overwrite frames before they were seen. The index counts commits, which shows when that happened.
 *
 * Never use this in a process that writes to the database: closing a file releases all of the process's locks on it.
 */
import { closeSync, openSync, readSync } from "node:fs";
import { endianness } from "node:os";
import { DatabaseSync } from "node:sqlite";
import { pathToFileURL } from "node:url";

export interface PageTracker extends Disposable {
  /** For queries. Between `begin` and `end` they see the same state as `readPages`. */
  readonly connection: DatabaseSync;
  readonly pageBytes: number;
  /** Notes the newest commits. Call it several times a second. Returns a value that changes with each commit. */
  poll(): string;
  /** Begins a read transaction. It has the state of the last `poll`, if the next `poll` returns the same value. */
  begin(): void;
  end(): void;
  countPages(): number;
  /** The numbers of the pages that changed since the last call, from 1; "unknown" if some commits were missed. */
  takeChangedPages(): ReadonlySet<number> | "unknown";
  /** Only in a transaction, and before another `poll`. */
  readPages(first: number, count: number): Buffer;
}

interface IndexHeader {
  readonly commitCount: number;
  readonly frameCount: number;
  /** It changes whenever the write-ahead file begins anew. */
  readonly salt: bigint;
}

const indexHeaderBytes = 48;
const walHeaderBytes = 32;
const frameHeaderBytes = 24;
/** SQLite never uses the page at this offset, and Windows does not let it be read. */
const lockPageOffset = 2 ** 30;

/** Undefined if the database has no write-ahead file. @throws SQLite's and the system's errors */
export function openPageTracker(path: string): PageTracker | undefined {
  using cleanup = new DisposableStack();
  const files = cleanup.use(new DisposableStack()); // closed after the connection
  // Not read-only, so that it can remove the write-ahead file if it is the last connection to close.
  const connection = cleanup.use(new DatabaseSync(new URL("?mode=rw", pathToFileURL(path)), { timeout: 5000 }));
  connection.exec("PRAGMA query_only = ON; PRAGMA checkpoint_fullfsync = ON");
  const readPragma = (name: string): unknown => connection.prepare(`PRAGMA ${name}`).get()?.[name];
  const firstRead = connection.prepare("SELECT count(*) FROM sqlite_schema");
  firstRead.get();
  if (readPragma("journal_mode") !== "wal") return undefined;
  const open = (suffix: string): number => files.adopt(openSync(path + suffix, "r"), closeSync);
  const [databaseFile, walFile, indexFile] = [open(""), open("-wal"), open("-shm")];
  const pageBytes = Number(readPragma("page_size"));
  const frameOffset = (frame: number): number => walHeaderBytes + frame * (frameHeaderBytes + pageBytes);
  const frameHeader = Buffer.alloc(frameHeaderBytes);

  let seen: IndexHeader | undefined;
  let changedPages: Set<number> | "unknown" = "unknown";
  /** For each page in the write-ahead file, its newest frame. */
  const newestFrames = new Map<number, number>();
  let unsettledCount = 0;

  /** Notes the pages of the frames in a range, for as long as they have this salt. Returns the number of commits. */
  function readFrames(salt: bigint, from: number, to: number): number {
    let commitCount = 0;
    for (let frame = from; frame < to; frame++) {
      if (readSync(walFile, frameHeader, 0, frameHeaderBytes, frameOffset(frame)) < frameHeaderBytes) break;
      if (frameHeader.readBigUInt64BE(8) !== salt) break;
      const page = frameHeader.readUInt32BE(0);
      newestFrames.set(page, frame);
      if (changedPages !== "unknown") changedPages.add(page);
      if (frameHeader.readUInt32BE(4) !== 0) commitCount += 1;
    }
    return commitCount;
  }

  function poll(): string {
    const header = readIndexHeader(indexFile);
    if (header === undefined) return `unsettled ${unsettledCount++}`;
    let commitCount = 0;
    let firstFrame = seen?.frameCount ?? 0;
    if (header.salt !== seen?.salt || header.frameCount < firstFrame) {
      // The file has begun anew. Its earlier frames stay readable until new ones overwrite them.
      if (seen !== undefined) commitCount += readFrames(seen.salt, firstFrame, Number.POSITIVE_INFINITY);
      newestFrames.clear();
      firstFrame = 0;
    }
    commitCount += readFrames(header.salt, firstFrame, header.frameCount);
    if (commitCount !== (header.commitCount - (seen?.commitCount ?? 0)) >>> 0) changedPages = "unknown";
    seen = header;
    return `${header.commitCount} ${header.frameCount} ${header.salt}`;
  }

  function readPages(first: number, count: number): Buffer {
    const pages = Buffer.alloc(count * pageBytes);
    const start = (first - 1) * pageBytes;
    const readFromDatabase = (from: number, to: number): void => {
      if (to > from) readSync(databaseFile, pages, from - start, to - from, from);
    };
    readFromDatabase(start, Math.min(start + pages.length, lockPageOffset));
    readFromDatabase(Math.max(start, lockPageOffset + pageBytes), start + pages.length);
    let hasFrames = false;
    for (let index = 0; index < count; index++) {
      const frame = newestFrames.get(first + index);
      if (frame === undefined) continue;
      hasFrames = true;
      readSync(walFile, pages, index * pageBytes, pageBytes, frameOffset(frame) + frameHeaderBytes);
    }
    if (!hasFrames || readSettledSalt(indexFile) === seen?.salt) return pages;
    // During a read transaction the file begins anew only if the database itself has all that the reader sees.
    newestFrames.clear();
    return readPages(first, count);
  }

  const resources = cleanup.move();
  return {
    connection,
    pageBytes,
    poll,
    readPages,
    begin() {
      connection.exec("BEGIN");
      firstRead.get();
    },
    end() {
      if (connection.isTransaction) connection.exec("COMMIT");
    },
    countPages: () => Number(readPragma("page_count")),
    takeChangedPages() {
      const pages = changedPages;
      changedPages = new Set();
      return pages;
    },
    [Symbol.dispose]: () => resources.dispose(),
  };
}

/** The index begins with two copies of its header. Undefined while they differ, because a writer is changing them. */
function readIndexHeader(indexFile: number): IndexHeader | undefined {
  const bytes = Buffer.alloc(2 * indexHeaderBytes);
  readSync(indexFile, bytes, 0, bytes.length, 0);
  const isInitialized = bytes[12] === 1;
  if (!isInitialized || !bytes.subarray(0, indexHeaderBytes).equals(bytes.subarray(indexHeaderBytes))) return undefined;
  const readNumber = (offset: number): number =>
    endianness() === "LE" ? bytes.readUInt32LE(offset) : bytes.readUInt32BE(offset);
  return { commitCount: readNumber(8), frameCount: readNumber(16), salt: bytes.readBigUInt64BE(32) };
}

/** Waits for a writer that is changing the header, which takes microseconds unless its process is suspended. */
function readSettledSalt(indexFile: number): bigint {
  for (const deadline = performance.now() + 2000; performance.now() < deadline;) {
    const header = readIndexHeader(indexFile);
    if (header !== undefined) return header.salt;
  }
  throw new Error("The index of a database's write-ahead file cannot be read.");
}
