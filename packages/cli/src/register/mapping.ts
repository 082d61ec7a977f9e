/** Column mappings: from a file, from the usual names, or proposed for review. */
import { AttestryError } from "@attestry/core";
import { isSameName, type Table } from "../table/table.ts";
import { decodeCell } from "./cell.ts";
import { isLandAreaHead, isPercentHead } from "./column-units.ts";
import { areDays, type DayOrder, dayOrderOf, dayOrders, parseDay } from "./dates.ts";

/** Columns, whose texts are joined by a space; one text for all rows; or a column of dates in any format. */
export type Source = readonly string[] | { readonly text: string } | DaySource;

interface DaySource {
  readonly date: string;
  /** For dates with slashes, if the column does not show which number is the month. */
  readonly order?: DayOrder | undefined;
}

export interface Mapping {
  readonly number: Source;
  /** Only records that are in force are imported. */
  readonly state?: Source;
  readonly holder?: Source;
  readonly share?: Source;
  /** Joint holders have the same text here. */
  readonly joint?: Source;
  /** The thumbprint of a holder's key. */
  readonly key?: Source;
  /** The survey's number of the land, and its area with its unit, or in square metres. */
  readonly parcel?: Source;
  readonly area?: Source;
  /** An entry's kind as the rules name it ("mortgage"), its beneficiary, and its particulars. */
  readonly entry?: Source;
  readonly entryHolder?: Source;
  readonly entryKey?: Source;
  /** An ordinary amount with its currency, or without one an integer in minor units. */
  readonly amount?: Source;
  /** ISO 4217: "EUR". */
  readonly currency?: Source;
  readonly until?: Source;
  readonly text?: Source;
  /** Other columns to keep, by field name. */
  readonly fields?: Readonly<Record<string, Source>>;
  /** Whether `export` wrote the table; its rows need not have a holder. */
  readonly isOwn?: boolean;
}

/** A table with these columns needs no mapping. */
export const usual = { number: ["number"], holder: ["holder"], share: ["share"] } as const;

const parts = [
  "number",
  "state",
  "holder",
  "share",
  "joint",
  "key",
  "parcel",
  "area",
  "entry",
  "entryHolder",
  "entryKey",
  "amount",
  "currency",
  "until",
  "text",
] as const;
type Part = (typeof parts)[number];

/** The text of a mapping file (JSON). @throws USAGE_FILE */
export function parseMapping(text: string, path: string): Mapping {
  const refuse = (what: string): never => {
    throw new AttestryError("USAGE_FILE", `${path}: ${what}`, { data: { path } });
  };
  const readSource = (value: unknown, name: string): Source => {
    if (typeof value === "string") return [value];
    if (Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === "string")) return value;
    if (isObject(value) && typeof value["text"] === "string" && Object.keys(value).length === 1)
      return { text: value["text"] };
    if (isObject(value) && typeof value["date"] === "string") {
      const { date, order } = value;
      if (order === undefined || dayOrders.includes(order as DayOrder)) return { date, order: order as DayOrder };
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
    refuse("It is not JSON. attestry register import --dry-run proposes a mapping.");
  }
  if (!isObject(file)) return refuse("It must be one JSON object.");
  const { fields = {}, ...given } = file;
  const unknown = Object.keys(given).find((name) => !parts.includes(name as Part));
  if (unknown !== undefined)
    refuse(`There is no "${unknown}" to map. The parts are ${parts.join(", ")}, and fields for all else.`);
  if (given["number"] === undefined) refuse(`It does not say which column has the "number".`);
  if (!isObject(fields)) return refuse(`"fields" must be an object.`);
  const sources = (from: Readonly<Record<string, unknown>>): Record<string, Source> =>
    Object.fromEntries(Object.entries(from).map(([name, value]) => [name, readSource(value, name)]));
  return { ...(sources(given) as { number: Source }), fields: sources(fields) };
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** The columns that a mapping names. */
export function columnsOf({ fields = {}, isOwn: _, ...rest }: Mapping): string[] {
  return [...Object.values(rest), ...Object.values(fields)].flatMap((source) =>
    "text" in source ? [] : "date" in source ? source.date : source,
  );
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
  const { columns } = table;
  const positions = source.map((name) => columnIndex(columns, name));
  const plain = table.separator === undefined ? (cell: string) => cell : decodeCell;
  return (cells) =>
    positions
      .map((at) => plain(cells[at]?.trim() ?? ""))
      .filter((text) => text !== "")
      .join(" ");
}

/** Turns a source into a date source if it is a single column with only dates. */
export function asDays(table: Table, source: Source): Source {
  if ("text" in source || "date" in source || source.length !== 1) return source;
  const [date = ""] = source;
  const position = columnIndex(table.columns, date);
  return areDays(table.rows.map(({ cells }) => cells[position]?.trim() ?? "")) ? { date } : source;
}

function columnIndex(columns: readonly string[], name: string): number {
  const at = columns.findIndex((column) => isSameName(column, name));
  if (at >= 0) return at;
  throw new AttestryError("USAGE", `The table has no column "${name}". It has ${columns.join(", ")}.`);
}

function dayReader({ columns, rows }: Table, { date, order }: DaySource): (cells: readonly string[]) => string {
  const position = columnIndex(columns, date);
  const texts = rows.map(({ cells }) => cells[position]?.trim() ?? "");
  const known = order ?? dayOrderOf(texts);
  if (known === undefined) {
    const like = texts.find((text) => text !== "");
    const message = `The column "${date}" does not tell whether the day or the month comes first in ${like}. Specify it in the mapping: {"date": "${date}", "order": "day-month-year"} or "month-day-year".`;
    throw new AttestryError("USAGE", message);
  }
  return (cells) => {
    const text = cells[position]?.trim() ?? "";
    const day = text === "" ? "" : parseDay(text, known);
    if (day === undefined)
      throw new Unreadable(`its ${date} "${text}" is not a date; write it like 2008-11-10 or 10.11.2008`);
    return day;
  };
}

/** The usual names of these columns in some countries' registers, without accents. */
const names: Readonly<Partial<Record<Part, readonly string[]>>> = {
  number: [
    "number", "registrationnumber", "registrationno", "regnr", "regno", "registernummer", "casenumber", "caseno", "aktenzeichen",
    "ordernumber", "certificatenumber", "titlenumber", "titleno", "recordnumber", "titelnummer", "nummer", "numero", "parcelnumber", "parcelno", "parcelnum", "parcelid", "apn", "folio",
    "landnr", "grundstuecknummer", "grundstuecknr", "grundbuchblatt", "blatt", "flurstueck", "flurstuecknr", "egrid", "egrid1",
    "numero", "matricula", "finca", "fastighet", "fastighetsbeteckning", "parnum", "plotnumber", "nummer", "nr", "no",
  ], // biome-ignore format: a list of words
  holder: [
    "holder", "owner", "ownername", "proprietor", "eigentuemer", "eigentum", "eigen", "inhaber", "proprietaire", "titulaire",
    "propietario", "titular", "eigandi", "agare", "lagfarenagare", "party", "name",
  ], // biome-ignore format: a list of words
  share: ["share", "fraction", "part", "anteil", "quote", "quotepart", "cuota", "participacion", "andel", "hlutfall"],
  parcel: ["parcel", "parcelle", "parcela", "parzelle", "flurstueck", "spatialunit", "parcelnumber", "plotnumber", "egrid"],
  area: ["area", "aream2", "flaeche", "surface", "superficie", "contenance", "areal"],
}; // biome-ignore format: a list of words

/**
 * Proposes a mapping from the columns' names and cells; the user adds what is missing.
 * @param hasHolders whether the register's records have holders
 */
export function proposeMapping(table: Table, hasHolders = true): Mapping {
  const { columns } = table;
  const taken = new Set<string>();
  const find = (part: Part): string | undefined => {
    const free = columns.filter((column) => column !== "" && !taken.has(column));
    const plain = (column: string): string => plainName(column);
    const found =
      names[part]?.map((name) => free.find((column) => plain(column) === name)).find((column) => column !== undefined) ??
      // The longest match wins: "Flurstücksnummer" is a better guess than "Hausnummer". A parcel type is not a parcel.
      names[part]?.filter(({ length }) => length > 4 && part !== "parcel").toSorted((a, b) => b.length - a.length).map((name) => free.find((column) => plain(column).includes(name))).find((column) => column !== undefined); // biome-ignore format: one line
    if (found !== undefined) taken.add(found);
    return found;
  };
  const number = find("number") ?? firstCode(table);
  if (number !== undefined) taken.add(number);
  const wanted = hasHolders ? (["holder", "share", "area", "parcel"] as const) : [];
  const found = wanted.flatMap((part) => {
    const column = find(part) ?? columns.find((one) => !taken.has(one) && isByUnit(part, one, columns));
    const source = column === undefined ? [] : part === "area" ? withUnit(column, columns) : [column];
    for (const one of source) taken.add(one);
    return source.length === 0 ? [] : [[part, source] as const];
  });
  const rest = columns.filter((column) => column !== "" && !taken.has(column));
  return {
    number: number === undefined ? [] : [number],
    ...Object.fromEntries(found),
    ...(rest.length > 0 && { fields: fieldsOf(table, rest, hasHolders) }),
  };
}

/** The first column, if it has a unique code in each row. Names and counts are not record numbers. */
function firstCode({ columns, rows }: Table): string | undefined {
  const codes = rows.map(({ cells }) => cells[0]?.trim() ?? "");
  const isCode = codes.every((code) => /\d/.test(code)) && new Set(codes).size === codes.length;
  return isCode && codes.length > 0 ? columns[0] : undefined;
}

/** An area column is used only if its unit is known, since it may be in acres or square feet. */
function isByUnit(part: Part, column: string, columns: readonly string[]): boolean {
  if (part === "share") return isPercentHead(column) && /own|interest|eigent/i.test(column);
  return part === "area" && (withUnit(column, columns).length > 1 || isLandAreaHead(column));
}

/** An area's unit is often in a separate column: DEED_AREA, DEED_AREA_UNIT. */
function withUnit(area: string, columns: readonly string[]): string[] {
  const unit = columns.find((column) => column !== area && isUnitOf(column, area));
  return unit === undefined ? [area] : [area, unit];
}

function isUnitOf(column: string, area: string): boolean {
  const [whole, part] = [plainName(column), plainName(area)];
  return part !== "" && whole.startsWith(part) && /^(unit|einheit|unite|unidad)s?$/.test(whole.slice(part.length));
}

/** Maps each column to a field with its own name, or with the name that the rules use. */
export function fieldsOf(table: Table, columns: readonly string[], hasHolders: boolean): Record<string, Source> {
  const known = new Set<string>();
  return Object.fromEntries(
    columns.map((column) => {
      const position = table.columns.indexOf(column);
      const cells = table.rows.map(({ cells }) => cells[position]?.trim() ?? "");
      const usualName = column === "geometry" ? "outline" : hasHolders ? undefined : birthField(column);
      const name = usualName === undefined || known.has(usualName) ? column : usualName;
      known.add(name);
      return [name, areDays(cells) ? { date: column } : [column]];
    }),
  );
}

/** The field's name in the rules of births, so that their steps can correct it later. */
function birthField(column: string): string | undefined {
  const plain = plainName(column);
  return Object.entries(birthFields).find(([, names]) => names.includes(plain))?.[0];
}

const birthFields: Readonly<Record<string, readonly string[]>> = {
  name: ["name", "childsname", "fullname", "nom", "nombre", "kind"],
  "date-of-birth": ["dateofbirth", "birthdate", "dob", "geburtsdatum", "geburtstag", "datedenaissance", "fechadenacimiento"],
  "place-of-birth": ["placeofbirth", "birthplace", "geburtsort", "lieudenaissance", "lugardenacimiento"],
  sex: ["sex", "gender", "geschlecht", "sexe", "sexo"],
  mother: ["mother", "mothersname", "mutter", "mere", "madre"],
  father: ["father", "fathersname", "vater", "pere", "padre"],
}; // biome-ignore format: a list of words

function plainName(text: string): string {
  const german = text.toLowerCase().replace(/ä/g, "ae").replace(/ö/g, "oe").replace(/ü/g, "ue").replace(/ß/g, "ss");
  return german.normalize("NFKD").replace(/[^a-z0-9]/g, "");
}

/** The form in a mapping file: a single column is just its name. */
export function mappingJson({ fields, isOwn: _, ...rest }: Mapping): object {
  const write = (sources: Readonly<Record<string, Source>>): object =>
    Object.fromEntries(
      Object.entries(sources).map(([name, source]) => [
        name,
        Array.isArray(source) && source.length === 1 ? source[0] : source,
      ]),
    );
  return { ...write(rest as Readonly<Record<string, Source>>), ...(fields && { fields: write(fields) }) };
}
