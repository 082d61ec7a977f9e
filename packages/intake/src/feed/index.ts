/** `@attestry/intake/feed`: reads an office's nightly export by a saved mapping, in Node and in browsers. */

export { type DayOrder, inferDayOrder } from "../register/parse-day.ts";
export {
  guessAssignments,
  guessCodes,
  guessDayOrder,
  guessFirstTable,
  guessTablePattern,
  isUsableColumn,
  listCodes,
  listDays,
  templateFor,
} from "./draft/guess-table.ts";
export {
  type Assignment,
  createAssignment,
  encodeTemplate,
  isMark,
  listColumns,
  listUnanswered,
  type Meaning,
  parseTemplate,
  type TableDraft,
  type TemplatePart,
  templateOf,
  toFeedTable,
  toTableDraft,
} from "./draft/table-draft.ts";
export {
  decodeSample,
  findColumn,
  guessEncoding,
  guessLayout,
  readSample,
  readSampleValues,
  type TableLayout,
  type TableSample,
  withWidth,
} from "./draft/table-sample.ts";
export { type FeedMapping, type FeedTable, listMappedStates, parseFeedMapping } from "./feed-mapping.ts";
export type { FeedValue } from "./feed-value.ts";
export { createFileMatcher, sortNaturally, toComparablePath } from "./file-patterns.ts";
export { findKindSource } from "./kind-source.ts";
export { createMemorySpool, type ExportTables, findTableFiles, type RowSpool, readExport } from "./read-export.ts";
export { parseRecordedTime } from "./recorded-time.ts";
export { type BadRow, badRowCodes, type ExportedRecord } from "./row-parts.ts";
export { streamRows } from "./stream-rows.ts";
