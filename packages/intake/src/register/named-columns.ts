/** Columns that mean the same in every table of titles, and so need no mapping. */
import { isSameName, type Table } from "../table/table.ts";
import { columnsOf, type Mapping, type Source, type TextOf } from "./mapping.ts";

export function plainName(text: string): string {
  const german = text.toLowerCase().replace(/ä/g, "ae").replace(/ö/g, "oe").replace(/ü/g, "ue").replace(/ß/g, "ss");
  return german.normalize("NFKD").replace(/[^a-z0-9]/g, "");
}

/** "Proprietor Name (2)" beside "Proprietor Name (1)", "OWNER2" or "Co-owner" beside "OWNER". */
export function furtherHolderColumns({ columns }: Table, holder: readonly string[]): string[] {
  const stem = (column: string): string => plainName(column).replace(/\d+|^(co|second|third|joint|mit)/g, "");
  const stems = holder.map(stem).filter((one) => one !== "");
  return columns.filter((column) => stems.includes(stem(column)) && !holder.some((one) => isSameName(one, column)));
}

/** Returns a function that finds, in a row, a filled column for a further holder that the mapping leaves out. */
export function overlookedReader(
  table: Table,
  text: TextOf,
  mapping: Mapping,
  source: Source | undefined,
): (cells: readonly string[]) => string | undefined {
  const mapped = columnsOf(mapping);
  const overlooked = furtherHolderColumns(table, Array.isArray(source) ? source : [])
    .filter((column) => !mapped.some((one) => isSameName(one, column)))
    .map((column) => [column, text([column])] as const);
  return (cells) => overlooked.find(([, read]) => read(cells) !== "")?.[0];
}

/** The columns of a name that is split into its parts, such as "First name" and "Last name"; none if it is not. */
export function nameColumns(columns: readonly string[]): string[] {
  const find = (part: string): string | undefined =>
    columns.find((column) => new RegExp(`^(owner|holder|proprietor|child)?s?1?(${part})s?1?$`).test(plainName(column)));
  const given = find("firstname|givenname|forename|vorname|prenom|nombre");
  const family = find("lastname|familyname|surname|nachname|familienname|nom|apellido");
  return given === undefined || family === undefined ? [] : [given, find("middlename") ?? [], family].flat();
}

type Named = Readonly<Record<string, readonly string[] | { readonly text: string }>>;

/**
 * The mapping for these columns. Columns with an entry's details are mapped only if there is also a column `entry` or a
 * lender column.
 */
export function namedColumns(columns: readonly string[]): Named {
  const find = (member: string, ...names: string[]): Named => {
    const column = columns.find((one) => [member.toLowerCase(), ...names].includes(plainName(one)));
    return column === undefined ? {} : { [member]: [column] };
  };
  const lender = find("entryHolder", "mortgagee", "lender");
  const isMortgage = columns.some((one) => ["mortgagee", "lender"].includes(plainName(one)));
  const entry = { ...(isMortgage && { entry: { text: "mortgage" } }), ...find("entry") };
  const particulars = { ...lender, ...find("amount"), ...find("currency"), ...find("until"), ...find("text") };
  return { ...find("joint"), ...entry, ...("entry" in entry && particulars) };
}
