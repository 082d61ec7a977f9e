/** Guesses what a table's columns mean, from their names and from a sample. A person checks the guess. */
import { birthFieldOf, personWordsByField } from "../../register/birth-headers.ts";
import { findSplitNameColumns } from "../../register/holder-headers.ts";
import { stripTimeOfDay } from "../../table/cells/parse-day.ts";
import type { FeedValue } from "../feed-value.ts";
import { knownCodes, knownColumnGroups, knownColumnNames, toPlainName } from "./known-columns.ts";
import { type Assignment, isMark, type Meaning, parseTemplate, type TableDraft, templateOf } from "./table-draft.ts";
import { isDay, readSampleValues, type TableSample } from "./table-sample.ts";

export interface GuessContext {
  readonly meanings: readonly Meaning[];
  /** The first table's sample. Undefined for the first table itself. */
  readonly first?: TableSample | undefined;
  /** The export's files that are no tables. */
  readonly files?: readonly string[];
  /** Whether only names count. Otherwise the cells and the usual codes do too. */
  readonly isCautious?: boolean;
}

interface Column {
  readonly name: string;
  /** The column's cells that are not empty. */
  readonly texts: readonly string[];
}

/** A template can name only a column without these marks. */
export const isUsableColumn = (name: string): boolean => /^[^{}|]+$/.test(name);

function columnsOf({ columns, rows }: TableSample): Column[] {
  const all = columns.map((name, index) => ({ name, texts: rows.flatMap((cells) => cells[index]?.trim() || []) }));
  return all.filter(({ name }) => isUsableColumn(name));
}

const mostly = ({ texts }: Column, fits: (text: string) => boolean): boolean =>
  texts.slice(0, 200).filter(fits).length > Math.min(texts.length, 200) * 0.6;
const findNamed = (columns: readonly Column[], names: readonly string[] = []): Column | undefined =>
  names.flatMap((name) => columns.find((column) => toPlainName(column.name) === toPlainName(name)) ?? [])[0];
const isCode = (text: string): boolean => /^[A-Z][A-Z&\d-]{0,5}$/.test(text);
const isDistinct = ({ texts }: Column): boolean => new Set(texts).size > texts.length * 0.8;

/** By meaning, a test of whether a column's cells fit that meaning. It is used for a table without a header. */
const contentTests: Readonly<Record<string, (column: Column) => boolean>> = {
  "field recorded": (column) => mostly(column, isDay),
  "field date-of-birth": (column) => mostly(column, isDay),
  "field kind": (column) => mostly(column, isCode),
  "field price": (column) => mostly(column, (text) => /^\d+\.\d\d$/.test(text)),
  "field legal-description": (column) => mostly(column, (text) => /\b(LOTS?|BLK|BLOCK|UNIT|TRACT) \w/i.test(text)),
  party: (column) => mostly(column, (text) => /^\p{L}{2,}[ ,]+\p{L}/u.test(text)),
};

/** The different texts of a value in the sample, in their order. Letter case does not count. */
export function listCodes(sample: TableSample, value: FeedValue): string[] {
  const uncoded = typeof value === "string" ? value : { from: value.from, ...(value.or && { or: value.or }) };
  const texts = readSampleValues(sample, uncoded).filter((text) => text !== "");
  return [...new Map(texts.map((text) => [text.toLowerCase(), text])).values()];
}

/** The value with a meaning for each code that is known. */
export function guessCodes(
  sample: TableSample,
  from: string,
  { choices = [] }: Meaning,
  isCautious = false,
): FeedValue {
  const codes = listCodes(sample, from).flatMap((code) => {
    const [choice] =
      choices.find(([value, label]) =>
        [value, label, ...((!isCautious && knownCodes[value]) || [])].map(toPlainName).includes(toPlainName(code)),
      ) ?? [];
    return choice === undefined ? [] : [[code, choice]];
  });
  return { from, codes: Object.fromEntries(codes) };
}

/** The template for one column, with the format that its meaning needs. */
export function templateFor({ key, isDate }: Meaning, column: string): string {
  if (isDate) return `{${column}|date}`;
  return /^(refers|cited-|book-|field (price|book)$)/.test(key) ? `{${column}|nonzero}` : `{${column}}`;
}

/** Only a heading can tell, since a column of prices looks like one of record numbers. */
function findId(sample: TableSample): Column | undefined {
  return findNamed(columnsOf(sample), [...(knownColumnNames["id"] ?? []), ...(knownColumnNames["number"] ?? [])]);
}

/**
 * The column that joins this table to the first: the column that is named like the first table's id, or else the column
 * that shares the most values with that id.
 */
function findJoinColumn(columns: readonly Column[], first: TableSample): Column | undefined {
  const id = findId(first);
  const ids = new Set(id?.texts);
  const countShared = ({ texts }: Column): number => texts.filter((text) => ids.has(text)).length;
  const [best] = columns.filter((each) => countShared(each) > 0).sort((a, b) => countShared(b) - countShared(a));
  return findNamed(columns, id && [id.name]) ?? best;
}

function guessKeys(sample: TableSample, columns: readonly Column[], { first }: GuessContext): Assignment[] {
  const join = first && findJoinColumn(columns, first);
  if (first !== undefined) return [{ meaning: "id", value: join === undefined ? "" : `{${join.name}}` }];
  const id = findId(sample);
  const number = findNamed(columns, knownColumnNames["number"]) ?? id;
  if (number === undefined) return [{ meaning: "number", value: "" }];
  const year = findNamed(columns, ["year"]);
  if (year !== undefined) return [{ meaning: "number", value: `{${year.name}}-{${number.name}}` }];
  if (id === undefined || id.name === number.name) return [{ meaning: "number", value: `{${number.name}}` }];
  return [
    { meaning: "number", value: { from: `{${number.name}|nonzero}`, or: `{${id.name}}` } },
    { meaning: "id", value: `{${id.name}}` },
  ];
}

/** The pattern that most files follow, such as "images/{1}_*.tif" for one file for each page. */
function guessFilePattern(columns: readonly Column[], files: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  const candidates = columns.filter(isDistinct).map(({ name, texts }) => ({ name, texts: new Set(texts) }));
  for (const path of files.slice(0, 500)) {
    const folder = path.slice(0, path.lastIndexOf("/") + 1);
    const fileName = path.slice(folder.length);
    const ends = [fileName.length, ...Array.from(fileName.matchAll(/[-_. ]/g), ({ index }) => index).reverse()];
    for (const { name, texts } of candidates) {
      if (texts.has(path)) return `{${name}}`;
      const end = ends.find((position) => texts.has(fileName.slice(0, position)));
      if (end === undefined) continue;
      const pattern = `${folder}{${name}}${fileName.slice(end).replace(/(?<!\.[a-z]+)\d+/i, "*")}`;
      counts.set(pattern, (counts.get(pattern) ?? 0) + 1);
    }
  }
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0];
}

function findByName({ key, label }: Meaning, columns: readonly Column[]): Column | undefined {
  return findNamed(columns, [key.replace(/^\S+ /, ""), label, ...(knownColumnNames[key] ?? [])]);
}

function findBirthTemplate(meaning: Meaning, columns: readonly Column[]): string | undefined {
  const field = meaning.key.replace(/^field /, "");
  const names = columns.map(({ name }) => name);
  const personWords = Object.hasOwn(personWordsByField, field) ? personWordsByField[field] : undefined;
  const nameParts = personWords === undefined ? [] : findSplitNameColumns(names, personWords);
  if (nameParts.length > 0) return nameParts.map((name) => templateFor(meaning, name)).join(" ");
  const whole = names.find((name) => birthFieldOf(name, names) === field);
  return whole && templateFor(meaning, whole);
}

export function guessAssignments(sample: TableSample, context: GuessContext): Assignment[] {
  const { meanings, first, files = [], isCautious } = context;
  const columns = columnsOf(sample);
  const hasHeader = sample.columns[0] !== "1";
  const assignments = guessKeys(sample, columns, context);
  const keyColumns = assignments.flatMap(({ value }) => parseTemplate(templateOf(value)).parts);
  const free = new Set(columns.filter(({ name }) => hasHeader || !keyColumns.some(({ column }) => column === name)));
  /** Of several columns that fit, one with a code that is known comes first. */
  function findByContent(meaning: Meaning, fits: (column: Column) => boolean): Column | undefined {
    const hasKnownCode = ({ name }: Column): boolean => {
      const value = guessCodes(sample, `{${name}}`, meaning, isCautious);
      return typeof value === "object" && Object.keys(value.codes ?? {}).length > 0;
    };
    const fitting = [...free].filter(fits);
    return (meaning.choices && fitting.find(hasKnownCode)) ?? fitting[0];
  }
  function findTemplate(meaning: Meaning): string | undefined {
    const { key } = meaning;
    for (const [between, ...names] of knownColumnGroups[key] ?? []) {
      const group = names.flatMap((name) => findNamed(columns, [name]) ?? []);
      if (group.length === names.length) return group.map(({ name }) => templateFor(meaning, name)).join(between);
    }
    const named = findByName(meaning, [...free]);
    const column =
      hasHeader || isCautious ? named : findByContent(meaning, (each) => contentTests[key]?.(each) === true);
    if (column !== undefined) free.delete(column);
    const isBirth = meanings.some((other) => other.key === "field mother");
    if (column === undefined && isBirth) return findBirthTemplate(meaning, [...free]);
    return column && templateFor(meaning, column.name);
  }
  // The first table holds the values that a record has only once. The other tables hold a record's lists.
  const isExpected = (key: string): boolean =>
    first === undefined ? key !== "party" : /^(party|holder|parcel|entry |refers|cited-|field legal)/.test(key);
  for (const meaning of meanings.filter(({ key }) => key !== "number" && key !== "id" && isExpected(key))) {
    const { key, choices } = meaning;
    const value = (key === "file" && guessFilePattern(columns, files)) || findTemplate(meaning);
    if (value === undefined) {
      if (meaning.isRequired && first === undefined) assignments.push({ meaning: key, value: "" });
    } else if (key === "party") {
      const role =
        findNamed(columns, knownColumnNames["role"]) ?? findByContent(meaning, (each) => mostly(each, isCode));
      const detail = guessCodes(sample, role === undefined ? "" : `{${role.name}}`, meaning, isCautious);
      assignments.push({ meaning: key, value, detail });
    } else if (isMark(key)) assignments.push({ meaning: key, value: { from: value, codes: {}, otherwise: "" } });
    else assignments.push({ meaning: key, value: choices ? guessCodes(sample, value, meaning, isCautious) : value });
    if (key === "field kind" && meanings.some((other) => other.key === "field old-kind") && value !== undefined)
      assignments.push({ meaning: "field old-kind", value });
  }
  return assignments;
}

/** The position of the table that has one row for each record. */
export function guessFirstTable(samples: readonly TableSample[]): number {
  const scores = samples.map((sample) => {
    const columns = columnsOf(sample);
    const hasKind = findNamed(columns, knownColumnNames["field kind"]) !== undefined;
    const hasDay = columns.some((column) => mostly(column, isDay));
    return Number(hasKind) * 1000 + Number(hasDay) * 500 + columns.length;
  });
  return scores.indexOf(Math.max(...scores));
}

/** The texts that a table reads as days. */
export function listDays({ assignments }: TableDraft, sample: TableSample): string[] {
  const dayParts = assignments.flatMap(({ meaning, value }) => {
    const { parts } = parseTemplate(templateOf(value));
    // The time of a recording has no format, since it keeps its time of day.
    return parts.filter(({ format }) => format === "date" || format === "year" || meaning === "field recorded");
  });
  return dayParts.flatMap(({ column }) => readSampleValues(sample, `{${column}}`).map(stripTimeOfDay));
}

const monthNames = "(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*";
const dateInNamePattern = new RegExp(
  `(?<!\\d)(?:\\d{4}[-_.]\\d\\d?[-_.]\\d\\d?|\\d\\d?[-_.]\\d\\d?[-_.]\\d\\d(?:\\d\\d)?|\\d{6,}|\\d\\d?[-_ ]?${monthNames}[-_ ]?\\d{2,4}|${monthNames}[-_ ]?\\d\\d?[-_ ]\\d{4})(?!\\d)(?:[-_T]\\d{2,})*`,
  "gi",
);

/**
 * The pattern that later nights' files will match. A date in the name changes each night. So do other digits, unless
 * they tell two tables apart, or are the extension.
 */
export function guessTablePattern(path: string, paths: readonly string[]): string {
  const replaceInName = (text: string, pattern: RegExp): string =>
    text.replace(/^(.*?)(\.\w{1,4})?$/s, (_, name: string, extension = "") => name.replace(pattern, "*") + extension);
  const undate = (text: string): string => replaceInName(text, dateInNamePattern);
  const generalize = (text: string): string => replaceInName(text, /\d+([-_.]\d+)*/g);
  const tellsApart = paths.some((other) => undate(other) !== undate(path) && generalize(other) === generalize(path));
  return tellsApart ? undate(path) : replaceInName(undate(path), /[\d*]+([-_.][\d*]+)*/g);
}
