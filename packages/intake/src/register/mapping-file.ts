/** Reads and writes a mapping as JSON. */
import {
  exactObject,
  fileErrorFactory,
  looseObject,
  orUndefined,
  parseSettings,
  recordSchemaOf,
  type Schema,
  textMatching,
  v,
  wholeNumber,
} from "@attestry/core/internal/schema";
import { hasShortYear, isDatePattern, isTimeZone } from "../table/cells/date-pattern.ts";
import { emptyTextsSchema } from "../table/cells/no-value.ts";
import { dayOrders } from "../table/cells/parse-day.ts";
import { positionsSchema } from "../table/column-positions.ts";
import { fieldNameOf, maxFieldNameLength } from "./field-name.ts";
import {
  type ColumnSource,
  doubtfulNameModes,
  type Mapping,
  mappingKeys,
  sealMeanings,
  sourceColumnsOf,
} from "./mapping.ts";
import type { MappingJson } from "./mapping-question.ts";

const hasMember = (value: unknown, member: string): boolean => Object.hasOwn(Object(value), member);
const textsSchema = v.pipe(v.array(v.string()), v.nonEmpty());
const columnsSchema = v.message(
  v.union([
    v.pipe(
      v.string(),
      v.transform((name) => [name]),
    ),
    textsSchema,
  ]),
  `it must be a column's name, a list of them, {"text": "the same for all rows"}, or {"date": "a column of days"}`,
);
const dayMembersSchema = looseObject({
  date: v.message(
    v.union([v.string(), v.pipe(textsSchema, v.length(3))]),
    "it must be a column of days, or the three columns of a day",
  ),
  order: orUndefined(v.picklist(dayOrders)),
  otherwise: v.exactOptional(textMatching(/./s, 'the name of a field, such as "born as written"')),
  pattern: v.exactOptional(textMatching(isDatePattern, 'a pattern such as "MMDDYYYY" or "MM/DD/YY"')),
  firstYear: v.exactOptional(wholeNumber(1600, 2099)),
  timeZone: v.exactOptional(textMatching(isTimeZone, 'a time zone such as "America/Chicago"')),
  asShown: v.exactOptional(v.boolean()),
});
const daySourceSchema = v.pipe(
  dayMembersSchema,
  v.check(
    ({ pattern, firstYear }) => !hasShortYear(pattern) || firstYear !== undefined,
    'a year of two digits needs "firstYear", the first of the hundred years that it can mean',
  ),
);
const sourceSchema: Schema<ColumnSource> = v.lazy((value) => {
  if (hasMember(value, "date")) return daySourceSchema;
  return hasMember(value, "text") ? exactObject({ text: v.string() }) : columnsSchema;
});
const rowNumberSchema = looseObject({
  row: v.string(`it must be the text before each row's number, as in "number": {"row": "B-"}`),
});
const prefixedNumberSchema = v.tupleWithRest([exactObject({ text: v.string() })], v.string());
const holdersSchema = v.array(exactObject({ holder: sourceSchema, share: v.exactOptional(sourceSchema) }));
const holdersMessage = 'it must be a list like [{"holder": "OWNER2", "share": "PCT2"}]';
const inForceMessage = `it must list texts of the column "state", as in "state": "STATUS", "inForce": ["A"]`;

const mappingFileSchema = v.pipe(
  exactObject({
    ...v.entriesFromList(mappingKeys, v.exactOptional(sourceSchema)),
    // A proposal that found no column has an empty list. Each row is then refused with the ways to number it.
    number: v.lazy((value) => {
      if (!Array.isArray(value)) return hasMember(value, "row") ? rowNumberSchema : sourceSchema;
      return hasMember(value[0], "text")
        ? v.pipe(
            prefixedNumberSchema,
            v.transform(([{ text }, ...columnNames]) => ({ prefix: text, columnNames })),
          )
        : v.array(v.string());
    }),
    names: v.exactOptional(recordSchemaOf(v.pipe(v.array(textMatching(/\S/, "a holder's name")), v.nonEmpty()))),
    empty: v.exactOptional(emptyTextsSchema),
    positions: v.exactOptional(positionsSchema),
    decimal: v.exactOptional(v.picklist([".", ","])),
    ...v.entriesFromList(
      ["jointHolders", "keep", "ignore", "undecided"],
      v.exactOptional(v.message(v.union([columnsSchema, v.array(v.string())]), "it must be a list of columns")),
    ),
    furtherHolders: v.exactOptional(
      v.lazy((value) => (v.is(holdersSchema, value) ? holdersSchema : v.never(holdersMessage))),
    ),
    holderSeparator: v.exactOptional(textMatching(/./s, 'a text such as ";"')),
    doubtfulNames: v.exactOptional(v.picklist(doubtfulNameModes)),
    states: v.exactOptional(recordSchemaOf(textMatching(/\S/, 'a state, "in force" or "not imported"'))),
    inForce: v.exactOptional(v.message(textsSchema, inForceMessage)),
    seals: v.exactOptional(
      v.pipe(
        recordSchemaOf(v.picklist(sealMeanings)),
        v.check((seals) => seals["*"] !== "no", '"*" cannot make a record public; list each text that does'),
      ),
    ),
    ranks: v.exactOptional(recordSchemaOf(textMatching(/^[1-9]\d*$/, 'a priority such as "1"'))),
    fields: v.optional(recordSchemaOf(sourceSchema), {}),
  }),
  v.forward(
    v.check(({ inForce, state }) => inForce === undefined || state !== undefined, inForceMessage),
    ["inForce"],
  ),
);

/** Parses the text of a mapping file (JSON). @throws USAGE_FILE */
export function parseMapping(text: string, path: string): Mapping {
  const createError = fileErrorFactory("USAGE_FILE", path, "A dry run without a mapping proposes one.");
  // A printed mapping lists the undecided columns only as a reminder.
  const { number, undecided: _, ...mapping } = parseSettings(text, mappingFileSchema, createError);
  const fallbackFields = Object.values(mapping.fields).flatMap(
    (fieldSource) => ("date" in fieldSource && fieldSource.otherwise) || [],
  );
  const duplicateName = fallbackFields.find(
    (name, index) => name in mapping.fields || fallbackFields.indexOf(name) < index,
  );
  if (duplicateName !== undefined)
    throw createError("fields", `"otherwise" must name a field of its own, but "${duplicateName}" is in use`);
  const overlongName = [...Object.keys(mapping.fields), ...fallbackFields].find(
    (name) => name.length > maxFieldNameLength,
  );
  if (overlongName !== undefined) {
    const shorterName = fieldNameOf(overlongName, (name) => name in mapping.fields);
    throw createError(
      "fields",
      `the name "${overlongName}" has more than ${maxFieldNameLength} characters; call it "${shorterName}"`,
    );
  }
  if ("prefix" in number) return { number: number.columnNames, numberPrefix: number.prefix, ...mapping };
  return { ...("row" in number ? { number: [], rowPrefix: number.row } : { number }), ...mapping };
}

/** Converts a mapping to its form in a mapping file, where a single column is just its name. */
export function toMappingJson({
  fields,
  furtherHolders,
  inForce,
  keep,
  ignore,
  rowPrefix,
  numberPrefix,
  isOwn: _,
  ...rest
}: Mapping): MappingJson {
  const encodeSources = (sources: object): object =>
    Object.fromEntries(
      Object.entries(sources).map(([name, source]) => [
        name,
        Array.isArray(source) && source.length === 1 ? source[0] : source,
      ]),
    );
  return {
    ...encodeSources(rest),
    ...(rowPrefix !== undefined && { number: { row: rowPrefix } }),
    ...(numberPrefix !== undefined && { number: [{ text: numberPrefix }, ...sourceColumnsOf(rest.number)] }),
    ...(furtherHolders && { furtherHolders: furtherHolders.map(encodeSources) }),
    ...(inForce && { inForce }),
    ...(keep && { keep }),
    ...(ignore && { ignore }),
    ...(fields && { fields: encodeSources(fields) }),
  };
}
