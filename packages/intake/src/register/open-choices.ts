/**
 * Finds what a mapping leaves open. Nothing is imported until each column is mapped, kept or ignored by name, and the
 * mapping says which column, if any, has each part of a record's standing.
 */
import { includesAllNames } from "../table/column-names.ts";
import { isSameName, type Table } from "../table/read-table.ts";
import { type ColumnSource, headerOf, type Mapping, mappedColumnsOf, unansweredPlaceholder } from "./mapping.ts";
import { fieldOfPart, listStandingParts, type StandingPart, type StandingTerms, sourceOfPart } from "./standing.ts";

export interface OpenChoices {
  /** The columns that have values, and that the mapping does not name. */
  readonly columns: readonly string[];
  readonly parts: readonly StandingPart[];
}

export const hasOpenChoices = ({ columns, parts }: OpenChoices): boolean => columns.length + parts.length > 0;

/** The columns with a value in any row, except these. */
export function findOtherColumns({ columns, rows }: Table, namedColumns: readonly string[]): string[] {
  const otherColumns = columns.filter(
    (column, index) => !includesAllNames(namedColumns, [column]) && rows.some(({ cells }) => cells[index]?.trim()),
  );
  return [...new Set(otherColumns)];
}

/** A part is open only if the table has a column that could hold it. */
export function findOpenChoices(
  table: Table,
  mapping: Mapping,
  hasHolders: boolean,
  terms: StandingTerms,
): OpenChoices {
  if (mapping.isOwn) return { columns: [], parts: [] };

  const hasForeignColumn = findOtherColumns(table, listUnderstoodColumns(mapping, terms)).length > 0;
  const mayHold = (part: StandingPart): boolean => {
    // An assessor's record number is often the parcel's.
    if (part === "parcel" && mapping.area !== undefined && !isSameName(headerOf(mapping.number), "number")) return true;
    return hasForeignColumn;
  };

  return {
    columns: findOtherColumns(table, mappedColumnsOf(mapping)),
    parts: listStandingParts(mapping, hasHolders, terms).filter(
      (part) => isUnanswered(sourceOfPart(mapping, part, terms)) && mayHold(part),
    ),
  };
}

const isUnanswered = (source: ColumnSource | undefined): boolean =>
  source === undefined || ("text" in source && source.text === unansweredPlaceholder);

/** The columns that mean something to the register. The others are ignored, or only kept as text. */
function listUnderstoodColumns(mapping: Mapping, { fields }: StandingTerms): string[] {
  const ownFields = Object.entries(mapping.fields ?? {}).filter(([name]) => [...fields, "outline"].includes(name));
  return mappedColumnsOf({ ...mapping, keep: [], ignore: [], fields: Object.fromEntries(ownFields) });
}

/** The mapping with "?" for exactly the open parts, for a person to edit. */
export function markOpenParts(mapping: Mapping, open: readonly StandingPart[], terms: StandingTerms): Mapping {
  const members: Record<string, unknown> = { ...mapping };
  const fields: Record<string, unknown> = { ...mapping.fields };

  for (const part of ["state", "end", "seal", "rank", "parcel"] as const) {
    if (!isUnanswered(sourceOfPart(mapping, part, terms))) continue;
    const field = fieldOfPart(part, terms);
    const [target, name] = field === undefined ? [members, part] : [fields, field];
    if (open.includes(part)) target[name] = { text: unansweredPlaceholder };
    else delete target[name];
  }
  return { ...members, fields } as Mapping;
}

const maxSamples = 4;

/** Each column that has values, with its first few different ones. A rare "RET" thus shows beside the usual "ACT". */
export function sampleCellsOf({ columns, rows }: Table): [column: string, samples: string[]][] {
  return columns.flatMap((column, index) => {
    const samples = new Set<string>();
    for (const { cells } of rows) {
      const cell = cells[index]?.trim();
      if (cell) samples.add(cell.length > 40 ? `${cell.slice(0, 40).toWellFormed()}…` : cell);
      if (samples.size === maxSamples) break;
    }
    return samples.size === 0 ? [] : [[column, [...samples]]];
  });
}
