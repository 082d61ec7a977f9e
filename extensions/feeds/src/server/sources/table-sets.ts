/** Which of a folder's tables belong together. In a feed of changes, each dated set of them is one night. */

import { msPerDay } from "@attestry/core/internal/units";
import {
  createFileMatcher,
  dayFormatOf,
  type FeedMapping,
  findTableFiles,
  findWildcardText,
  sortNaturally,
} from "@attestry/intake/feed";
import type { SourceFile } from "./export-source.ts";
import { findNamedDay } from "./named-day.ts";

/** A table, or the file that the office writes last. */
export interface MappedFile extends Omit<SourceFile, "sha256"> {
  readonly archive?: string | undefined;
}

export interface TableSet {
  /** Begins with its day, if it has one. Keys sort naturally into the order of the nights. */
  readonly key: string;
  readonly day: string | undefined;
  /** The name of its first table, or of that table's archive. */
  readonly name: string;
  readonly files: readonly MappedFile[];
  /** Those of its tables that it does not share with other sets. */
  readonly ownFiles: readonly MappedFile[];
}

/** An incomplete set holds the later ones back for this long, so that their corrections apply in order. */
export const maxHoldMs: number = msPerDay;
/** A set sees the archives of so many days before its own, since an image may come before its row. */
const archiveDays = 31;

const listPatterns = ({ tables, doneFile }: FeedMapping): string[] => [
  ...tables.map(({ file }) => file),
  ...(doneFile === undefined ? [] : [doneFile]),
];

export function createMappedMatcher(mapping: FeedMapping): (path: string) => boolean {
  const matchers = listPatterns(mapping).map(createFileMatcher);
  return (path) => matchers.some((isMatch) => isMatch(path));
}

export const countTableLevels = (mapping: FeedMapping): number =>
  Math.max(...listPatterns(mapping).map((pattern) => pattern.split(/[/\\]/).length));

/** An archive beside ordinary files may be a backup of them, so its files count only where there is no ordinary one. */
export function preferOrdinary<File>(files: readonly File[], findArchive: (file: File) => string | undefined): File[] {
  const ordinary = files.filter((file) => findArchive(file) === undefined);
  return ordinary.length > 0 ? ordinary : [...files];
}

/** Drops the archived tables that an ordinary file stands in for. */
export function chooseTables(mapping: FeedMapping, files: readonly MappedFile[]): MappedFile[] {
  const chosen = listPatterns(mapping)
    .map(createFileMatcher)
    .flatMap((isMatch) =>
      preferOrdinary(
        files.filter(({ path }) => isMatch(path)),
        ({ archive }) => archive,
      ),
    );
  return files.filter((file) => chosen.includes(file));
}

/** Each archive of a full export has all records, so one of an earlier day would bring back those that have vanished. */
export function dropEarlierArchives<File extends Pick<MappedFile, "path" | "archive">>(
  mapping: FeedMapping,
  files: readonly File[],
  nowMs: number,
): File[] {
  const isFirstTable = createFileMatcher(mapping.tables[0]?.file ?? "");
  const readDay = (name: string): string | undefined => findNamedDay(name, dayFormatOf(mapping).order, nowMs);
  const dated = files.flatMap(({ path, archive }) => {
    const day = mapping.scope === "full" && archive && isFirstTable(path) && (readDay(archive) ?? readDay(path));
    return day ? { archive, day } : [];
  });
  const lastDay = dated.reduce((last, { day }) => (day > last ? day : last), "");
  const earlier = new Set(dated.map(({ archive }) => archive));
  for (const { archive, day } of dated) if (day === lastDay) earlier.delete(archive);
  return files.filter(({ archive }) => archive === undefined || !earlier.has(archive));
}

function hasAllTables(mapping: FeedMapping, files: readonly MappedFile[]): boolean {
  const found = findTableFiles(
    mapping,
    files.map(({ path }) => path),
  );
  return mapping.tables.every(({ isOptional }, index) => isOptional || found[index]?.length);
}

/**
 * The sets, oldest first. Undefined if all the tables are one export: in a feed of full exports, or if no first table has
 * a day in its name or an archive of its own.
 */
export function findTableSets(
  mapping: FeedMapping,
  files: readonly MappedFile[],
  nowMs: number,
): TableSet[] | undefined {
  if (mapping.scope !== "changes") return undefined;
  const patterns = listPatterns(mapping).map((pattern) => ({ pattern, isMatch: createFileMatcher(pattern) }));
  const patternOf = ({ path }: MappedFile): string => patterns.find(({ isMatch }) => isMatch(path))?.pattern ?? "";
  const isFirstTable = (file: MappedFile): boolean => patternOf(file) === mapping.tables[0]?.file;
  const isTable = (file: MappedFile): boolean => patternOf(file) !== mapping.doneFile;
  const readDay = (name = ""): string | undefined => findNamedDay(name, dayFormatOf(mapping).order, nowMs);
  const ownDayOf = (file: MappedFile) => (patternOf(file).includes("*") ? readDay(file.path) : undefined);
  const stampOf = (file: MappedFile): string =>
    ownDayOf(file) === undefined ? (file.archive ?? "") : findWildcardText(patternOf(file), file.path);
  // Beside an ordinary first table without a day, archives are that table's backups, or what it was unpacked from.
  const hasOrdinaryRest = files.some((file) => isFirstTable(file) && !file.archive && ownDayOf(file) === undefined);
  const counted = hasOrdinaryRest ? files.filter(({ archive }) => archive === undefined) : files;
  const filesByDay = Map.groupBy(counted, (file) => ownDayOf(file) ?? readDay(file.archive));
  const undated = filesByDay.get(undefined) ?? [];
  const datedPatterns = new Set([...filesByDay].flatMap(([day, own]) => (day === undefined ? [] : own.map(patternOf))));

  function toSet(key: string, day: string | undefined, own: readonly MappedFile[]): TableSet {
    const first = own.find(isFirstTable) ?? (own[0] as MappedFile);
    // A table without a day, which the office overwrites each night, goes with every set.
    const shared = undated.filter(
      (file) => !datedPatterns.has(patternOf(file)) && !isFirstTable(file) && !file.archive && !own.includes(file),
    );
    const chosen = chooseTables(mapping, [...own, ...shared]);
    const name = (chosen.includes(first) && first.archive) || first.path;
    return { key, day, name, files: chosen, ownFiles: chosen.filter((file) => own.includes(file) && isTable(file)) };
  }

  /** A day may have several runs, which the tables' names number alike. Otherwise its files are parts of one export. */
  function splitDay(day: string, own: readonly MappedFile[]): TableSet[] {
    const runs = [...Map.groupBy(own.filter(isTable), stampOf)];
    const isOptional = (file: MappedFile): boolean =>
      mapping.tables.some((table) => table.isOptional && table.file === patternOf(file));
    const areRuns =
      runs.some(([, run]) => hasAllTables(mapping, run)) && !runs.some(([, run]) => run.every(isOptional));
    if (!areRuns) return runs.length === 0 ? [] : [toSet(day, day, own)];
    const lastFiles = own.filter((file) => !isTable(file));
    return runs.map(([stamp, run]) => toSet(`${day} ${stamp}`, day, [...run, ...lastFiles]));
  }

  const dated = [...filesByDay].flatMap(([day, own]) => (day === undefined ? [] : splitDay(day, own)));
  const setsByKey = new Map(dated.map((set) => [set.key, set]));
  const sets = sortNaturally([...setsByKey.keys()]).flatMap((key) => setsByKey.get(key) ?? []);
  const archived = [...Map.groupBy(undated, ({ archive }) => archive)]
    .filter(([archive, own]) => archive !== undefined && hasAllTables(mapping, own))
    .sort(([, [a]], [, [b]]) => (a?.modifiedAtMs ?? 0) - (b?.modifiedAtMs ?? 0))
    .map(([, own]) => toSet("", undefined, own));
  if (archived.length === 0 && !dated.some((set) => set.files.some(isFirstTable))) return undefined;
  const hasRest = archived.length === 0 && undated.some(isFirstTable);
  return [...sets, ...archived, ...(hasRest ? [toSet("", undefined, undated)] : [])];
}

/** For `FolderOptions.chooseArchives`. A set's own archives come first, and those of later days are left for later sets. */
export function chooseArchivesOf(
  mapping: FeedMapping,
  { day, files }: Pick<TableSet, "day" | "files">,
  nowMs: number,
  {
    seesLater = false,
    repeatsFiles = false,
  }: { readonly seesLater?: boolean; readonly repeatsFiles?: boolean | undefined } = {},
): (archives: readonly string[]) => string[] {
  return (archives) => {
    const dayOf = (archive: string): string => findNamedDay(archive, dayFormatOf(mapping).order, nowMs) ?? day ?? "";
    const ageOf = (archive: string): number => (Date.parse(day ?? "") - Date.parse(dayOf(archive))) / msPerDay || 0;
    // If each export has its rows' files, an earlier archive would hide that one was deleted.
    const maxAge = repeatsFiles ? 0 : archiveDays;
    const near = archives.filter((archive) => ageOf(archive) <= maxAge && (seesLater || ageOf(archive) >= 0));
    const own = files.flatMap(({ archive }) => archive ?? []);
    return [...new Set([...own, ...near.sort((a, b) => ageOf(a) - ageOf(b))])];
  };
}
