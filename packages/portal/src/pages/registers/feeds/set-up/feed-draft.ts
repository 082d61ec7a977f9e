/** The choices of a feed's set-up, which begin from its saved settings or from a guess. */
import type { FeedSettings } from "@attestry/core/client";
import {
  createFileMatcher,
  decodeSample,
  type FeedMapping,
  guessAssignments,
  guessDayOrder,
  guessEncoding,
  guessFirstTable,
  guessLayout,
  guessTablePattern,
  listColumns,
  listDays,
  type Meaning,
  parseFeedMapping,
  readSample,
  type TableDraft,
  type TableSample,
  toFeedTable,
  toTableDraft,
} from "@attestry/intake/feed";
import type { SampleFile, SampleNight } from "./sample-night.ts";

export interface FeedDraft extends Omit<FeedMapping, "scope" | "tables"> {
  /** The scope is never guessed, since a single night's export cannot show it. */
  readonly scope?: FeedMapping["scope"] | undefined;
  readonly tables: readonly TableDraft[];
}

export function toFeedDraft(settings: FeedSettings | undefined): FeedDraft {
  if (settings === undefined) return { tables: [] };
  const mapping = parseFeedMapping(settings.mapping);
  return { ...mapping, tables: mapping.tables.map(toTableDraft) };
}

export function toMapping({ scope = "changes", tables, doneFile, ...rest }: FeedDraft): FeedMapping {
  return { scope, ...rest, ...(doneFile?.trim() && { doneFile: doneFile.trim() }), tables: tables.map(toFeedTable) };
}

export const findSampleFile = (night: SampleNight, { layout }: TableDraft): SampleFile | undefined =>
  night.tables.find(({ path }) => createFileMatcher(layout.file)(path));

export const textOf = ({ bytes, isCut }: SampleFile, { encoding }: FeedDraft): string =>
  decodeSample(bytes, encoding, isCut);

/** Without its file, a table has the columns that are in use, and no rows. */
export function sampleOf(table: TableDraft, draft: FeedDraft, night: SampleNight): TableSample {
  const file = findSampleFile(night, table);
  if (file !== undefined) return readSample(textOf(file, draft), table.layout);
  const positions = Array.from({ length: table.layout.width ?? 0 }, (_, index) => String(index + 1));
  return { columns: [...new Set([...positions, ...table.assignments.flatMap(listColumns)])], rows: [] };
}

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
  const added = files.map((file) => {
    const layout = guessLayout(guessTablePattern(file.path, paths), textOf(file, draft));
    return { layout, sample: readSample(textOf(file, draft), layout) };
  });
  const [earlierFirst] = draft.tables;
  if (earlierFirst === undefined) added.unshift(...added.splice(guessFirstTable(added.map(({ sample }) => sample)), 1));
  const firstSample = earlierFirst === undefined ? added[0]?.sample : sampleOf(earlierFirst, draft, night);
  const tables = added.map(({ layout, sample }) => {
    const first = sample === firstSample ? undefined : firstSample;
    return { layout, assignments: guessAssignments(sample, { meanings, first, files: night.files }) };
  });
  const days = tables.flatMap((table) => listDays(table, sampleOf(table, draft, night)));
  return {
    ...draft,
    ...(earlierFirst === undefined && { dates: guessDayOrder(days) }),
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
  if (draft.tables.some(({ assignments }) => assignments.some(({ meaning }) => meaning === "file"))) return draft;
  const guessed = guessAssignments(sampleOf(first, draft, night), { meanings, files: night.files });
  const assignments = [...first.assignments, ...guessed.filter(({ meaning }) => meaning === "file")];
  return { ...draft, tables: [{ ...first, assignments }, ...others] };
}
