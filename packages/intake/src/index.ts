/** Reads an office's tables and maps as records to import. The command line and the portal share it. */

export { encodeCell } from "@attestry/core/internal/cell";
export type { Database } from "./files/geopackage.ts";
export { openTable } from "./files/open.ts";
export { fieldNameOf } from "./register/field-name.ts";
export type { Mapping } from "./register/mapping.ts";
export { mappingJson, parseMapping } from "./register/mapping-file.ts";
export type { DecimalMark } from "./register/numbers.ts";
export {
  askAboutIndex,
  type IndexAnswers,
  type IndexProblem,
  type IndexTables,
  indexColumns,
  joinIndex,
} from "./register/old-index.ts";
export { type OwnRow, ownColumns, rowsOf } from "./register/own-table.ts";
export { chooseMapping, type ImportWarning, planImport, planOptionsOf, readFiles } from "./register/plan.ts";
export { type Answer, type MappingJson, type Question, withAnswer } from "./register/question.ts";
export type { GatheredRecord } from "./register/records.ts";
export type { RefusedRow } from "./register/row-reader.ts";
export { acceptedOf, type Outcome, sampleOf, sendRecords } from "./register/send.ts";
export { parseShare, type Share } from "./register/share.ts";
export type { Header } from "./table/layout.ts";
export { isSameName, readTable, type Table } from "./table/table.ts";
export { reasonWords } from "./words/en.ts";
export { isReason, type Reason, type ReasonWords, sayReason } from "./words/reason.ts";
