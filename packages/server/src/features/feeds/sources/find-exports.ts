/** Finds the exports in a feed's folder: the folder itself if it has the first table, or else each folder in it. */
import { hash } from "node:crypto";
import { existsSync, lstatSync, readdirSync, realpathSync } from "node:fs";
import { join, resolve, sep } from "node:path";
import { AttestryError } from "@attestry/core";
import type { FeedState } from "@attestry/core/client";
import { createFileMatcher, type FeedMapping, findTableFiles, sortNaturally } from "@attestry/intake/feed";
import { openExportFolder } from "./export-folder.ts";

export type Waiting = NonNullable<FeedState["waiting"]>;

export interface FoundExport {
  readonly folder: string;
  /** Changes when a table is written again, or a file is added beside the tables or one level below them. */
  readonly signature: string;
  /** When one of those last changed, in milliseconds of Unix time. */
  readonly changedAtMs: number;
  /** Set if it lacks a file. */
  readonly waiting: Waiting | undefined;
}

/** Says which of the mapping's tables, or its last file, an export lacks. */
export function findMissingFile(mapping: FeedMapping, name: string, paths: readonly string[]): Waiting | undefined {
  const files = findTableFiles(mapping, paths);
  const table = mapping.tables.find(({ isOptional }, index) => !isOptional && files[index]?.length === 0);
  if (table !== undefined) return { name, code: "no_table", file: table.file };
  const { doneFile } = mapping;
  return doneFile === undefined || paths.some(createFileMatcher(doneFile))
    ? undefined
    : { name, code: "no_done_file", file: doneFile };
}

const listPatterns = ({ tables, doneFile }: FeedMapping): string[] => [
  ...tables.map(({ file }) => file),
  ...(doneFile === undefined ? [] : [doneFile]),
];

/** Those of the paths that are tables, or the last file. */
export function filterMappedFiles(mapping: FeedMapping, paths: Iterable<string>): string[] {
  const matchers = listPatterns(mapping).map(createFileMatcher);
  return [...Iterator.from(paths).filter((path) => matchers.some((isMatch) => isMatch(path)))].sort();
}

const listFolders = (folder: string): string[] =>
  sortNaturally(
    readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : [])),
  );

function inspect(folder: string, mapping: FeedMapping): FoundExport {
  const depth = Math.max(...listPatterns(mapping).map((pattern) => pattern.split(/[/\\]/).length));
  const source = openExportFolder(folder, depth);
  const paths = filterMappedFiles(mapping, source.listFiles());
  const stats = [...paths, ".", ...listFolders(folder)].map((path) => ({ path, ...lstatSync(join(folder, path)) }));
  const facts = stats.map(({ path, size, mtimeMs }) => [path, size, Math.floor(mtimeMs)]);
  return {
    folder,
    signature: hash("sha256", JSON.stringify([source.name, facts])),
    changedAtMs: Math.max(...stats.map(({ ctimeMs }) => ctimeMs)),
    waiting: findMissingFile(mapping, source.name, paths),
  };
}

/**
 * In the order of their names. It yields after each, since an office may keep years of them.
 * Undefined if the feed has no folder. A link is none, since whoever writes exports could point it anywhere.
 */
export function findExports(root: string, name: string, mapping: FeedMapping): Iterable<FoundExport> | undefined {
  if (!lstatSync(join(root, name), { throwIfNoEntry: false })?.isDirectory()) return undefined;
  const folder = join(realpathSync.native(root), name);
  const whole = inspect(folder, mapping);
  if (whole.waiting?.file !== mapping.tables[0]?.file) return [whole];
  return listFolders(folder)
    .values()
    .map((child) => inspect(join(folder, child), mapping));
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
