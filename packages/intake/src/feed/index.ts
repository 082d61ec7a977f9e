/** `@attestry/intake/feed`: reads an office's nightly export by a saved mapping, in Node and in browsers. */

export { type FeedMapping, type FeedTable, listMappedStates, parseFeedMapping } from "./feed-mapping.ts";
export type { FeedValue } from "./feed-value.ts";
export { createFileMatcher, sortNaturally, toComparablePath } from "./file-patterns.ts";
export { createMemorySpool, type ExportTables, findTableFiles, type RowSpool, readExport } from "./read-export.ts";
export { parseRecordedTime } from "./recorded-time.ts";
export { type BadRow, badRowCodes, type ExportedRecord } from "./row-parts.ts";
export { streamRows } from "./stream-rows.ts";
