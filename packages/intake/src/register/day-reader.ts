/** Reads the cells that a mapping calls dates. */

import { orderOfPattern, readDay } from "../table/cells/date-pattern.ts";
import { areDates, dayOrders, inferDayOrder, isPlaceholderDate, stripTimeOfDay } from "../table/cells/parse-day.ts";
import type { Table } from "../table/read-table.ts";
import { badSettingError, type Reason } from "../words/reason.ts";
import { requireColumnIndex } from "./column-index.ts";
import type { CellReader, ColumnSource, DaySource, ToMappingPatch } from "./mapping.ts";
import { createAnswer, UnreadableRowError } from "./mapping-question.ts";

/**
 * Turns a source into a date source if it is a single column with only dates.
 * @param isDate treat the column as dates whatever its cells contain
 */
export function toDaySource(table: Table, source: ColumnSource, isDate = false): ColumnSource {
  if ("text" in source || "date" in source || source.length !== 1) return source;
  const [date = ""] = source;
  const position = requireColumnIndex(table, date);
  return isDate || areDates(table.rows.map(({ cells }) => cells[position]?.trim() ?? "")) ? { date } : source;
}

/** Thrown for a cell that should be a date. */
export class InvalidDayError extends UnreadableRowError {}

export function createDayReader(
  table: Table,
  { date, order, ...rest }: DaySource,
  toPatch?: ToMappingPatch,
): CellReader {
  const { pattern, firstYear } = rest;
  const positions = [date].flat().map((name) => requireColumnIndex(table, name));
  const textOf = (cells: readonly string[]): string => {
    const dateParts = positions.map((index) => cells[index]?.trim() ?? "");
    return dateParts.some((part) => part !== "") ? dateParts.join("-") : "";
  };
  const texts = table.rows.map(({ cells }) => stripTimeOfDay(textOf(cells)));
  const resolvedOrder = order ?? orderOfPattern(pattern) ?? inferDayOrder(texts);
  if (resolvedOrder === undefined) {
    const example = texts.find((text) => areDates([text]));
    const reason: Reason = ["day-order", String(date), example];
    const answers = dayOrders.flatMap((dayOrder) =>
      toPatch ? createAnswer("order", toPatch({ ...rest, date, order: dayOrder }), dayOrder) : [],
    );
    if (answers.length === 0) throw badSettingError(["set-order", reason]);
    return () => {
      throw new UnreadableRowError(reason, { code: "order", about: [date].flat().join(", "), answers });
    };
  }
  return (cells) => {
    const text = textOf(cells);
    // dBASE files and assessors write dates like 20081110. That could also be a number, so it is read as a date only if
    // the mapping says so.
    const isOtherNumber = pattern === undefined && /^(?!1[6-9]|2[01])\d{8}$/.test(stripTimeOfDay(text));
    if (text === "") return "";
    const day = isOtherNumber ? undefined : readDay(text, { order: resolvedOrder, pattern, firstYear });
    if (day === undefined && positions.length > 1) {
      const cellsText = positions.map((index) => `${table.columns[index]} "${cells[index]?.trim() ?? ""}"`).join(", ");
      throw new InvalidDayError(["part-of-day", cellsText]);
    }
    if (day === undefined) throw new InvalidDayError(["not-a-day", String(date), text]);
    return isPlaceholderDate(day) ? "" : day;
  };
}
