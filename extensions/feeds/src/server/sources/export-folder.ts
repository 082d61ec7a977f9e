/** An export in a folder, with its ZIP archives as if they were unpacked in place. Nothing outside it is opened. */
import { createHash, hash } from "node:crypto";
import { lstatSync, readSync } from "node:fs";
import { basename, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { toComparablePath } from "@attestry/intake/feed";
import { describeSystemError } from "@attestry/platform/internal/system";
import type { ExportSource, Unread } from "./export-source.ts";
import { chunkBytes, type OpenFile, openFile, readChunks, walkFolder } from "./folder-files.ts";
import { type ArchivedFile, isArchiveName, listArchive, readArchived, withTableAges } from "./zip-file.ts";

export interface FolderOptions {
  /** As for `listArchive`. */
  readonly isTable?: (path: string) => boolean;
  /** Gets the archives, newest first, and returns those to read. Of two files with one path, the first one's counts. */
  readonly chooseArchives?: (archives: readonly string[]) => readonly string[];
}

const maxDepth = 8;
/** The list of the archives' files is held in memory. */
const maxArchivedFiles = 500_000;

/** @param folder a path without links, as `realpath` gives it */
export function openExportFolder(folder: string, options: FolderOptions = {}): ExportSource {
  const { isTable = () => false, chooseArchives = (archives) => archives } = options;
  const smallFile = Buffer.allocUnsafe(chunkBytes);
  const archived = new Map<string, ArchivedFile>();
  const readArchives = new Set<string>();
  let unread: Unread[] = [];

  function statIfPossible(path: string) {
    try {
      return lstatSync(join(folder, path), { throwIfNoEntry: false });
    } catch {
      // harmless: probe; what cannot be examined cannot be opened either, which is reported.
      return undefined;
    }
  }

  function findArchived(path: string): ArchivedFile | undefined {
    const file = archived.size === 0 ? undefined : archived.get(toComparablePath(path));
    return file?.path === path ? file : undefined;
  }

  function* unpack(archive: string): Generator<string> {
    const listed = listArchive(folder, archive, isTable);
    const files = Array.isArray(listed) && archived.size + listed.length > maxArchivedFiles ? "archive_limit" : listed;
    if (!Array.isArray(files))
      return void unread.push({ path: archive, code: files, size: statIfPossible(archive)?.size });
    readArchives.add(archive);
    for (const file of withTableAges(files, isTable)) {
      const { path, entry } = file;
      if (archived.has(toComparablePath(path)) || statIfPossible(path)?.isFile()) continue;
      archived.set(toComparablePath(path), file);
      if (isArchiveName(path)) unread.push({ path, code: "archive_unsupported", size: entry.header.length });
      yield path;
    }
  }

  function* listFiles(): Generator<string> {
    archived.clear();
    unread = [];
    const timesByArchive = new Map<string, number>();
    for (const path of walkFolder(folder, maxDepth, (path) => unread.push({ path, code: "folder_unreadable" }))) {
      if (isArchiveName(path)) timesByArchive.set(path, statIfPossible(path)?.mtimeMs ?? 0);
      // An archive may itself be a record's file.
      yield path;
    }
    const newestFirst = [...timesByArchive].sort(([a, aMs], [b, bMs]) => bMs - aMs || (a < b ? 1 : -1));
    for (const archive of chooseArchives(newestFirst.map(([path]) => path))) yield* unpack(archive);
  }

  const readContent = (file: OpenFile, member: ArchivedFile | undefined): AsyncIterable<Uint8Array> =>
    member === undefined ? readChunks(file.descriptor, 0, file.stats.size) : readArchived(file, member.entry);

  async function hashContent(file: OpenFile, member: ArchivedFile | undefined): Promise<string> {
    // For a small file, a turn of the event loop costs more than reading it.
    if (member === undefined && file.stats.size < chunkBytes)
      return hash("sha256", smallFile.subarray(0, readSync(file.descriptor, smallFile)));
    const hasher = createHash("sha256");
    for await (const chunk of readContent(file, member)) hasher.update(chunk);
    return hasher.digest("hex");
  }

  return {
    name: basename(folder),
    listFiles,
    listUnread: () => unread,
    hasRead: (path) =>
      readArchives.has(path) ||
      (statIfPossible(path)?.isDirectory() === true && !unread.some((item) => item.path === path)),
    findArchive: (path) => findArchived(path)?.archive,
    async describe(path) {
      const member = findArchived(path);
      try {
        using file = openFile(folder, member?.archive ?? path);
        const { size, mtimeMs, ctimeMs } = file.stats;
        return {
          path,
          size: member?.entry.header.length ?? size,
          sha256: await hashContent(file, member),
          modifiedAtMs: Math.max(0, Math.floor(mtimeMs) - (member?.ageMs ?? 0)),
          changedAtMs: ctimeMs,
        };
      } catch {
        // harmless: reported; the night lists the record as refused, because its file cannot be read.
        return undefined;
      }
    },
    async *read(path) {
      const member = findArchived(path);
      try {
        using file = openFile(folder, member?.archive ?? path);
        yield* readContent(file, member);
      } catch (cause) {
        throw new AttestryError("USAGE_FILE", `${path} cannot be read: ${describeSystemError(cause)}.`, { cause });
      }
    },
  };
}
