/** Where a value of a feed's mapping comes from, and how it is read from a row (docs/format/feed.md). */
import { tidyText } from "@attestry/core";
import { stripControlCharacters } from "../table/cells/control-characters.ts";
import { type DayFormat, readDay } from "../table/cells/date-pattern.ts";
import {
  type CellUse,
  createEmptyTest,
  type EmptyTexts,
  isEmptyPlaceholder,
  isFormulaError,
} from "../table/cells/no-value.ts";
import { isPlaceholderDate } from "../table/cells/parse-day.ts";

/**
 * A template is a text with columns in braces: "{BOROUGH}-{BLOCK}", or "{2}" in a table without a header. A column may
 * have a format: `date`, `year`, `pad6` (zeros up to six digits) or `nonzero` (zero is no value). A template whose
 * columns are all empty is empty.
 */
export type FeedValue =
  | string
  | {
      readonly from: string;
      /** The template to use if `from` is empty. */
      readonly or?: string;
      /** What each text means. Letter case is ignored. */
      readonly codes?: Readonly<Record<string, string>>;
      /** What every other text means. Without it, a row with another text is refused. */
      readonly otherwise?: string;
    };

export type CellFault = "date" | "code" | "damaged";

/** Thrown by a `ValueReader`. It does not hold the cell's text, which may be private. */
export class BadCellError extends Error {
  readonly fault: CellFault;
  readonly column: string;

  constructor(fault: CellFault, column: string) {
    super(fault);
    this.fault = fault;
    this.column = column;
  }
}

export type ValueReader = (cells: readonly string[]) => string;

export interface TableColumns {
  /** @throws USAGE_FILE for a column that the table lacks */
  positionOf(column: string): number;
  readonly dayFormat: DayFormat;
  readonly empty?: EmptyTexts | undefined;
  /** Drops every placeholder, also from a name. Stored records may have been read that way. */
  readonly dropsAllPlaceholders?: boolean;
}

/**
 * A `key` names a record or a file, so it is empty if any of its columns is. In a `seal`, an empty cell is a code like
 * any other. That also holds for a `status`, unless it has an `otherwise`.
 */
export type ValueUse = CellUse | "key" | "status" | "seal";

/** What a code of the seal's column means if its record is not sealed. */
export const notSealed = "not sealed";

const columnPattern = /\{([^{}|]+)(?:\|(date|year|nonzero|pad[1-9]\d?))?\}/g;

export const isTemplate = (text: string): boolean => !/[{}]/.test(text.replace(columnPattern, ""));

/** The columns that a value reads. */
export function listValueColumns(value: FeedValue | undefined = ""): string[] {
  const templates = typeof value === "string" ? value : `${value.from}${value.or ?? ""}`;
  return Array.from(templates.matchAll(columnPattern), ([, column = ""]) => column);
}

/** Whether the template joins columns as the parts of a name are joined. */
export const joinsWords = (template: string): boolean => /\}[\s,]+\{/.test(template);

export function tidyCell(cell: string): string {
  // Most cells are plain, and a night has millions.
  if (/^(?:[!-~]+(?: [!-~]+)*)?$/.test(cell)) return cell;
  return tidyText(stripControlCharacters(cell).replace(/\s+/g, " "));
}

/** A night has few days, and many rows of each. */
const maxCachedDays = 50_000;

function createColumnReader(
  column: string,
  format: string | undefined,
  table: TableColumns,
  use: CellUse,
): ValueReader {
  const isEmpty = table.dropsAllPlaceholders
    ? isEmptyPlaceholder
    : createEmptyTest(table.empty, column, format === undefined ? use : "code");
  const position = table.positionOf(column);
  const days = new Map<string, string>();
  function toDay(text: string): string {
    const day = readDay(text, table.dayFormat);
    if (day === undefined) throw new BadCellError("date", column);
    if (days.size === maxCachedDays) days.clear();
    days.set(text, isPlaceholderDate(day) ? "" : day);
    return days.get(text) as string;
  }
  return (cells) => {
    const text = tidyCell(cells[position] ?? "");
    if (text === "" || isEmpty(text)) return "";
    if (isFormulaError(text) || /^\d\.\d+E\+\d+$/.test(text)) throw new BadCellError("damaged", column);
    if (format === undefined) return text;
    if (format === "nonzero") return /^0+(\.0+)?$/.test(text) ? "" : text;
    if (format.startsWith("pad")) return text.padStart(Number(format.slice(3)), "0");
    const day = days.get(text) ?? toDay(text);
    return format === "year" ? day.slice(0, 4) : day;
  };
}

function createTemplateReader(template: string, table: TableColumns, use: CellUse | "key"): ValueReader {
  const isKey = use === "key";
  const cellUse = use === "text" && joinsWords(template) ? "name" : use;
  const readers = Array.from(template.matchAll(columnPattern), ([, column = "", format]) =>
    createColumnReader(column, format, table, cellUse === "key" ? "code" : cellUse),
  );
  const [start = "", ...textsAfter] = template.split(/\{[^{}]+\}/);
  if (readers.length === 0) return () => start;
  // In a mapping without lists, a father "NA NA" is nobody, as a father "NA" is.
  const mayBeNobody = use === "text" && cellUse === "name" && table.empty === undefined;
  return (cells) => {
    let text = start;
    let filledCount = 0;
    for (const [index, read] of readers.entries()) {
      const value = read(cells);
      if (value !== "") filledCount += 1;
      text += value + textsAfter[index];
    }
    if (mayBeNobody && text.split(/[\s,]+/).every((word) => word === "" || isEmptyPlaceholder(word))) return "";
    if (filledCount === readers.length) return text;
    return filledCount === 0 || isKey ? "" : tidyCell(text);
  };
}

/** @throws as `TableColumns.positionOf` */
export function createValueReader(value: FeedValue | undefined, table: TableColumns, use: ValueUse): ValueReader {
  if (value === undefined) return () => "";
  const plainUse = use === "status" || use === "seal" ? "code" : use;
  if (typeof value === "string") return createTemplateReader(value, table, plainUse);
  const ownUse = value.codes === undefined || use === "key" ? plainUse : "code";
  const readFirst = createTemplateReader(value.from, table, ownUse);
  const readSecond = createValueReader(value.or, table, ownUse);
  const read: ValueReader = (cells) => readFirst(cells) || readSecond(cells);
  if (value.codes === undefined) return read;
  const meanings = new Map(Object.entries(value.codes).map(([code, meaning]) => [code.toLowerCase(), meaning]));
  const column = value.from.matchAll(columnPattern).next().value?.[1] ?? "";
  const isEmptyCode = use === "seal" || (use === "status" && value.otherwise === undefined);
  return (cells) => {
    const text = read(cells);
    const meaning = meanings.get(text.toLowerCase()) ?? (text === "" && !isEmptyCode ? "" : value.otherwise);
    if (meaning === undefined) throw new BadCellError("code", column);
    return meaning;
  };
}
