/** A mapping says what each column of a table contains. */

import type { EmptyTexts } from "../table/cells/no-value.ts";
import type { DayOrder } from "../table/cells/parse-day.ts";
import type { ColumnPositions } from "../table/column-positions.ts";
import type { Table } from "../table/read-table.ts";
import { createAnswer, type MappingJson, type MappingQuestion } from "./mapping-question.ts";
import type { DecimalMark } from "./parse-number.ts";

/** Where a value comes from: columns, whose texts are joined by a space; a constant text; or a column of dates. */
export type ColumnSource = readonly string[] | { readonly text: string } | DaySource;

export interface DaySource {
  /** The column of dates, or three columns with their parts. */
  readonly date: string | readonly string[];
  /** The order of day and month in dates with slashes. Needed only if it cannot be inferred from the column. */
  readonly order?: DayOrder | undefined;
  /** For dates such as 12012026 or 12/16/24: "MMDDYYYY", "MM/DD/YY". */
  readonly pattern?: string;
  /** A year of two digits lies in the hundred years that begin with this one. */
  readonly firstYear?: number;
  /** For a map whose dates are milliseconds: "America/Chicago". */
  readonly timeZone?: string;
  /** Confirms days that may stand for something else, such as a year that was typed into a date column. */
  readonly asShown?: boolean;
  /** If a cell is not a date, such as "?? Mar 1789", its text is stored in this field. Applies only in `fields`. */
  readonly otherwise?: string;
}

/** A further holder in the same row. One without a share holds the first holder's share jointly. */
interface FurtherHolder {
  readonly holder: ColumnSource;
  readonly share?: ColumnSource;
}

export const doubtfulNameModes = ["one holder", "a holder in each cell"] as const;

/** The placeholder in a proposed mapping for a value that only the user knows. Rows that need the value are refused. */
export const unansweredPlaceholder = "?";

/** What `states` may say of a text, besides the name of a state. */
export const inForceMeaning = "in force";
/** In force, and hidden from the public. */
export const sealedMeaning = "sealed";
export const notImportedMeaning = "not imported";

/** What `seals` may say of a text: the record is public, only its number is, or nothing is. */
export const sealMeanings = ["no", "content", "existence"] as const;

export interface Mapping {
  readonly number: ColumnSource;
  /**
   * For a table without numbers: a record's number is this prefix plus its row number. In a mapping file:
   * `"number": {"row": "B-"}`.
   */
  readonly rowPrefix?: string;
  /** A text before each number of the table, so that two books may both begin at 1. */
  readonly numberPrefix?: string;
  /** The record's status. An empty constant text says that the table has none. */
  readonly state?: ColumnSource;
  /** What the texts of `state` mean. The register's own names of states need no explanation. */
  readonly states?: Readonly<Record<string, string>>;
  /** The texts of `state` that mean "in force". Rows with a text that is neither here nor in `states` are refused. */
  readonly inForce?: readonly string[];
  /** What the texts mean in the column of the field that hides a record. */
  readonly seals?: Readonly<Record<string, (typeof sealMeanings)[number]>>;
  readonly holder?: ColumnSource;
  /** Columns with further holders in the same row. All hold the row's share jointly. */
  readonly jointHolders?: readonly string[];
  readonly furtherHolders?: readonly FurtherHolder[];
  /** The text between joint holders in one cell. */
  readonly holderSeparator?: string;
  /** How to read a row whose cells are not clearly one holder each. Without this setting, such a row is refused. */
  readonly doubtfulNames?: (typeof doubtfulNameModes)[number];
  /** The holders that a row's names mean, by those names as written. Several cells are joined by " | ". */
  readonly names?: Readonly<Record<string, readonly string[]>>;
  readonly share?: ColumnSource;
  /** Holders with the same text in this column hold their share jointly. */
  readonly joint?: ColumnSource;
  /** The thumbprint of a holder's key. */
  readonly key?: ColumnSource;
  /** The parcel's survey number. `area` is its area, with a unit or in square metres. */
  readonly parcel?: ColumnSource;
  readonly area?: ColumnSource;
  /** The unit of areas that are bare numbers. */
  readonly areaUnit?: ColumnSource;
  /** The decimal mark of areas, if their column does not show it. */
  readonly decimal?: DecimalMark;
  /** An entry's kind as the rules name it ("mortgage"), its beneficiary, and its particulars. */
  readonly entry?: ColumnSource;
  readonly entryHolder?: ColumnSource;
  readonly entryKey?: ColumnSource;
  /**
   * An entry's amount. With a currency it is read as people write it. Without one, an integer is in minor units
   * (cents).
   */
  readonly amount?: ColumnSource;
  /** ISO 4217: "EUR". */
  readonly currency?: ColumnSource;
  readonly until?: ColumnSource;
  readonly text?: ColumnSource;
  /** An entry's priority: a number, or the day of its recording. With an empty constant text, the rows' order decides. */
  readonly rank?: ColumnSource;
  /** The numbers that other texts of `rank` mean, such as "First". */
  readonly ranks?: Readonly<Record<string, string>>;
  /** The columns of the record's fields, by field name. */
  readonly fields?: Readonly<Record<string, ColumnSource>>;
  /** What counts as no value in each column. */
  readonly empty?: EmptyTexts;
  /** For a text with fixed widths. */
  readonly positions?: ColumnPositions;
  /** Columns that mean nothing to the register, and are kept as text under their headings. */
  readonly keep?: readonly string[];
  /** Columns that are left out on purpose. */
  readonly ignore?: readonly string[];
  /** Whether `export` wrote the table; its rows need not have a holder. */
  readonly isOwn?: boolean;
}

/** A table with these columns needs no mapping. */
export const defaultMapping = { number: ["number"], holder: ["holder"], share: ["share"] } as const;

export const mappingKeys = [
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
  "rank",
  "keep",
  "ignore",
] as const;

/** The columns that a mapping names. */
export function mappedColumnsOf(mapping: Mapping): string[] {
  const furtherSources = (mapping.furtherHolders ?? []).flatMap(({ holder, share }) => [holder, share]);
  return [...mappingKeys.map((key) => mapping[key]), ...furtherSources, ...Object.values(mapping.fields ?? {})].flatMap(
    sourceColumnsOf,
  );
}

export function sourceColumnsOf(source: ColumnSource | undefined): readonly string[] {
  if (source === undefined || "text" in source) return [];
  return "date" in source ? [source.date].flat() : source;
}

export type CellReader = (cells: readonly string[]) => string;
/** Returns the change to the mapping that replaces this source, for use in an answer. */
export type ToMappingPatch = (source: ColumnSource) => MappingJson;
export type ReaderFactory = (source: ColumnSource | undefined, toPatch?: ToMappingPatch) => CellReader;

/** The name of the source's column; empty if it has several, or none. */
export function headerOf(source: ColumnSource | undefined): string {
  return Array.isArray(source) && source.length === 1 ? source[0] : "";
}

/** Asks which column has a part that every record needs. */
export function createColumnQuestion({ columns }: Table, code: "number" | "holder"): MappingQuestion {
  const columnAnswers = columns.flatMap((column) =>
    column === "" ? [] : createAnswer("column", { [code]: column }, column),
  );
  return {
    code,
    about: "",
    answers: code === "number" ? [...columnAnswers, createAnswer("rows", { number: { row: "OLD-" } })] : columnAnswers,
  };
}
