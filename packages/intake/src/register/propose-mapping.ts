/** Mappings for tables that come without one: from the usual names, or proposed for review. */
import { isWellKnownText } from "../outline/polygons.ts";
import { isSameName, type Table } from "../table/table.ts";
import { addressColumns } from "./address-columns.ts";
import { isLandAreaHead, isPercentHead } from "./column-units.ts";
import { areMostlyDays } from "./dates.ts";
import { columnsOf, type Mapping, type Part, type Source, usual } from "./mapping.ts";
import { furtherHolderColumns, nameColumns, namedColumns, plainName } from "./named-columns.ts";

/**
 * The mapping for a table with the usual column names. For titles, it also maps optional columns such as `address`. In
 * a register without holders, each row is a record and all columns are kept.
 */
export function usualMapping(table: Table, hasHolders: boolean): Mapping | undefined {
  const has = (name: string): boolean => table.columns.some((column) => isSameName(column, name));
  if (hasHolders) {
    if (!columnsOf(usual).every(has)) return undefined;
    const own = (...names: string[]) => Object.fromEntries(names.filter(has).map((name) => [name, [name]]));
    const drawn = ["geometry", "WKT"].find(has);
    const outline = drawn !== undefined && { outline: [drawn] };
    const fields = { ...own("address", "place", "outline"), ...outline };
    const named = { ...own("parcel", "area"), ...namedColumns(table.columns) };
    return { ...usual, ...named, ...(Object.keys(fields).length > 0 && { fields }) };
  }
  if (!has("number")) return undefined;
  const others = table.columns.filter((column) => column !== "" && !isSameName(column, "number"));
  return { number: ["number"], fields: fieldsOf(table, others, hasHolders) };
}

/** The usual names of these columns in some countries' registers, without accents. */
const names: Readonly<Partial<Record<Part, readonly string[]>>> = {
  number: [
    "number", "registrationnumber", "registrationno", "regnr", "regno", "registernummer", "casenumber", "caseno", "aktenzeichen",
    "ordernumber", "certificatenumber", "titlenumber", "titleno", "recordnumber", "titelnummer", "nummer", "numero", "parcelnumber", "parcelno", "parcelnum", "parcelid", "mapparid", "parid", "apn", "pin", "folio",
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
  const split = nameColumns(columns);
  const found = wanted.flatMap((part) => {
    if (part === "holder" && split.length > 0) {
      for (const one of split) taken.add(one);
      return [[part, split] as const];
    }
    const column = find(part) ?? columns.find((one) => !taken.has(one) && isByUnit(part, one, columns));
    const source = column === undefined ? [] : part === "area" ? withUnit(column, columns) : [column];
    for (const one of source) taken.add(one);
    return source.length === 0 ? [] : [[part, source] as const];
  });
  const jointHolders = furtherHolderColumns(table, found.find(([part]) => part === "holder")?.[1] ?? []);
  const mapping: Mapping = {
    number: number === undefined ? [] : [number],
    ...Object.fromEntries(found),
    ...(jointHolders.length > 0 && { jointHolders }),
    ...(hasHolders && namedColumns(columns.filter((column) => !taken.has(column)))),
  };
  const rest = columns.filter((column) => column !== "" && !columnsOf(mapping).includes(column));
  return {
    ...mapping,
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
function fieldsOf(table: Table, columns: readonly string[], hasHolders: boolean): Record<string, Source> {
  const hasName = columns.some((column) => plainName(column) === "name");
  const [joined, split] = hasHolders
    ? ["address", addressColumns(table, columns)]
    : ["name", hasName ? [] : nameColumns(columns)];
  const known = new Set(split.length > 0 ? [joined] : []);
  const fields = columns
    .filter((column) => !split.includes(column))
    .map((column) => {
      const position = table.columns.indexOf(column);
      const cells = table.rows.map(({ cells }) => cells[position]?.trim() ?? "");
      const isOutline = /^(geometry|wkt)$/i.test(column) || cells.some(isWellKnownText);
      // A column `address` that is not the land's address is renamed, since a field of that name is public.
      const ownersAddress = column === "address" ? "postal address" : undefined;
      const usualName = isOutline ? "outline" : hasHolders ? ownersAddress : birthField(column);
      const name = usualName === undefined || known.has(usualName) ? column : usualName;
      known.add(name);
      return [name, areMostlyDays(cells) ? { date: column } : [column]];
    });
  return { ...Object.fromEntries(fields), ...(split.length > 0 && { [joined]: split }) };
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
