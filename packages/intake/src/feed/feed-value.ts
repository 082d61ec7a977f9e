/** Where a value of a feed's mapping comes from, and how it is read from a row (docs/format/feed.md). */
import { tidyText } from "@attestry/core";
import { stripControlCharacters } from "../register/control-characters.ts";
import { isEmptyPlaceholder, isFormulaError } from "../register/no-value.ts";
import { type DayOrder, isPlaceholderDate, parseDay, stripTimeOfDay } from "../register/parse-day.ts";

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
  readonly dayOrder: DayOrder;
}

const columnPattern = /\{([^{}|]+)(?:\|(date|year|nonzero|pad[1-9]\d?))?\}/g;

export const isTemplate = (text: string): boolean => !/[{}]/.test(text.replace(columnPattern, ""));

function tidyCell(cell: string): string {
  // Most cells are plain, and a night has millions.
  if (/^(?:[!-~]+(?: [!-~]+)*)?$/.test(cell)) return cell;
  return tidyText(stripControlCharacters(cell).replace(/\s+/g, " "));
}

/** A night has few days, and many rows of each. */
const maxCachedDays = 50_000;

function createColumnReader(column: string, format: string | undefined, table: TableColumns): ValueReader {
  const position = table.positionOf(column);
  const days = new Map<string, string>();
  function toDay(text: string): string {
    const day = parseDay(stripTimeOfDay(text).replace(/^(\d{4})(\d\d)(\d\d)$/, "$1-$2-$3"), table.dayOrder);
    if (day === undefined) throw new BadCellError("date", column);
    if (days.size === maxCachedDays) days.clear();
    days.set(text, isPlaceholderDate(day) ? "" : day);
    return days.get(text) as string;
  }
  return (cells) => {
    const text = tidyCell(cells[position] ?? "");
    if (text === "" || isEmptyPlaceholder(text)) return "";
    if (isFormulaError(text) || /^\d\.\d+E\+\d+$/.test(text)) throw new BadCellError("damaged", column);
    if (format === undefined) return text;
    if (format === "nonzero") return /^0+(\.0+)?$/.test(text) ? "" : text;
    if (format.startsWith("pad")) return text.padStart(Number(format.slice(3)), "0");
    const day = days.get(text) ?? toDay(text);
    return format === "year" ? day.slice(0, 4) : day;
  };
}

function createTemplateReader(template: string, table: TableColumns, isKey: boolean): ValueReader {
  const readers = Array.from(template.matchAll(columnPattern), ([, column = "", format]) =>
    createColumnReader(column, format, table),
  );
  const [start = "", ...textsAfter] = template.split(/\{[^{}]+\}/);
  if (readers.length === 0) return () => start;
  return (cells) => {
    let text = start;
    let filledCount = 0;
    for (const [index, read] of readers.entries()) {
      const value = read(cells);
      if (value !== "") filledCount += 1;
      text += value + textsAfter[index];
    }
    if (filledCount === readers.length) return text;
    return filledCount === 0 || isKey ? "" : tidyCell(text);
  };
}

/**
 * @param isKey the value names a record or a file, so it is empty if any of its columns is
 * @throws as `TableColumns.positionOf`
 */
export function createValueReader(value: FeedValue | undefined, table: TableColumns, isKey = false): ValueReader {
  if (value === undefined) return () => "";
  if (typeof value === "string") return createTemplateReader(value, table, isKey);
  const readFirst = createTemplateReader(value.from, table, isKey);
  const readSecond = createValueReader(value.or, table, isKey);
  const read: ValueReader = (cells) => readFirst(cells) || readSecond(cells);
  if (value.codes === undefined) return read;
  const meanings = new Map(Object.entries(value.codes).map(([code, meaning]) => [code.toLowerCase(), meaning]));
  const column = value.from.matchAll(columnPattern).next().value?.[1] ?? "";
  return (cells) => {
    const text = read(cells);
    const meaning = meanings.get(text.toLowerCase()) ?? (text === "" ? "" : value.otherwise);
    if (meaning === undefined) throw new BadCellError("code", column);
    return meaning;
  };
}
