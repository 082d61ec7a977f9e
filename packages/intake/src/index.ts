/** Reads an office's tables and maps as records to import. The command line and the portal share it. */

export { encodeCell } from "@attestry/core/internal/cell";
export type { BookDocument } from "./recorder-index/book-references.ts";
export {
  findChangedNumbers,
  type IndexTable,
  readIndexTable,
  toIndexSample,
} from "./recorder-index/index-tables.ts";
export { type IndexProblem, readIndex } from "./recorder-index/read-index.ts";
export { chooseMapping, type MappingChoice } from "./register/choose-mapping.ts";
export { listPlaceholderChoices, type PlaceholderChoice } from "./register/empty-cells.ts";
export { type ExportRow, exportColumnsOf, toExportRows } from "./register/export-table.ts";
export type { GatheredRecord } from "./register/gather-records.ts";
export { type Mapping, sealMeanings } from "./register/mapping.ts";
export { parseMapping, toMappingJson } from "./register/mapping-file.ts";
export { applyAnswer, type MappingAnswer, type MappingQuestion } from "./register/mapping-question.ts";
export { hasOpenChoices, type OpenChoices, sampleCellsOf } from "./register/open-choices.ts";
export type { DecimalMark } from "./register/parse-number.ts";
export { fetchPlanOptions, type ImportWarning, planImport, readFiles } from "./register/plan-import.ts";
export type { RefusedRow } from "./register/row-reader.ts";
export { acceptedRecordsOf, type ImportOutcome, sampleOf, sendRecords } from "./register/send-records.ts";
export { parseShare, type Share } from "./register/share.ts";
export { fieldOfPart, listStandingParts, type StandingPart, type StandingTerms } from "./register/standing.ts";
export { detectFileKind } from "./table/files/file-kind.ts";
export type { SqliteDatabase } from "./table/files/geopackage.ts";
export { isSameName, type Table } from "./table/read-table.ts";
export { readTableFile } from "./table/read-table-file.ts";
export type { TableHeader } from "./table/table-layout.ts";
export { reasonMessages } from "./words/en.ts";
export { formatReason, isReason, type Reason, type ReasonMessages } from "./words/reason.ts";
