/** Reads the cells of a row that become a record's fields. */

import { hasShortYear, listFittingPatterns } from "../table/cells/date-pattern.ts";
import {
  type CellUse,
  createEmptyTest,
  isDatabaseNull,
  isEmptyPlaceholder,
  isOwnNameField,
} from "../table/cells/no-value.ts";
import type { Table } from "../table/read-table.ts";
import type { Reason } from "../words/reason.ts";
import { InvalidDayError, toDaySource, toEndSource } from "./day-reader.ts";
import { personNameFields } from "./empty-cells.ts";
import { fieldNameOf } from "./field-name.ts";
import { type DaySource, type Mapping, type ReaderFactory, sourceColumnsOf } from "./mapping.ts";
import { createAnswer, type MappingQuestion, UnreadableRowError } from "./mapping-question.ts";

type FieldEntry = readonly [name: string, value: string];
type ReadField = (cells: readonly string[]) => FieldEntry;

/**
 * Returns a function that reads a row's fields, or throws `UnreadableRowError`.
 * @param createReader like `createTextReader`, but reads placeholders such as NULL as empty
 * @param endField the field with a record's last day
 */
export function createFieldsReader(
  table: Table,
  createTextReader: ReaderFactory,
  createReader: (use: CellUse) => ReaderFactory,
  { fields = {}, empty }: Mapping,
  endField?: string,
): (cells: readonly string[]) => FieldEntry[] {
  const readers = Object.entries(fields).map(([name, mappedSource]): ReadField => {
    const source =
      name === "date-of-birth" || name === endField ? toDaySource(table, mappedSource, true) : mappedSource;
    if ("date" in source) return createDayFieldReader(table, name, source, createTextReader, fields, name === endField);
    if (personNameFields.has(name)) {
      const read = createReader(isOwnNameField(name) ? "name" : "text")(source);
      return (cells) => {
        const person = read(cells);
        if (person.includes("\n")) throw new UnreadableRowError(["line-break", name]);
        return [name, person];
      };
    }
    // A mapping without lists keeps its other fields as they are written.
    if (empty === undefined || "text" in source) {
      const read = createTextReader(source);
      return (cells) => [name, read(cells)];
    }
    const parts = source.map((column) => ({
      read: createTextReader([column]),
      isEmpty: createEmptyTest(empty, column, "text"),
    }));
    return (cells) => [
      name,
      parts.flatMap(({ read, isEmpty }) => (isEmpty(read(cells)) ? [] : read(cells) || [])).join(" "),
    ];
  });
  return (cells) => readers.map((read) => read(cells));
}

/**
 * Old registers have partial dates and ages among their dates. Those are never guessed, but can be kept as text. An end
 * date cannot, since its record would then be in force forever.
 */
function createDayFieldReader(
  table: Table,
  name: string,
  source: DaySource,
  createTextReader: ReaderFactory,
  fields: object,
  isEndDate: boolean,
): ReadField {
  const toMappingPatch = (newSource: object) => ({ fields: { [name]: newSource } });
  const readDay = createTextReader(isEndDate ? toEndSource(source, "record") : source, toMappingPatch);
  const readRawText = createTextReader(sourceColumnsOf(source));
  const fallbackField = fieldNameOf(`${name} as written`, (fieldName) => fieldName in fields);
  const patterns =
    source.pattern === undefined ? listFittingPatterns(table.rows.map(({ cells }) => readRawText(cells))) : [];
  const answers = [
    ...patterns.flatMap((pattern) => {
      if (!hasShortYear(pattern)) return createAnswer("pattern", toMappingPatch({ ...source, pattern }), pattern);
      return [new Date().getFullYear() - 99, 1900].map((firstYear) =>
        createAnswer(
          "pattern",
          toMappingPatch({ ...source, pattern, firstYear }),
          pattern,
          `${firstYear}–${firstYear + 99}`,
        ),
      );
    }),
    ...(isEndDate ? [] : [createAnswer("date", toMappingPatch({ ...source, otherwise: fallbackField }))]),
  ];
  const about = sourceColumnsOf(source).join(", ");
  return (cells) => {
    try {
      return [name, readDay(cells)];
    } catch (error) {
      if (!(error instanceof InvalidDayError)) throw error;
      const question: MappingQuestion = {
        code: "date",
        about,
        answers: [...(error.question?.answers ?? []), ...answers],
      };
      if (isEndDate && !isDatabaseNull(readRawText(cells)))
        throw new UnreadableRowError(["not-an-end", error.reason], question.answers.length > 0 ? question : undefined);
      if (isEmptyPlaceholder(readRawText(cells))) return [name, ""];
      if (source.otherwise !== undefined) return [source.otherwise, readRawText(cells)];
      throw new UnreadableRowError(error.reason, question);
    }
  };
}

/** A warning for a register of births in which no search would find a child. */
export function findChildNameWarnings({ fields = {} }: Mapping): Reason[] {
  return "name" in fields ? [] : [["no-names"]];
}
