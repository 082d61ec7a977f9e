/**
 * The folder of an export: its files, its inventory, and where an interrupted run continues (docs/format/export.md).
 * A run writes below `unfinished`, since nothing vouches for its files until the notary has signed the summary.
 */
import { createHash } from "node:crypto";
import {
  appendFileSync,
  createReadStream,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { open } from "node:fs/promises";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { protect, writeAtomically, writeAtomicallySync } from "@attestry/files";
import { lockFile, sqliteFaultOf } from "@attestry/files/internal/sqlite";
import { type EarlierFileCounts, sortOutEarlierFiles } from "./earlier-files.ts";

/** A file, or a piece of a table. */
export interface InventoryEntry {
  readonly path: string;
  readonly size: number;
  readonly sha256: string;
  /** In base64: bytes that the hash covers before those of the file. */
  readonly head?: string | undefined;
}

export interface ExportFolder extends Disposable {
  /** The cursor of an interrupted run, if all that it wrote is still there. */
  findResumePoint(): Promise<string | undefined>;
  /** Begins with an empty inventory. Files stay until they are written again, or until `publish`. */
  restart(): void;
  /** Writes a file beside the inventory, or removes it. */
  setTopFile(name: string, content: string | Uint8Array | undefined): void;
  /** @throws VERIFY_DIGEST */
  write(entry: InventoryEntry, content: Uint8Array): void;
  /** Lists the file, and says whether the folder has it already. */
  keepIfPresent(entry: InventoryEntry): Promise<boolean>;
  /** @param content begins with the entry's head @throws VERIFY_DIGEST */
  receive(entry: InventoryEntry, content: AsyncIterable<Uint8Array>, onBytes: (count: number) => void): Promise<void>;
  /** Adds a page's lines to the inventory. @param cursor undefined after the last page */
  commit(lines: readonly string[], cursor: string | undefined): void;
  /** Of the committed lines, as the summary's `inventory` has it. */
  getInventoryHash(): string;
  /** Moves this run's files into the export's folders, and takes out what the inventory does not list. */
  publish(): EarlierFileCounts;
}

const stateName = ".attestry-export.json";
const lockName = ".attestry-export.lock";
const stagingName = "unfinished";
const inventoryName = "inventory.jsonl";
const privateFile = { mode: 0o600 } as const;

const stateSchema = v.object({
  origin: v.string(),
  cursor: v.optional(v.string()),
  inventorySize: v.optional(v.number()),
});
const entrySchema = v.object({
  path: v.pipe(v.string(), v.regex(/^(registers|tables|vault)(\/[A-Za-z0-9][A-Za-z0-9.-]*)+$/)),
  size: v.number(),
  sha256: v.string(),
  head: v.optional(v.string()),
});

/** @throws MALFORMED_REQUEST, also for a path that could leave the folder */
export function parseInventoryEntry(line: string): InventoryEntry {
  const entry = line.includes("\n") ? undefined : tryParseJson(line, entrySchema);
  if (entry !== undefined) return entry;
  throw new AttestryError("MALFORMED_REQUEST", "The server named a file that does not belong in an export.");
}

/** Opens and locks the folder. @throws USAGE_FILE unless it is new, empty or an export of that log; CONFLICT_LOCKED */
export function openExportFolder(root: string, origin: string): ExportFolder {
  const pathOf = (path: string): string => join(root, path);
  const stagedPathOf = (path: string): string => join(root, stagingName, path);
  const readState = () =>
    existsSync(pathOf(stateName)) ? tryParseJson(readFileSync(pathOf(stateName)), stateSchema) : undefined;
  const setTopFile: ExportFolder["setTopFile"] = (name, content) =>
    content === undefined
      ? rmSync(pathOf(name), { force: true })
      : writeAtomicallySync(pathOf(name), content, { ...privateFile, soleWriter: true, sync: "content" });
  if (mkdirSync(root, { recursive: true, mode: 0o700 }) !== undefined) protect(root);
  checkFolder(root, readState()?.origin, origin);
  const lock = lockFolder(root);
  // The listed paths are kept in a temporary database, since there may be millions.
  const listed = new DatabaseSync("");
  listed.exec(
    "PRAGMA journal_mode = OFF; CREATE TABLE files (path TEXT PRIMARY KEY, size INTEGER) WITHOUT ROWID; BEGIN",
  );
  const selectSize = listed.prepare("SELECT size FROM files WHERE path = ?");
  const upsertSize = listed.prepare("REPLACE INTO files VALUES (?, ?)");
  const sizeOf = (path: string): number | undefined => selectSize.get(path)?.["size"] as number | undefined;

  /** Returns where the entry's bytes begin in its file. */
  function list({ path, size }: InventoryEntry): number {
    const start = sizeOf(path) ?? 0;
    upsertSize.run(path, start + size);
    return start;
  }

  let inventoryHash = "";
  function hashLine(line: string): void {
    inventoryHash = createHash("sha256").update(`${inventoryHash}\n${line}\n`).digest("hex");
  }

  /** An earlier export's files that differ from their lines. They must not stay if their download fails. */
  const damagedPaths = new Set<string>();

  async function keepIfPresent(entry: InventoryEntry): Promise<boolean> {
    const { path } = entry;
    if (await hasPiece(stagedPathOf(path), entry, list(entry))) return true;
    rmSync(stagedPathOf(path), { force: true });
    if (path.startsWith("tables/") || !existsSync(pathOf(path))) return false;
    if (await hasPiece(pathOf(path), entry, 0)) return true;
    damagedPaths.add(path);
    return false;
  }

  return {
    setTopFile,
    keepIfPresent,
    getInventoryHash: () => inventoryHash,
    async findResumePoint() {
      const { cursor, inventorySize = 0 } = readState() ?? {};
      const size = statSync(stagedPathOf(inventoryName), { throwIfNoEntry: false })?.size ?? -1;
      if (cursor === undefined || size < inventorySize) return undefined;
      truncateSync(stagedPathOf(inventoryName), inventorySize);
      // Small files are not synced as they are written, so a power cut may have lost any of them.
      await using inventory = await open(stagedPathOf(inventoryName));
      for await (const line of inventory.readLines()) {
        const entry = tryParseJson(line, entrySchema);
        if (entry === undefined || !(await keepIfPresent(entry))) return undefined;
        hashLine(line);
      }
      for (const { path, size } of listed.prepare("SELECT path, size FROM files WHERE path LIKE 'tables/%'").all())
        truncateSync(stagedPathOf(String(path)), Number(size));
      return cursor;
    },
    restart() {
      listed.exec("DELETE FROM files");
      damagedPaths.clear();
      inventoryHash = "";
      setTopFile(stateName, JSON.stringify({ origin }));
      mkdirSync(pathOf(stagingName), { recursive: true, mode: 0o700 });
      setTopFile(join(stagingName, inventoryName), "");
    },
    write(entry, content) {
      if (content.length !== entry.size || createHash("sha256").update(content).digest("hex") !== entry.sha256)
        throw createDigestError(entry);
      const path = stagedPathOf(entry.path);
      if (list(entry) > 0) return appendFileSync(path, content);
      mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
      // Writing over the file would follow a link, and would change the copies that share it by a hard link.
      rmSync(path, { force: true });
      writeFileSync(path, content, { ...privateFile, flag: "wx" });
    },
    receive: (entry, content, onBytes) =>
      writeAtomically(stagedPathOf(entry.path), withoutHead(entry, content, onBytes), {
        ...privateFile,
        folderMode: 0o700,
        soleWriter: true,
      }),
    commit(lines, cursor) {
      const path = stagedPathOf(inventoryName);
      appendFileSync(path, lines.map((line) => `${line}\n`).join(""));
      lines.forEach(hashLine);
      setTopFile(stateName, JSON.stringify({ origin, cursor, inventorySize: statSync(path).size }));
    },
    publish() {
      for (const path of damagedPaths) rmSync(pathOf(path), { force: true });
      const selectPaths = listed.prepare("SELECT path FROM files");
      for (const row of selectPaths.iterate()) {
        const path = String(row["path"]);
        if (!existsSync(stagedPathOf(path))) continue;
        mkdirSync(dirname(pathOf(path)), { recursive: true, mode: 0o700 });
        renameSync(stagedPathOf(path), pathOf(path));
      }
      renameSync(stagedPathOf(inventoryName), pathOf(inventoryName));
      rmSync(pathOf(stagingName), { recursive: true });
      return sortOutEarlierFiles(root, (path) => sizeOf(path) !== undefined);
    },
    [Symbol.dispose]() {
      listed.close();
      lock.close();
    },
  };
}

async function hasPiece(
  file: string,
  { path, size, sha256, head = "" }: InventoryEntry,
  start: number,
): Promise<boolean> {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats?.isFile() || (path.startsWith("tables/") ? stats.size < start + size : stats.size !== size)) return false;
  const hash = createHash("sha256").update(head, "base64");
  if (stats.size <= 1024 * 1024) hash.update(readFileSync(file).subarray(start, start + size));
  else for await (const chunk of createReadStream(file, { start, end: start + size - 1 })) hash.update(chunk);
  return hash.digest("hex") === sha256;
}

/** An export removes files, so it must never take over a folder that holds anything else. */
function checkFolder(root: string, folderOrigin: string | undefined, origin: string): void {
  if (folderOrigin === origin) return;
  if (folderOrigin !== undefined)
    throw new AttestryError(
      "USAGE_FILE",
      `${root} contains an export of another log, ${folderOrigin}. Name a new folder.`,
    );
  if (readdirSync(root).some((name) => !name.includes(".attestry-export.") && name !== "lost+found"))
    throw new AttestryError("USAGE_FILE", `${root} is not empty, and contains no export. Name a new folder.`);
}

function lockFolder(root: string): DatabaseSync {
  try {
    return lockFile(join(root, lockName));
  } catch (cause) {
    if (sqliteFaultOf(cause) === "busy")
      throw new AttestryError("CONFLICT_LOCKED", `Another export is writing to ${root}. Wait until it ends.`, {
        cause,
      });
    throw new AttestryError("USAGE_FILE", `${root} cannot be written. Check its permissions and its free space.`, {
      cause,
    });
  }
}

async function* withoutHead(
  entry: InventoryEntry,
  content: AsyncIterable<Uint8Array>,
  onBytes: (count: number) => void,
): AsyncGenerator<Uint8Array> {
  const hash = createHash("sha256");
  let skippedBytes = Buffer.byteLength(entry.head ?? "", "base64");
  for await (const chunk of content) {
    hash.update(chunk);
    onBytes(chunk.length);
    if (chunk.length > skippedBytes) yield chunk.subarray(skippedBytes);
    skippedBytes = Math.max(0, skippedBytes - chunk.length);
  }
  if (hash.digest("hex") !== entry.sha256) throw createDigestError(entry);
}

function createDigestError({ path }: InventoryEntry): AttestryError {
  return new AttestryError("VERIFY_DIGEST", `What the server sent for ${path} does not have the expected hash.`);
}
