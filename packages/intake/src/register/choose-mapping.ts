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

/** @throws USAGE_FILE for an export to which columns were added */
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

  const { outline, geometry, ...otherFields } = mapping.fields ?? {};
  const exportedColumns = [...mappedColumnsOf(mapping), ...((outline ?? geometry) ? ["geometry"] : [])];
  const addedColumns = findOtherColumns(table, exportedColumns);
  if (addedColumns.length === 0) return mapping;

  const isExport = [outline, geometry, mapping.entryHolder, ...Object.values(otherFields)].some(Boolean);
  if (isExport) throw badFileError(["changed-export", addedColumns.join(", ")]);
  return undefined;
}
