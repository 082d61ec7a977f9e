/** Column mappings, and the functions that read a row's values according to a mapping. */
import { AttestryError } from "@attestry/core";
import { isSameName, type Table } from "../table/table.ts";
import { decodeCell } from "./cell.ts";
import { areDays, type DayOrder, dayOrderOf, dayOrders, isZeroDay, parseDay, withoutTime } from "./dates.ts";

/** Where a value comes from: columns, whose texts are joined by a space; a constant text; or a column of dates. */
export type Source = readonly string[] | { readonly text: string } | DaySource;

export interface DaySource {
  /** The column of dates, or three columns with their parts. */
  readonly date: string | readonly string[];
  /** The order of day and month in dates with slashes. Needed only if it cannot be inferred from the column. */
  readonly order?: DayOrder | undefined;
  /** If a cell is not a date, such as "?? Mar 1789", its text is stored in this field. Applies only in `fields`. */
  readonly otherwise?: string;
}

/** A further holder in the same row. One without a share holds the first holder's share jointly. */
interface FurtherHolder {
  readonly holder: Source;
  readonly share?: Source;
}

const waysWithDoubt = ["one holder", "a holder in each cell"] as const;

/** The placeholder in a proposed mapping for a value that only the user knows. Rows that need the value are refused. */
export const unanswered = "?";

export interface Mapping {
  readonly number: Source;
  /**
   * For a table without numbers: a record's number is this prefix plus its row number. In a mapping file:
   * `"number": {"row": "B-"}`.
   */
  readonly rowPrefix?: string;
  /** The record's status. Only records that are in force are imported. */
  readonly state?: Source;
  /** The texts of `state` that mean "in force". Default: the name that the rules have for that state. */
  readonly inForce?: readonly string[];
  readonly holder?: Source;
  /** Columns with further holders in the same row. All hold the row's share jointly. */
  readonly jointHolders?: readonly string[];
  readonly furtherHolders?: readonly FurtherHolder[];
  /** The text between joint holders in one cell. */
  readonly holderSeparator?: string;
  /** How to read a row whose cells are not clearly one holder each. Without this setting, such a row is refused. */
  readonly doubtfulNames?: (typeof waysWithDoubt)[number];
  readonly share?: Source;
  /** Holders with the same text in this column hold their share jointly. */
  readonly joint?: Source;
  /** The thumbprint of a holder's key. */
  readonly key?: Source;
  /** The parcel's survey number. `area` is its area, with a unit or in square metres. */
  readonly parcel?: Source;
  readonly area?: Source;
  /** The unit of areas that are bare numbers. */
  readonly areaUnit?: Source;
  /** An entry's kind as the rules name it ("mortgage"), its beneficiary, and its particulars. */
  readonly entry?: Source;
  readonly entryHolder?: Source;
  readonly entryKey?: Source;
  /**
   * An entry's amount. With a currency it is read as people write it. Without one, an integer is in minor units
   * (cents).
   */
  readonly amount?: Source;
  /** ISO 4217: "EUR". */
  readonly currency?: Source;
  readonly until?: Source;
  readonly text?: Source;
  /** Other columns to keep, by field name. */
  readonly fields?: Readonly<Record<string, Source>>;
  /** Columns that are left out on purpose, so that the import does not ask about them. */
  readonly ignore?: readonly string[];
  /** Whether `export` wrote the table; its rows need not have a holder. */
  readonly isOwn?: boolean;
}

/** A table with these columns needs no mapping. */
export const usual = { number: ["number"], holder: ["holder"], share: ["share"] } as const;

const parts = [
  "number",
  "state",
  "holder",
  "jointHolders",
  "share",
  "joint",
  "key",
  "parcel",
  "area",
  "areaUnit",
  "entry",
  "entryHolder",
  "entryKey",
  "amount",
  "currency",
  "until",
  "text",
  "ignore",
] as const;
const otherMembers = ["furtherHolders", "holderSeparator", "doubtfulNames", "inForce"];
export type Part = (typeof parts)[number];

/** Parses the text of a mapping file (JSON). @throws USAGE_FILE */
export function parseMapping(text: string, path: string): Mapping {
  const refuse = (what: string): never => {
    throw new AttestryError("USAGE_FILE", `${path}: ${what}`, { data: { path } });
  };
  const readSource = (value: unknown, name: string): Source => {
    if (typeof value === "string") return [value];
    if (isTexts(value)) return value;
    if (isObject(value) && typeof value["text"] === "string" && Object.keys(value).length === 1)
      return { text: value["text"] };
    const date = isObject(value) ? value["date"] : undefined;
    if (isObject(value) && (typeof date === "string" || (isTexts(date) && date.length === 3))) {
      const { order, otherwise } = value;
      if (otherwise !== undefined && (typeof otherwise !== "string" || otherwise === ""))
        return refuse(`"otherwise" must be the name of a field, such as "${name} as written".`);
      if (order === undefined || dayOrders.includes(order as DayOrder))
        return { date, order: order as DayOrder, ...(otherwise !== undefined && { otherwise }) };
      refuse(`"${name}" has the order "${String(order)}". The orders are ${dayOrders.join(" and ")}.`);
    }
    return refuse(
      `"${name}" must be a column's name, a list of them, {"text": "the same for all rows"}, or {"date": "a column of days"}.`,
    );
  };
  let file: unknown;
  try {
    file = JSON.parse(text);
  } catch {
    refuse("It is not JSON. A dry run without a mapping proposes one.");
  }
  if (!isObject(file)) return refuse("It must be one JSON object.");
  const { fields = {}, furtherHolders, holderSeparator, doubtfulNames, inForce, ...given } = file;
  const unknown = Object.keys(given).find((name) => !parts.includes(name as Part));
  if (unknown !== undefined)
    refuse(
      `There is no "${unknown}" to map. The parts are ${[...parts, ...otherMembers].join(", ")}, and fields for all else.`,
    );
  if (given["number"] === undefined) refuse(`It does not say which column has the "number".`);
  for (const name of ["jointHolders", "ignore"])
    if (isObject(given[name])) refuse(`"${name}" must be a list of columns.`);
  if (furtherHolders !== undefined && !(Array.isArray(furtherHolders) && furtherHolders.every(isFurtherHolder)))
    return refuse(`"furtherHolders" must be a list like [{"holder": "OWNER2", "share": "PCT2"}].`);
  if (holderSeparator !== undefined && (typeof holderSeparator !== "string" || holderSeparator === ""))
    return refuse(`"holderSeparator" must be a text such as ";".`);
  const way = waysWithDoubt.find((one) => one === doubtfulNames);
  if (doubtfulNames !== way) refuse(`"doubtfulNames" must be "${waysWithDoubt.join('" or "')}".`);
  if (inForce !== undefined && !(isTexts(inForce) && given["state"] !== undefined))
    return refuse(`"inForce" must list texts of the column "state", as in "state": "STATUS", "inForce": ["A"].`);
  if (!isObject(fields)) return refuse(`"fields" must be an object.`);
  const sources = (from: Readonly<Record<string, unknown>>): Record<string, Source> =>
    Object.fromEntries(Object.entries(from).map(([name, value]) => [name, readSource(value, name)]));
  const { number, ...others } = given;
  const rowPrefix = isObject(number) ? number["row"] : undefined;
  if (rowPrefix !== undefined && typeof rowPrefix !== "string")
    return refuse(`"row" must be the text before each row's number, as in "number": {"row": "B-"}.`);
  const kept = Object.values(sources(fields)).flatMap((source) => ("date" in source && source.otherwise) || []);
  const twice = kept.find((name, at) => name in fields || kept.indexOf(name) < at);
  if (twice !== undefined) refuse(`"otherwise" must name a field of its own, but "${twice}" is in use.`);
  return {
    ...(rowPrefix === undefined ? { number: readSource(number, "number") } : { number: [], rowPrefix }),
    ...sources(others),
    ...(furtherHolders && { furtherHolders: furtherHolders.map((one) => sources(one) as { holder: Source }) }),
    ...(holderSeparator !== undefined && { holderSeparator }),
    ...(way && { doubtfulNames: way }),
    ...(inForce && { inForce }),
    fields: sources(fields),
  };
}

function isTexts(value: unknown): value is string[] {
  return Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === "string");
}

function isFurtherHolder(value: unknown): value is Readonly<Record<string, unknown>> {
  return isObject(value) && "holder" in value && Object.keys(value).every((name) => /^(holder|share)$/.test(name));
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** The columns that a mapping names. */
export function columnsOf(mapping: Mapping): string[] {
  const further = (mapping.furtherHolders ?? []).flatMap(({ holder, share }) => [holder, share]);
  return [...parts.map((part) => mapping[part]), ...further, ...Object.values(mapping.fields ?? {})].flatMap(columnsIn);
}

export function columnsIn(source: Source | undefined): readonly string[] {
  return source === undefined || "text" in source ? [] : "date" in source ? [source.date].flat() : source;
}

export type Read = (cells: readonly string[]) => string;
export type TextOf = (source: Source | undefined) => Read;

/** The name of the source's column; empty if it has several, or none. */
export function headOf(source: Source | undefined): string {
  return Array.isArray(source) && source.length === 1 ? source[0] : "";
}

/** Thrown by a reader for a row that cannot be imported. */
export class Unreadable extends Error {}

/**
 * Returns a function that reads a row's text for a source, or throws `Unreadable`.
 * @throws USAGE for a column that the table does not have
 */
export function readerOf(table: Table, source: Source | undefined): ((cells: readonly string[]) => string) | undefined {
  if (source === undefined) return undefined;
  if ("text" in source) return () => source.text;
  if ("date" in source) return dayReader(table, source);
  const positions = source.map((name) => columnIndex(table, name));
  const plain = table.separator === undefined ? (cell: string) => cell : decodeCell;
  return (cells) =>
    positions
      .map((at) => plain(cells[at]?.trim() ?? ""))
      .filter((text) => text !== "")
      .join(" ");
}

/**
 * Turns a source into a date source if it is a single column with only dates.
 * @param isDate treat the column as dates whatever its cells contain
 */
export function asDays(table: Table, source: Source, isDate = false): Source {
  if ("text" in source || "date" in source || source.length !== 1) return source;
  const [date = ""] = source;
  const position = columnIndex(table, date);
  return isDate || areDays(table.rows.map(({ cells }) => cells[position]?.trim() ?? "")) ? { date } : source;
}

function columnIndex({ columns, rows }: Table, name: string): number {
  const at = columns.findIndex((column) => isSameName(column, name));
  const last = columns.findLastIndex((column) => isSameName(column, name));
  if (last !== at && rows.some(({ cells }) => cells[at] !== cells[last]))
    throw new AttestryError("USAGE", `The table has two columns "${name}". Rename one.`);
  if (at >= 0) return at;
  throw new AttestryError("USAGE", `The table has no column "${name}". It has ${columns.join(", ")}.`);
}

/** Thrown for a cell that should be a date. */
export class NotADay extends Unreadable {}

function dayReader(table: Table, { date, order }: DaySource): (cells: readonly string[]) => string {
  const positions = [date].flat().map((name) => columnIndex(table, name));
  const textOf = (cells: readonly string[]): string => {
    const own = positions.map((at) => cells[at]?.trim() ?? "");
    return own.some((part) => part !== "") ? own.join("-") : "";
  };
  const texts = table.rows.map(({ cells }) => withoutTime(textOf(cells)));
  const known = order ?? dayOrderOf(texts);
  if (known === undefined) {
    const like = texts.find((text) => areDays([text]));
    const message = `The column "${date}" does not tell whether the day or the month comes first in ${like}. Specify it in the mapping: {"date": ${JSON.stringify(date)}, "order": "day-month-year"} or "month-day-year".`;
    throw new AttestryError("USAGE", message);
  }
  return (cells) => {
    const text = textOf(cells);
    // dBASE files and assessors write dates like 20081110. That could also be a number, so it is read as a date only if
    // the mapping says so.
    const day =
      text === "" ? "" : parseDay(withoutTime(text).replace(/^(1[6-9]\d\d|2[01]\d\d)(\d\d)(\d\d)$/, "$1-$2-$3"), known);
    if (day === undefined && positions.length > 1) {
      const written = positions.map((at) => `${table.columns[at]} "${cells[at]?.trim() ?? ""}"`).join(", ");
      throw new NotADay(`its date (${written}) is not a whole date; correct it, with four digits for the year`);
    }
    if (day === undefined)
      throw new NotADay(`its ${date} "${text}" is not a date; write it like 2008-11-10 or 10.11.2008`);
    return isZeroDay(day) ? "" : day;
  };
}

/** Converts a mapping to its form in a mapping file, where a single column is just its name. */
export function mappingJson({
  fields,
  furtherHolders,
  inForce,
  ignore,
  rowPrefix,
  isOwn: _,
  ...rest
}: Mapping): object {
  const write = (sources: object): object =>
    Object.fromEntries(
      Object.entries(sources).map(([name, source]) => [
        name,
        Array.isArray(source) && source.length === 1 ? source[0] : source,
      ]),
    );
  return {
    ...write(rest),
    ...(rowPrefix !== undefined && { number: { row: rowPrefix } }),
    ...(furtherHolders && { furtherHolders: furtherHolders.map(write) }),
    ...(inForce && { inForce }),
    ...(ignore && { ignore }),
    ...(fields && { fields: write(fields) }),
  };
}
