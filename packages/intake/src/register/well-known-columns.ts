/** Columns that mean the same in every table of titles, and so need no mapping. */
import { isSameName, type Table } from "../table/read-table.ts";

export function normalizeHeader(text: string): string {
  const transliterated = text
    .toLowerCase()
    .replace(/ä/g, "ae")
    .replace(/ö/g, "oe")
    .replace(/ü/g, "ue")
    .replace(/ß/g, "ss");
  return transliterated.normalize("NFKD").replace(/[^a-z0-9]/g, "");
}

const ownHeaders = [
  "number", "state", "holder", "share", "joint", "parcel", "area", "address", "place", "outline", "geometry", "wkt",
  "entry", "entryholder", "amount", "currency", "until", "text", "rank",
]; // biome-ignore format: a list of words

/** Whether the manual or the register's template gives a column this name, so that its meaning is no guess. */
export function isOwnHeader(column: string, fields: readonly string[]): boolean {
  return [...ownHeaders, ...fields.map(normalizeHeader)].includes(normalizeHeader(column));
}

/** Returns the column that matches one of `names`; earlier names take precedence. */
export function findColumnByName(columns: readonly string[], names: readonly string[]): string | undefined {
  return names.flatMap((name) => columns.filter((column) => normalizeHeader(column) === name))[0];
}

export function columnCellsOf({ columns, rows }: Table, column: string): string[] {
  const index = columns.findIndex((name) => isSameName(name, column));
  return rows.map(({ cells }) => cells[index]?.trim() ?? "");
}

/** A header without its instructions to the typist: "Born" for "Born (yyyy-mm-dd)" or "Born yyyy-mm-dd / age". */
export function stripHeaderRemarks(column: string): string {
  return column.replace(/\s*[([].*|\s+\/\s.*/, "").replace(/\s+([dmyajt]{2,4}[-./]){2}[dmyajt]{2,4}$/i, "");
}

type PartialMapping = Readonly<Record<string, readonly string[] | { readonly text: string }>>;

/**
 * The mapping for these columns. Columns with an entry's details are mapped only if there is also a column `entry` or a
 * lender column.
 */
export function mapWellKnownColumns(columns: readonly string[]): PartialMapping {
  const mapColumn = (member: string, ...names: string[]): PartialMapping => {
    const column = columns.find((candidate) => [member.toLowerCase(), ...names].includes(normalizeHeader(candidate)));
    return column === undefined ? {} : { [member]: [column] };
  };
  const isMortgage = columns.some((candidate) => lenderHeaders.includes(normalizeHeader(candidate)));
  const entry = { ...(isMortgage && { entry: { text: "mortgage" } }), ...mapColumn("entry") };
  const entryDetails = {
    ...mapColumn("entryHolder", ...lenderHeaders),
    ...mapColumn("amount", "mortgageamount", "loanamount", "mtgamt", "amount1"),
    ...mapColumn("currency"),
    ...mapColumn("until"),
    ...mapColumn("text"),
    ...mapColumn("rank"),
  };
  return { ...mapColumn("joint"), ...entry, ...("entry" in entry && entryDetails) };
}

const lenderHeaders = ["mortgagee", "lender", "mortgageholder", "mortgagelender"].flatMap((word) =>
  ["", "1", "name", "name1"].map((suffix) => word + suffix),
);
