/** The choices of a feed's set-up, which begin from its saved settings or from a guess. */
import type { FeedSettings } from "@attestry/core/client";
import {
  createFileMatcher,
  dayFormatOf,
  decodeSample,
  type FeedMapping,
  guessAssignments,
  guessDateChoices,
  guessEncoding,
  guessFirstTable,
  guessLayout,
  guessTablePattern,
  listColumns,
  listDays,
  type Meaning,
  parseFeedMapping,
  readSample,
  readSheetSample,
  type SampleSheet,
  type TableDraft,
  type TableLayout,
  type TableSample,
  toFeedTable,
  toTableDraft,
} from "@attestry/intake/feed";
import type { SampleFile, SampleNight } from "./sample-night.ts";

export interface FeedDraft extends Omit<FeedMapping, "scope" | "tables"> {
  /** The scope is never guessed, since a single night's export cannot show it. */
  readonly scope?: FeedMapping["scope"] | undefined;
  /** Neither is this. It is a setting of the feed, and no part of the mapping. */
  readonly repeatsFiles?: boolean | undefined;
  readonly tables: readonly TableDraft[];
}

export function toFeedDraft(settings: FeedSettings | undefined): FeedDraft {
  if (settings === undefined) return { tables: [] };
  const mapping = parseFeedMapping(settings.mapping);
  return { ...mapping, repeatsFiles: settings.repeatsFiles, tables: mapping.tables.map(toTableDraft) };
}

export function toMapping({ scope = "changes", tables, doneFile, repeatsFiles: _, ...rest }: FeedDraft): FeedMapping {
  return { scope, ...rest, ...(doneFile?.trim() && { doneFile: doneFile.trim() }), tables: tables.map(toFeedTable) };
}

export const hasMeaning = ({ tables }: FeedDraft, key: string): boolean =>
  tables.some(({ assignments }) => assignments.some(({ meaning }) => meaning === key));

export const findSampleFile = (night: SampleNight, { layout }: TableDraft): SampleFile | undefined =>
  night.tables.find(({ path }) => createFileMatcher(layout.file)(path));

export const textOf = ({ bytes, isCut }: SampleFile, { encoding }: FeedDraft): string =>
  decodeSample(bytes, encoding, isCut);

/** Without its file, a table has the columns that are in use, and no rows. */
export function sampleOf(table: TableDraft, draft: FeedDraft, night: SampleNight): TableSample {
  const file = findSampleFile(night, table);
  const { layout, assignments } = table;
  const used = assignments.flatMap(listColumns);
  if (file !== undefined)
    return {
      ...readFileSample(file, layout, draft, used),
      empty: layout.empty,
      dayFormat: dayFormatOf(toMapping(draft)),
    };
  const numbers = Array.from({ length: layout.width ?? 0 }, (_, index) => String(index + 1));
  return {
    columns: [...new Set([...(layout.positions ? Object.keys(layout.positions) : numbers), ...used])],
    rows: [],
  };
}

function readFileSample(
  file: SampleFile,
  layout: TableLayout,
  draft: FeedDraft,
  used?: readonly string[],
): TableSample {
  return file.sheets ? readSheetSample(file.sheets, layout) : readSample(textOf(file, draft), layout, used);
}

function guessFileLayout(pattern: string, file: SampleFile, draft: FeedDraft): TableLayout {
  if (file.sheets === undefined) return guessLayout(pattern, textOf(file, draft));
  const [{ name, table } = file.sheets[0] as SampleSheet] = file.sheets.toSorted(
    (a, b) => b.table.rows.length - a.table.rows.length,
  );
  const hasHeader = table.header === undefined || (table.header.rows.length > 0 && !table.header.mayBeData);
  const formats = table.sheets && { appliesFormats: true };
  return { file: pattern, hasHeader, ...formats, ...(file.sheets.length > 1 && { sheet: name }) };
}

export const listSampleDays = (draft: FeedDraft, night: SampleNight): string[] =>
  draft.tables.flatMap((table) => listDays(table, sampleOf(table, draft, night)));

/** Adds a table for each of these files, with a guess of what its columns mean. The draft's tables stay as they are. */
export function addTables(
  earlier: FeedDraft,
  files: readonly SampleFile[],
  night: SampleNight,
  meanings: readonly Meaning[],
): FeedDraft {
  const encoding = earlier.encoding ?? files.map(({ bytes }) => guessEncoding(bytes)).find(Boolean);
  const draft = { ...earlier, ...(encoding && { encoding }) };
  const paths = night.tables.map(({ path }) => path);
  // The dated files of several nights are one table.
  const added = [...Map.groupBy(files, ({ path }) => guessTablePattern(path, paths))].map(([pattern, [first]]) => {
    const file = first as SampleFile;
    const layout = guessFileLayout(pattern, file, draft);
    return { layout, sample: readFileSample(file, layout, draft) };
  });
  const [earlierFirst] = draft.tables;
  if (added.length === 0) return draft;
  if (earlierFirst === undefined) added.unshift(...added.splice(guessFirstTable(added.map(({ sample }) => sample)), 1));
  const firstSample = earlierFirst === undefined ? added[0]?.sample : sampleOf(earlierFirst, draft, night);
  const tables = added.map(({ layout, sample }) => {
    const first = sample === firstSample ? undefined : firstSample;
    return { layout, assignments: guessAssignments(sample, { meanings, first, files: night.files }) };
  });
  return {
    ...draft,
    ...(earlierFirst === undefined && guessDateChoices(listSampleDays({ ...draft, tables }, night))),
    tables: [...draft.tables, ...tables],
  };
}

/** The draft for a sample that has just been chosen. Choices that were made stay. */
export function withSample(draft: FeedDraft, night: SampleNight, meanings: readonly Meaning[]): FeedDraft {
  const [first, ...others] = draft.tables;
  if (first === undefined) {
    const { tables, ...rest } = addTables(draft, night.tables, night, meanings);
    // A file that says nothing of any record, such as a read-me, is left out.
    return {
      ...rest,
      tables: tables.filter(({ assignments }, index) => index === 0 || assignments.some(({ value }) => value !== "")),
    };
  }
  if (hasMeaning(draft, "file")) return draft;
  const guessed = guessAssignments(sampleOf(first, draft, night), { meanings, files: night.files });
  const assignments = [...first.assignments, ...guessed.filter(({ meaning }) => meaning === "file")];
  return { ...draft, tables: [{ ...first, assignments }, ...others] };
}
