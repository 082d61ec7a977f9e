/** `@attestry/intake/feed`: reads an office's nightly export by a saved mapping, in Node and in browsers. */

export { type DayFormat, hasShortYear, orderOfPattern, usualDatePatterns } from "../table/cells/date-pattern.ts";
export { findEmptyTexts, isOwnNameField } from "../table/cells/no-value.ts";
export { type DayOrder, inferDayOrder } from "../table/cells/parse-day.ts";
export { type ColumnPositions, formatPositions, parsePositions } from "../table/column-positions.ts";
export { streamRows } from "../table/stream-rows.ts";
export { type TableFaultCode, tableFaultCodes } from "../table/stream-table.ts";
export { guessDateChoices, listDateQuestions } from "./draft/guess-dates.ts";
export { countFilePlaceholders, findColumnUse, withProposedEmpty } from "./draft/guess-empty.ts";
export {
  guessAssignments,
  guessCodes,
  guessFirstTable,
  guessTablePattern,
  isUsableColumn,
  listCodes,
  listDays,
  templateFor,
} from "./draft/guess-table.ts";
export { inspectFile, type NamedFile, readSheetSample, type SampleSheet } from "./draft/sample-files.ts";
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
export { dayFormatOf, type FeedMapping, type FeedTable, listMappedStates, parseFeedMapping } from "./feed-mapping.ts";
export { type FeedValue, listValueColumns, notSealed, tidyCell } from "./feed-value.ts";
export { createFileMatcher, findWildcardText, sortNaturally, toComparablePath } from "./file-patterns.ts";
export { findKindSource } from "./kind-source.ts";
export { createMemorySpool, findTableFiles, type RowSpool, readExport } from "./read-export.ts";
export { parseRecordedTime } from "./recorded-time.ts";
export { type BadRow, badRowCodes, type ExportedRecord } from "./row-parts.ts";
export { lacksSeal, listSealColumns } from "./stated-seal.ts";
