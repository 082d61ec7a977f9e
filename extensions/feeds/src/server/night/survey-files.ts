/** Lists an export's files, and finds its tables among them. */
import {
  createFileMatcher,
  createMemorySpool,
  type FeedMapping,
  findTableFiles,
  readExport,
} from "@attestry/intake/feed";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { SourceFile, Unread } from "../sources/export-source.ts";
import { findMissingFile, type Waiting } from "../sources/find-exports.ts";
import { createMappedMatcher, dropEarlierArchives, preferOrdinary } from "../sources/table-sets.ts";
import { type NightContext, readChecked } from "./night-context.ts";

export interface ExportTables {
  /** For each table of the mapping, its files. */
  readonly tableFiles: readonly (readonly string[])[];
  readonly tables: ReadonlyMap<string, SourceFile>;
  /** When the newest was written, in milliseconds of Unix time. */
  readonly exportedAtMs: number;
  /** When the oldest required table was written. A table in several files is as new as the newest of them. */
  readonly completeAtMs: number;
}

/** A table with a header and no row is shorter, even as a workbook. */
const maxEmptyTableBytes = 64 * 1024;

/** Notes each file in the scratch. Returns the tables and the last file. */
export async function listFiles({ definition, source, scratch }: NightContext): Promise<string[]> {
  const isMapped = createMappedMatcher(definition.mapping);
  const mappedPaths: string[] = [];
  const listing = Iterator.from(source.listFiles());
  for (let paths: string[] = [""]; paths.length > 0; await yieldToRequests()) {
    paths = Array.from({ length: 1000 }, () => listing.next().value ?? []).flat();
    for (const path of paths) scratch.addFile(path);
    mappedPaths.push(...paths.filter(isMapped));
  }
  return mappedPaths.sort();
}

export async function findTables(
  { definition: { mapping }, source }: NightContext,
  mappedPaths: readonly string[],
  describe: (path: string) => Promise<SourceFile | undefined>,
): Promise<ExportTables | Waiting> {
  const files = mappedPaths.map((path) => ({ path, archive: source.findArchive(path) }));
  const currentPaths = dropEarlierArchives(mapping, files, Date.now()).map(({ path }) => path);
  const waiting = findMissingFile(mapping, source.name, currentPaths);
  if (waiting !== undefined) return waiting;
  const tableFiles = findTableFiles(mapping, currentPaths).map((paths) => preferOrdinary(paths, source.findArchive));
  const tables = new Map<string, SourceFile>();
  for (const path of tableFiles.flat()) {
    const table = await describe(path);
    if (table === undefined) return { name: source.name, code: "no_table", file: path };
    tables.set(path, table);
  }
  const times = tableFiles.map((paths) => Math.max(...paths.map((path) => tables.get(path)?.modifiedAtMs ?? 0)));
  const exportedAtMs = Math.max(...times);
  const completeAtMs = Math.min(...times.filter((_, index) => !mapping.tables[index]?.isOptional));
  if (mapping.doneFile !== undefined) {
    const doneFiles = await Array.fromAsync(mappedPaths.filter(createFileMatcher(mapping.doneFile)), source.describe);
    // If the folder is overwritten each night, the `doneFile` of the night before is still there. So the file counts
    // only if it is at least as new as the tables, or is in their archive.
    const archive = source.findArchive(tableFiles[0]?.[0] ?? "");
    const isCurrent = ({ path, modifiedAtMs }: SourceFile): boolean =>
      modifiedAtMs >= exportedAtMs || (archive !== undefined && source.findArchive(path) === archive);
    if (!doneFiles.some((file) => file !== undefined && isCurrent(file)))
      return { name: source.name, code: "no_done_file", file: mapping.doneFile };
  }
  return { tableFiles, tables, exportedAtMs, completeAtMs };
}

/** Whether a further table that must name the parties has no row at all. @throws as `readExport` */
export async function lacksNames(
  { definition: { mapping }, source }: NightContext,
  { tableFiles, tables }: ExportTables,
): Promise<boolean> {
  const read = (path: string) => readChecked(source, tables.get(path) as SourceFile);
  const namesParties = ({ entries = [], holders = [] }: FeedMapping["tables"][number]): boolean =>
    holders.length > 0 || entries.some(({ kind }) => !["parcel", "seal", "expungement"].includes(String(kind)));
  for (const [index, table] of mapping.tables.entries()) {
    if (index === 0 || table.isOptional || !namesParties(table)) continue;
    if (tableFiles[index]?.some((path) => (tables.get(path)?.size ?? 0) > maxEmptyTableBytes)) continue;
    const files = tableFiles.map((paths, other) => (other === index ? paths : []));
    if ((await Array.fromAsync(readExport(mapping, { files, read }, createMemorySpool()))).length === 0) return true;
  }
  return false;
}

/** Whether a file that the pattern names could lie in that folder or archive. */
export function mayHide({ path, code }: Unread, pattern: string): boolean {
  const folders = path.split("/").slice(0, code === "folder_unreadable" ? undefined : -1);
  const names = pattern.split(/[/\\]/).slice(0, -1);
  const start = names.slice(0, folders.length).join("/");
  return folders.length === 0 || (names.length >= folders.length && createFileMatcher(start)(folders.join("/")));
}
