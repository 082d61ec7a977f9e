/** Chooses the mapping for a table, and says what a person must still decide or review. */
import type { Table } from "../table/read-table.ts";
import { badFileError } from "../words/reason.ts";
import { findExportMapping } from "./export-table.ts";
import { type Mapping, mappedColumnsOf } from "./mapping.ts";
import { findOpenChoices, findOtherColumns, markOpenParts, type OpenChoices } from "./open-choices.ts";
import { proposeMapping } from "./propose-mapping.ts";
import type { StandingTerms } from "./standing.ts";
import { isOwnHeader } from "./well-known-columns.ts";

export interface MappingChoice {
  readonly mapping: Mapping;
  readonly open: OpenChoices;
  /** Whether the mapping rests on guesses from the headings. A person must see it before it is used. */
  readonly isGuessed: boolean;
}

/** @throws USAGE_FILE for an export to which columns were added, or a map that may be an export */
export function chooseMapping(
  table: Table,
  userMapping: Mapping | undefined,
  { hasHolders, standing }: { readonly hasHolders: boolean; readonly standing: StandingTerms },
): MappingChoice {
  const statedMapping = userMapping ?? findUnchangedExport(table);
  const mapping = statedMapping ?? proposeMapping(table, hasHolders, standing);
  const open = findOpenChoices(table, mapping, hasHolders, standing);

  const hasOwnHeaders = mappedColumnsOf(mapping).every((column) => isOwnHeader(column, standing.fields));
  return {
    mapping: markOpenParts(mapping, open.parts, standing),
    open,
    isGuessed: statedMapping === undefined && !hasOwnHeaders,
  };
}

/** An export has its amounts in cents, so it is never read as an ordinary table. */
function findUnchangedExport(table: Table): Mapping | undefined {
  const mapping = findExportMapping(table);
  if (mapping === undefined) return undefined;

  // An export that is a map has only the columns with values. Its properties are texts, and its outline is a field.
  const { fields = {}, amount } = mapping;
  const hasOutline = "outline" in fields || "geometry" in fields;
  const addedColumns = findOtherColumns(table, [...mappedColumnsOf(mapping), ...(hasOutline ? ["geometry"] : [])]);
  if (table.header === undefined && Object.keys(fields).length === 0) {
    if (amount && addedColumns.length === 0 && !table.numeric?.includes("amount")) throw badFileError(["maybe-export"]);
    return undefined;
  }

  if (addedColumns.length > 0) throw badFileError(["changed-export", addedColumns.join(", ")]);
  return mapping;
}
