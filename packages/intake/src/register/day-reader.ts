/** Reads the cells that a mapping calls dates. */

import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { orderOfPattern, readDay } from "../table/cells/date-pattern.ts";
import { isEmptyPlaceholder } from "../table/cells/no-value.ts";
import {
  areDates,
  type DayOrder,
  dayOrders,
  inferDayOrder,
  isEmptyDate,
  isPlaceholderDate,
  stripTimeOfDay,
} from "../table/cells/parse-day.ts";
import { isSameName, type Table } from "../table/read-table.ts";
import { badSettingError, type Reason } from "../words/reason.ts";
import { requireColumnIndex } from "./column-index.ts";
import type { CellReader, ColumnSource, DaySource, ToMappingPatch } from "./mapping.ts";
import { createAnswer, type MappingQuestion, UnreadableRowError } from "./mapping-question.ts";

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

type EndSource = DaySource & { readonly endOf?: "record" | "entry" };

/** Marks a column as end dates, in which a database's empty date must not end anything. */
export function toEndSource(source: ColumnSource, endOf: "record" | "entry"): ColumnSource | EndSource {
  if ("date" in source) return { ...source, endOf };
  return "text" in source || source.length !== 1 ? source : { date: source[0] ?? "", endOf };
}

/** Thrown for a cell that should be a date. */
export class InvalidDayError extends UnreadableRowError {}

export function createDayReader(table: Table, { endOf, ...source }: EndSource, toPatch?: ToMappingPatch): CellReader {
  const { date, order, pattern, firstYear, timeZone, asShown } = source;
  const about = [date].flat().join(", ");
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
      toPatch ? createAnswer("order", toPatch({ ...source, order: dayOrder }), dayOrder) : [],
    );
    if (answers.length === 0) throw badSettingError(["set-order", reason]);
    return () => {
      throw new UnreadableRowError(reason, { code: "order", about, answers });
    };
  }
  const hasMilliseconds = isMillisecondsColumn(table, about, texts);
  const needsZone = hasMilliseconds && timeZone === undefined && texts.some((text) => Number(text) % dayLength !== 0);

  const createQuestion = (answer: Partial<DaySource>, ...names: string[]): MappingQuestion | undefined =>
    toPatch && { code: "date", about, answers: [createAnswer("days", toPatch({ ...source, ...answer }), ...names)] };

  /** Returns a doubtful day only if the mapping confirms it. */
  function confirm(day: string, doubt: Reason): string {
    if (asShown) return day;
    throw new InvalidDayError(doubt, createQuestion({ asShown: true }));
  }

  /** Midnight in the office's zone may be on the day before in UTC, so any time but UTC's midnight needs the zone. */
  function readMilliseconds(time: number): string | undefined {
    const utcTime = new Date(time).toJSON();
    if (!/^\d{4}/.test(utcTime)) return undefined;
    if (time === 0 || isEmptyDate(utcTime.slice(0, 10))) return utcTime.slice(0, 10);
    if (!needsZone) return formatLocalDay(time / 1000, timeZone ?? "UTC");
    const ownZone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
    throw new UnreadableRowError(["no-zone", about, utcTime], createQuestion({ timeZone: ownZone }, ownZone));
  }

  function readText(text: string): string | undefined {
    const [, serial, shownDay = ""] = /^(\d+) \((\d{4}-\d\d-\d\d)\)$/.exec(text) ?? [];
    if (serial !== undefined) return confirm(shownDay, ["year-or-day", about, serial, shownDay]);
    // dBASE files and assessors write dates like 20081110. That could also be a number, so it is read as a date only if
    // the mapping says so.
    const isOtherNumber = pattern === undefined && /^(?!1[6-9]|2[01])\d{8}$/.test(stripTimeOfDay(text));
    return isOtherNumber ? undefined : readDay(text, { order: resolvedOrder as DayOrder, pattern, firstYear });
  }

  return (cells) => {
    const text = textOf(cells);
    if (text === "" || (endOf === "entry" && isEmptyPlaceholder(text))) return "";
    // An entry may end at a time of day.
    if (endOf === "entry" && /^2[\d-]{9}T[\d:.]+(Z|[+-]\d\d:\d\d)$/.test(text) && !areDates([text])) return text;

    const day = hasMilliseconds ? readMilliseconds(Number(text)) : readText(text);
    if (day === undefined && positions.length > 1) {
      const cellsText = positions.map((index) => `${table.columns[index]} "${cells[index]?.trim() ?? ""}"`).join(", ");
      throw new InvalidDayError(["part-of-day", cellsText]);
    }
    if (day === undefined) throw new InvalidDayError(["not-a-day", about, text]);

    if (endOf === undefined ? isPlaceholderDate(day) : isEmptyDate(day)) return "";
    // Other programs count from other days, all before 1905 or at the start of Unix time. Such a day may also be real.
    const mayBeEmpty = text === "0" || (endOf !== undefined && (day < "1905" || /^19(69-12-31|70-01-01)/.test(day)));
    return mayBeEmpty ? confirm(day, ["maybe-empty", about, day]) : day;
  };
}

const dayLength = 86_400_000;

/** ArcGIS writes a map's dates as milliseconds of Unix time. Shorter numbers are seconds, or dates like 20081110. */
function isMillisecondsColumn({ header, numeric = [] }: Table, column: string, texts: readonly string[]): boolean {
  const isMapNumber = header === undefined && numeric.some((name) => isSameName(name, column));
  return isMapNumber && texts.some((text) => /^-?\d{11,}$/.test(text));
}
