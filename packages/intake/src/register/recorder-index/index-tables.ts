/** The four tables of a recorder's old index, and their rows by the meaning of each column. */
import { tidyText } from "@attestry/core";
import { readTableFile, type TableFileOptions } from "../../files/read-table-file.ts";
import type { Table } from "../../table/read-table.ts";
import { stripControlCharacters } from "../control-characters.ts";
import { isEmptyPlaceholder, isFormulaError } from "../no-value.ts";
import { createNumberRestorer } from "./mangled-numbers.ts";

/** What each table's columns can mean, with their names in New York City's ACRIS. The first ones are required. */
export const indexColumns = {
  documents: { needs: 3, columns: { id: "DOCUMENT ID", kind: "DOC. TYPE", recorded: "RECORDED / FILED", number: "CRFN", book: "REEL NBR", page: "REEL PAGE", bookYear: "REEL YEAR", district: "BOROUGH" } },
  parties: { needs: 3, columns: { id: "DOCUMENT ID", role: "PARTY TYPE", name: "NAME" } },
  parcels: { needs: 2, columns: { id: "DOCUMENT ID", parcel: "BOROUGH", block: "BLOCK", lot: "LOT" } },
  references: { needs: 1, columns: { id: "DOCUMENT ID", toNumber: "REFERENCE BY CRFN", toId: "REFERENCE BY DOC ID", book: "REFERENCE BY REEL NBR", page: "REFERENCE BY REEL PAGE", bookYear: "REFERENCE BY REEL YEAR", district: "REFERENCE BY REEL BOROUGH" } },
} as const; // biome-ignore format: one table

export type IndexTableName = keyof typeof indexColumns;
export type IndexTables = Readonly<Partial<Record<IndexTableName, Table>>>;

/**
 * By question: `documents.kind` is the name of a column, or empty for none; `kind DEED` and `role 1` are what a code
 * means; `dates` is the order of day and month; `numbers documents.id` is `restore` or `keep`.
 */
export type IndexAnswers = Readonly<Record<string, string>>;

export interface RowLocation {
  readonly table: IndexTableName;
  readonly row: number;
  readonly cells: string;
}

export interface IndexRow {
  /** By meaning; empty if the table has no such column. */
  readonly values: Readonly<Record<string, string>>;
  readonly location: RowLocation;
  /** `width`: its cells do not fit the columns. `damaged`: a spreadsheet has lost a value, or its last digits. */
  readonly fault: "width" | "damaged" | undefined;
}

const textMeanings: ReadonlySet<string> = new Set(["kind", "recorded", "role", "name"]);

/** The meanings whose columns hold numbers, which a spreadsheet may have changed. */
export function listNumberMeanings(name: IndexTableName): string[] {
  return Object.keys(indexColumns[name].columns).filter((meaning) => !textMeanings.has(meaning));
}

/** Finds the header below any title. @throws USAGE, USAGE_FILE */
export function readIndexTable(bytes: Uint8Array, options: Omit<TableFileOptions, "wanted">): Promise<Table> {
  return readTableFile(bytes, { ...options, wanted: [indexColumns.documents.columns.id] });
}

/** A column's cells, in the order of the table's rows. */
export function readColumn({ columns, rows }: Table, column: string | undefined): string[] {
  const position = column ? columns.indexOf(column) : -1;
  return rows.map(({ cells }) => tidyText(stripControlCharacters(cells[position] ?? "").replace(/\s+/g, " ")));
}

export function* readIndexRows(tables: IndexTables, name: IndexTableName, answers: IndexAnswers): Generator<IndexRow> {
  const table = tables[name];
  if (table === undefined) return;
  const columns = Object.keys(indexColumns[name].columns).map((meaning) => {
    const texts = readColumn(table, answers[`${name}.${meaning}`]);
    if (textMeanings.has(meaning)) return [meaning, texts] as const;
    const numbers = texts.map((text) => (isEmptyPlaceholder(text) ? "" : text));
    const isRestored = answers[`numbers ${name}.${meaning}`] === "restore";
    return [meaning, isRestored ? numbers.map(createNumberRestorer(numbers)) : numbers] as const;
  });
  for (const [index, { row, cells }] of table.rows.entries()) {
    if (table.repeatedHeads?.has(row)) continue;
    const isTooWide = table.faults?.has(row) || cells.slice(table.columns.length).some((cell) => cell.trim() !== "");
    const isDamaged = columns.some(([, texts]) => texts[index] === undefined || isFormulaError(texts[index]));
    const damage = isDamaged ? "damaged" : undefined;
    yield {
      values: Object.fromEntries(columns.map(([meaning, texts]) => [meaning, texts[index] ?? ""])),
      location: { table: name, row, cells: cells.filter(Boolean).slice(0, 8).join(" · ") },
      fault: isTooWide ? "width" : damage,
    };
  }
}
