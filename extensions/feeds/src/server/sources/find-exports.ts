/** Finds the exports in a feed's folder: the folder itself if it has the first table, or else each folder in it. */

import { hash } from "node:crypto";
import { accessSync, constants, existsSync, lstatSync, readdirSync, realpathSync, type Stats } from "node:fs";
import { basename, join, resolve, sep } from "node:path";
import { AttestryError } from "@attestry/core";
import type { FeedState } from "@attestry/core/client";
import { createFileMatcher, dayFormatOf, type FeedMapping, findTableFiles, sortNaturally } from "@attestry/intake/feed";
import { LRUCache } from "lru-cache";
import type { Unread } from "./export-source.ts";
import { walkFolder } from "./folder-files.ts";
import { findNamedDay, withoutDigits } from "./named-day.ts";
import {
  chooseTables,
  countTableLevels,
  createMappedMatcher,
  dropEarlierArchives,
  findTableSets,
  type MappedFile,
  type TableSet,
} from "./table-sets.ts";
import { isArchiveName, listArchive } from "./zip-file.ts";

export type Waiting = NonNullable<FeedState["waiting"]>;

export interface FoundExport {
  readonly folder: string;
  /** Changes when a table is written again, or a file is added beside the tables or one level below them. */
  readonly signature: string;
  /** When one of those last changed, in milliseconds of Unix time. */
  readonly changedAtMs: number;
  /** Set if it lacks a file. */
  readonly waiting: Waiting | undefined;
  /** From `findTableSets`. */
  readonly sets: readonly TableSet[] | undefined;
  /** The tables that count. */
  readonly files: readonly MappedFile[];
  /** The archives that may hold tables. */
  readonly archives: readonly MappedFile[];
  /** What may hold tables, and is not read. */
  readonly unread: readonly Unread[];
}

export interface FoundExports {
  /** Whether the feed's folder is itself the export. */
  readonly isWhole: boolean;
  /** In the order of their days or names. It yields after each, since an office may keep years of them. */
  readonly exports: Iterable<FoundExport>;
  /** What lies beside the exports' folders, and is not read. */
  readonly unread: readonly Unread[];
  /** As for an export, of the feed's folder itself. */
  readonly changedAtMs: number;
}

export function findMissingFile(mapping: FeedMapping, name: string, paths: readonly string[]): Waiting | undefined {
  const files = findTableFiles(mapping, paths);
  const table = mapping.tables.find(({ isOptional }, index) => !isOptional && files[index]?.length === 0);
  if (table !== undefined) return { name, code: "no_table", file: table.file };
  const { doneFile } = mapping;
  return doneFile === undefined || paths.some(createFileMatcher(doneFile))
    ? undefined
    : { name, code: "no_done_file", file: doneFile };
}

const listFolders = (folder: string): string[] =>
  sortNaturally(
    readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : [])),
  );

/** Orders the names that have a day with its whole year, since 01-01-2027 follows 12-31-2026. The others keep their places. */
function sortByDay(names: readonly string[], mapping: FeedMapping, nowMs: number): string[] {
  const items = names.map((name) => ({
    name,
    day: (/20\d\d/.test(name) && findNamedDay(name, dayFormatOf(mapping).order, nowMs)) || "",
  }));
  const dated = items.filter(({ day }) => day !== "").sort((a, b) => a.day.localeCompare(b.day));
  return items.map(({ name, day }) => (day && dated.shift()?.name) || name);
}

/** Returns a test of whether an archive is named like those of the sets, although its day has no set. */
function createLostSetMatcher(
  sets: readonly TableSet[],
  mapping: FeedMapping,
  nowMs: number,
): (archive: string) => boolean {
  const patterns = new Set(sets.map(({ name }) => withoutDigits(name)));
  const days = new Set(sets.map(({ day }) => day));
  return (archive) => {
    if (!patterns.has(withoutDigits(archive))) return false;
    const day = findNamedDay(archive, dayFormatOf(mapping).order, nowMs);
    return day !== undefined && !days.has(day);
  };
}

const toMappedFile = (path: string, { size, mtimeMs, ctimeMs }: Stats): MappedFile => ({
  path,
  size,
  modifiedAtMs: Math.floor(mtimeMs),
  changedAtMs: ctimeMs,
});

/** The folders are looked into each minute, and may keep years of archives. */
const tablesByArchive = new LRUCache<string, readonly MappedFile[] | Unread["code"]>({
  maxSize: 50_000,
  sizeCalculation: () => 1,
});

function listArchivedTables(folder: string, archive: MappedFile, mapping: FeedMapping) {
  const key = hash(
    "sha256",
    JSON.stringify([folder, archive, mapping.doneFile, mapping.tables.map(({ file }) => file)]),
  );
  let tables = tablesByArchive.get(key);
  if (tables !== undefined) return tables;
  const isTable = createMappedMatcher(mapping);
  const files = listArchive(folder, archive.path, isTable);
  tables = Array.isArray(files)
    ? files
        .filter(({ path }) => isTable(path))
        .map(({ path, entry }) => ({ ...archive, path, size: entry.header.length, archive: archive.path }))
    : files;
  // A fault of the disk may pass.
  if (tables !== "archive_damaged") tablesByArchive.set(key, tables);
  return tables;
}

/** @param folder a path without links @throws the system's error if the folder itself cannot be read */
export function inspectFolder(folder: string, mapping: FeedMapping, nowMs: number): FoundExport {
  const name = basename(folder);
  const isTable = createMappedMatcher(mapping);
  const unread: Unread[] = [];
  const stat = (path: string): MappedFile => toMappedFile(path, lstatSync(join(folder, path)));
  const paths = walkFolder(folder, countTableLevels(mapping), (path) =>
    unread.push({ path, code: "folder_unreadable" }),
  )
    .filter((path) => isTable(path) || isArchiveName(path))
    .toArray()
    .sort();
  const archives = paths.filter((path) => !isTable(path)).map(stat);
  const tables = paths.filter(isTable).map(stat);
  const withoutTables: string[] = [];
  for (const archive of archives) {
    const listed = listArchivedTables(folder, archive, mapping);
    if (typeof listed === "string") unread.push({ path: archive.path, code: listed, size: archive.size });
    else if (listed.length === 0) withoutTables.push(archive.path);
    else tables.push(...listed);
  }
  const sets = findTableSets(mapping, tables, nowMs);
  const chosen = new Set(
    sets?.flatMap((set) => set.files) ?? chooseTables(mapping, dropEarlierArchives(mapping, tables, nowMs)),
  );
  const files = sets === undefined ? [...chosen] : tables.filter((file) => !file.archive || chosen.has(file));
  // An archive that the office unpacks itself is no news.
  const usedPaths = new Set(files.map(({ path }) => path));
  const unused = new Set(tables.flatMap(({ path, archive }) => (usedPaths.has(path) ? [] : (archive ?? []))));
  for (const path of withoutTables.filter(createLostSetMatcher(sets ?? [], mapping, nowMs))) unused.add(path);
  for (const { path, size } of archives) if (unused.has(path)) unread.push({ path, code: "archive_unused", size });
  // A folder whose name is not valid Unicode is listed, and cannot be examined.
  const watched = [
    ...files,
    ...[".", ...listFolders(folder)].filter((path) => existsSync(join(folder, path))).map(stat),
  ];
  const facts = watched.map(({ path, size, modifiedAtMs }) => [path, size, modifiedAtMs]);
  return {
    folder,
    signature: hash("sha256", JSON.stringify([name, facts])),
    changedAtMs: [...watched, ...archives].reduce((last, { changedAtMs }) => Math.max(last, changedAtMs), 0),
    waiting: findMissingFile(mapping, name, [...usedPaths]),
    sets,
    files,
    archives,
    unread,
  };
}

/** Undefined if the feed has no folder. A link is none, since whoever writes exports could point it anywhere. */
export function findExports(root: string, name: string, mapping: FeedMapping, nowMs: number): FoundExports | undefined {
  if (!lstatSync(join(root, name), { throwIfNoEntry: false })?.isDirectory()) return undefined;
  const folder = join(realpathSync.native(root), name);
  const whole = inspectFolder(folder, mapping, nowMs);
  const isFirstTable = createFileMatcher(mapping.tables[0]?.file ?? "");
  const firstTables = whole.files.filter(({ path }) => isFirstTable(path));
  const hasOrdinaryTable = ({ files }: FoundExport): boolean =>
    files.some(({ path, archive }) => archive === undefined && isFirstTable(path));
  const { changedAtMs } = whole;
  const asWhole = { isWhole: true, exports: [whole], unread: [], changedAtMs };
  if (hasOrdinaryTable(whole)) return asWhole;
  const unread = [...whole.unread];
  const children = sortByDay(listFolders(folder), mapping, nowMs).filter((child) => {
    if (canList(join(folder, child))) return true;
    if (!unread.some(({ path }) => path === child)) unread.push({ path: child, code: "folder_unreadable" });
    return false;
  });
  const inspectChildren = () => children.values().map((child) => inspectFolder(join(folder, child), mapping, nowMs));
  // Archives beside the nights' folders are their backups.
  if (firstTables.length > 0 && !inspectChildren().some(hasOrdinaryTable)) return asWhole;
  // An archive that the office unpacks into a folder of its name is no news.
  for (const { path, size } of whole.archives)
    if (!children.includes(path.replace(/\.zip$/i, "")) && !unread.some((item) => item.path === path))
      unread.push({ path, code: "archive_unused", size });
  return { isWhole: false, exports: inspectChildren(), unread, changedAtMs };
}

function canList(folder: string): boolean {
  try {
    accessSync(folder, constants.R_OK | constants.X_OK);
    return true;
  } catch {
    // harmless: reported; the caller names the folder as unreadable.
    return false;
  }
}

/** An administrator may name any folder below the root, so none of them may hold the notary's keys. @throws USAGE */
export function checkFeedsFolder(root: string, dataFolder: string): void {
  const toPrefix = (path: string): string => join(existsSync(path) ? realpathSync.native(path) : resolve(path), sep);
  if (toPrefix(dataFolder).startsWith(toPrefix(root)))
    throw new AttestryError(
      "USAGE",
      `The folder for feeds, ${root}, holds the data folder. Give the feeds a folder of their own: --feeds DIR.`,
    );
}
