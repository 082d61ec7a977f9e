/** Applies, proposes and reports what an import's mapping counts as empty. */
import {
  type CellUse,
  createEmptyTest,
  isEmptyPlaceholder,
  isFormulaError,
  isNameLikePlaceholder,
  isOwnNameField,
} from "../table/cells/no-value.ts";
import { createPlaceholderCounter, type PlaceholderTally, proposeEmptyTexts } from "../table/cells/propose-empty.ts";
import { includesAllNames } from "../table/column-names.ts";
import type { Table } from "../table/read-table.ts";
import type { Reason } from "../words/reason.ts";
import { type CellReader, type ColumnSource, type Mapping, type ReaderFactory, sourceColumnsOf } from "./mapping.ts";
import { UnreadableRowError } from "./mapping-question.ts";
import { holderSourcesOf } from "./row-cells.ts";

export const personNameFields: ReadonlySet<string> = new Set(["name", "mother", "father", "parent"]);

/**
 * Reads what the mapping counts as empty as an empty cell, so that no placeholder becomes an owner, a lender or a
 * parent. The returned readers throw `UnreadableRowError` for a formula's error.
 */
export function ignorePlaceholders(createTextReader: ReaderFactory, { empty }: Mapping, use: CellUse): ReaderFactory {
  const refuseErrors =
    (read: CellReader): CellReader =>
    (cells) => {
      const value = read(cells);
      if (isFormulaError(value)) throw new UnreadableRowError(["sheet-error", value]);
      return value;
    };
  return (source, toPatch) => {
    if (source === undefined || "text" in source || "date" in source) return createTextReader(source, toPatch);
    const partUse = use === "text" && source.length > 1 ? "name" : use;
    const parts = source.map((column) => ({
      read: refuseErrors(createTextReader([column])),
      isEmpty: createEmptyTest(empty, column, partUse),
    }));
    // In a mapping without lists, a father "NA NA" is nobody, as a father "NA" is.
    const mayBeNobody = use === "code" || (use === "text" && empty === undefined);
    return (cells) => {
      const texts = parts.flatMap(({ read, isEmpty }) => [read(cells)].filter((text) => text !== "" && !isEmpty(text)));
      const value = texts.join(" ");
      return mayBeNobody && value.split(" ").every(isEmptyPlaceholder) ? "" : value;
    };
  };
}

const columnsOf = (sources: readonly (ColumnSource | undefined)[]): string[] =>
  sources.flatMap((source) => (Array.isArray(source) ? source : []));

function listPersonSources(mapping: Mapping): (ColumnSource | undefined)[] {
  const { jointHolders = [], entryHolder, fields = {} } = mapping;
  return [
    ...holderSourcesOf({ ...mapping, jointHolders: [] }),
    ...jointHolders.map((column) => [column]),
    entryHolder,
    ...Object.entries(fields).flatMap(([name, source]) => (personNameFields.has(name) ? [source] : [])),
  ];
}

/** The columns in which a word such as NA may be a name, or a part of one. */
function listNameColumns(mapping: Mapping): string[] {
  const ownNames = Object.entries(mapping.fields ?? {}).filter(([name]) => isOwnNameField(name));
  const joined = listPersonSources(mapping).filter((source) => sourceColumnsOf(source).length > 1);
  return columnsOf([...joined, ...ownNames.map(([, source]) => source)]);
}

function countPlaceholders({ columns, rows }: Table): PlaceholderTally {
  const counter = createPlaceholderCounter();
  counter.add(columns, rows);
  return counter.finish();
}

/** The mapping with a proposal of what is empty, if its columns have any placeholders. */
export function withProposedEmptyTexts(table: Table, mapping: Mapping): Mapping {
  const nameColumns = listNameColumns(mapping);
  const personColumns = columnsOf(listPersonSources(mapping));
  const fieldColumns = columnsOf(Object.values(mapping.fields ?? {}));
  const tally = countPlaceholders(table);
  // Outside of names, a spreadsheet's #N/A stays, so that somebody sees it.
  const counts = tally.counts.filter(({ column, text }) => !text.startsWith("#") || personColumns.includes(column));
  const empty = proposeEmptyTexts({ ...tally, counts }, (column) => {
    if (nameColumns.includes(column)) return "name";
    if (personColumns.includes(column)) return "whole-name";
    return fieldColumns.includes(column) ? "other" : undefined;
  });
  return Object.keys(empty).length === 0 ? mapping : { ...mapping, empty };
}

export interface PlaceholderChoice {
  readonly column: string;
  readonly text: string;
  readonly count: number;
  readonly isEmpty: boolean;
}

/** Each placeholder in a column of names or fields, and what the mapping makes of it. */
export function listPlaceholderChoices(table: Table, mapping: Mapping): PlaceholderChoice[] {
  if (mapping.isOwn) return [];
  const nameColumns = listNameColumns(mapping);
  const personColumns = columnsOf(listPersonSources(mapping));
  const fieldColumns = columnsOf([...Object.values(mapping.fields ?? {}), mapping.keep]);
  return countPlaceholders(table).counts.flatMap(({ column, text, count }) => {
    const isPerson = includesAllNames(personColumns, [column]);
    if (!isPerson && !includesAllNames(fieldColumns, [column])) return [];
    const use = includesAllNames(nameColumns, [column]) ? "name" : "text";
    const isEmpty = (isPerson || mapping.empty !== undefined) && createEmptyTest(mapping.empty, column, use)(text);
    return { column, text, count, isEmpty };
  });
}

/** Says what becomes of each word that may be a part of a name, since an import cannot be undone. */
export function findNamePartNotes(table: Table, mapping: Mapping): Reason[] {
  const nameColumns = listNameColumns(mapping);
  if (nameColumns.length === 0) return [];
  return listPlaceholderChoices(table, mapping)
    .filter(({ column, text }) => isNameLikePlaceholder(text) && includesAllNames(nameColumns, [column]))
    .map(({ column, text, count, isEmpty }) => [isEmpty ? "name-part-empty" : "name-part-kept", text, column, count]);
}
