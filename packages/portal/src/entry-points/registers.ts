/** What an extension's pages share with the registers' pages. */

export { pageUrlOf, recordedPagesOf } from "../pages/registers/counter/page-arrangement.ts";
export { nameColumn } from "../pages/registers/mapping/column-field.tsx";
export { DatePatternFields } from "../pages/registers/mapping/date-pattern-fields.tsx";
export { EmptyFields } from "../pages/registers/mapping/empty-fields.tsx";
export {
  createRegisterTarget,
  createTarget,
  type MappingTarget,
  type MappingWords,
} from "../pages/registers/mapping/mapping-target.ts";
export { PositionsField } from "../pages/registers/mapping/positions-field.tsx";
export { describePlace, RecordPreview, ShortList } from "../pages/registers/mapping/record-preview.tsx";
export { describeUnanswered, TableMeanings, Unanswered } from "../pages/registers/mapping/table-meanings.tsx";
export { nameFormat } from "../pages/registers/mapping/template-fields.tsx";
export { PublicationLine } from "../pages/registers/publication-line.tsx";
export { fetchRules, registers } from "../pages/registers/register-client.ts";
export { readRoute, recordHref } from "../pages/registers/register-hrefs.ts";
