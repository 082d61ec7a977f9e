/** A feed's mapping: which tables an export has, and what their columns mean (docs/format/feed.md). */
import { AttestryError } from "@attestry/core";
import {
  checkJson,
  exactObject,
  recordSchemaOf,
  type Schema,
  textMatching,
  v,
  wholeNumber,
} from "@attestry/core/internal/schema";
import { type DayFormat, hasShortYear, isDatePattern, orderOfPattern } from "../table/cells/date-pattern.ts";
import { type EmptyTexts, emptyTextsSchema } from "../table/cells/no-value.ts";
import { type DayOrder, dayOrders } from "../table/cells/parse-day.ts";
import { positionsSchema } from "../table/column-positions.ts";
import type { TableFormat } from "../table/text-format.ts";
import { type FeedValue, isTemplate } from "./feed-value.ts";

export interface FeedTable extends TableFormat {
  /** The table's file, below the export's folder. `*` stands for any text, such as a date. */
  readonly file: string;
  /** What counts as no value in each column. */
  readonly empty?: EmptyTexts;
  /** Whether an export may lack the file. */
  readonly isOptional?: boolean;
  /** What the rows of one record share, in all tables. In the first table, the default is `number`. */
  readonly id?: FeedValue;
  /** The record's number. Only the first table has it. */
  readonly number?: FeedValue;
  /** One of the register's states. */
  readonly state?: FeedValue;
  /** The row is marked as a correction if this is not empty. */
  readonly correction?: FeedValue;
  /** The row says that its record is deleted if this is not empty. */
  readonly deleted?: FeedValue;
  readonly fields?: Readonly<Record<string, FeedValue>>;
  /** An entry whose name is empty is left out. */
  readonly entries?: readonly { readonly kind: FeedValue; readonly name: FeedValue }[];
  /** Holders without shares have equal ones. */
  readonly holders?: readonly { readonly name: FeedValue; readonly share?: FeedValue }[];
  readonly parcels?: readonly FeedValue[];
  /** The numbers of the records that this one refers to. */
  readonly refers?: readonly FeedValue[];
  /** The record's files, below the export's folder. `*` stands for any text, such as the number of a page. */
  readonly files?: readonly FeedValue[];
}

export interface FeedMapping {
  /** A `full` export has every record, so one that it lacks has vanished. `changes` has only new and changed ones. */
  readonly scope: "full" | "changes";
  /** Default: UTF-8, or UTF-16 with a byte order mark. */
  readonly encoding?: string;
  /** Default: month-day-year. */
  readonly dates?: DayOrder;
  /** For dates such as 12012026 or 12/16/24: "MMDDYYYY", "MM/DD/YY". */
  readonly datePattern?: string;
  /** A year of two digits lies in the hundred years that begin with this one. */
  readonly firstYear?: number;
  /** Takes a holder's cell such as "ASH AL & BO" as one holder. Without it, a new record with such a cell is refused. */
  readonly doubtfulNames?: "one holder";
  /** Says that no export has a sealed record. A register that can hide records needs this, or a column for the seal. */
  readonly seal?: "none";
  /** A file that the office's system writes last. Without one, an export is complete once it has stopped changing. */
  readonly doneFile?: string;
  /** Whether a new record is taken although its file is missing. */
  readonly isFileOptional?: boolean;
  /** The first has the records. The others add to them. */
  readonly tables: readonly FeedTable[];
}

const optional = v.exactOptional;
const templateSchema = textMatching(isTemplate, 'a text with columns in braces, such as "{YEAR}-{NUMBER|pad6}"');
const codedValueSchema = exactObject({
  from: templateSchema,
  or: optional(templateSchema),
  codes: optional(recordSchemaOf(v.string())),
  otherwise: optional(v.string()),
});
const valueSchema: Schema<FeedValue> = v.lazy((value) =>
  typeof value === "string" ? templateSchema : codedValueSchema,
);
const pathSchema = textMatching(/^[^/\\].{0,199}$/, "a file's name below the export's folder");

const tableSchema = exactObject({
  file: pathSchema,
  separator: optional(textMatching(/^[^\r\n"]{1,8}$/, 'a separator such as "|"')),
  hasHeader: optional(v.boolean()),
  hasQuotes: optional(v.boolean()),
  width: optional(wholeNumber(1, 100_000)),
  skipLines: optional(wholeNumber(0, 1000)),
  positions: optional(positionsSchema),
  sheet: optional(v.string()),
  appliesFormats: optional(v.boolean()),
  empty: optional(emptyTextsSchema),
  isOptional: optional(v.boolean()),
  id: optional(valueSchema),
  number: optional(valueSchema),
  state: optional(valueSchema),
  correction: optional(valueSchema),
  deleted: optional(valueSchema),
  fields: optional(recordSchemaOf(valueSchema, textMatching(/^\S.{0,63}$/, "a field's name of 1 to 64 characters"))),
  entries: optional(v.array(exactObject({ kind: valueSchema, name: valueSchema }))),
  holders: optional(v.array(exactObject({ name: valueSchema, share: optional(valueSchema) }))),
  parcels: optional(v.array(valueSchema)),
  refers: optional(v.array(valueSchema)),
  files: optional(v.array(valueSchema)),
});

const mappingSchema = exactObject({
  scope: v.picklist(["full", "changes"]),
  encoding: optional(textMatching(isEncoding, 'an encoding such as "windows-1252"')),
  dates: optional(v.picklist(dayOrders)),
  datePattern: optional(textMatching(isDatePattern, 'a pattern such as "MMDDYYYY" or "MM/DD/YY"')),
  firstYear: optional(wholeNumber(1600, 2099)),
  doubtfulNames: optional(v.literal("one holder")),
  seal: optional(v.literal("none")),
  doneFile: optional(pathSchema),
  isFileOptional: optional(v.boolean()),
  tables: v.array(tableSchema),
});

function isEncoding(label: string): boolean {
  try {
    return new TextDecoder(label).encoding !== "";
  } catch {
    // harmless: probe; the runtime has no list of its encodings.
    return false;
  }
}

function mappingError(jsonPath: string, problem: string): AttestryError {
  const place = jsonPath || "the mapping";
  return new AttestryError("MALFORMED_REQUEST", `The mapping cannot be used: ${place}: ${problem}.`, {
    data: { place },
  });
}

/** @throws MALFORMED_REQUEST with the `place` of the fault */
export function parseFeedMapping(value: unknown): FeedMapping {
  const mapping: FeedMapping = checkJson(value, mappingSchema, mappingError);
  const [first, ...others] = mapping.tables;
  if (first?.number === undefined) throw mappingError("tables", 'the first table must say what the "number" is');
  if (hasShortYear(mapping.datePattern) && mapping.firstYear === undefined)
    throw mappingError("firstYear", "a year of two digits needs the first of the hundred years that it can mean");
  if (first.isOptional) throw mappingError("tables[0].isOptional", "every export must have the first table");
  for (const [index, { id, number, state }] of others.entries()) {
    if (id === undefined) throw mappingError(`tables[${index + 1}]`, 'it needs an "id" that names the record of a row');
    if (number !== undefined || state !== undefined)
      throw mappingError(`tables[${index + 1}]`, 'only the first table has "number" and "state"');
  }
  if (typeof first.state === "string" || (first.state !== undefined && first.state.codes === undefined))
    throw mappingError("tables[0].state", 'it needs "codes" that say which state each text means');
  return mapping;
}

export function dayFormatOf({ dates, datePattern, firstYear }: Partial<FeedMapping> = {}): DayFormat {
  const order = dates ?? orderOfPattern(datePattern) ?? "month-day-year";
  return { order, pattern: datePattern, firstYear };
}

/** The states that the mapping can give to a record. */
export function listMappedStates({ tables: [first] }: FeedMapping): string[] {
  const { codes = {}, otherwise = "" } = typeof first?.state === "object" ? first.state : {};
  return [...new Set([...Object.values(codes), otherwise])].filter((state) => state !== "");
}
