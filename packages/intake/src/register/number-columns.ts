/** Finds the columns with the records' numbers. A number is public and permanent, so a doubtful column is not proposed. */
import { hasNoHead } from "../table/heads.ts";
import type { Table } from "../table/table.ts";
import { areMostlyDays } from "./dates.ts";
import { cellsOf, findNamed, plainName, withoutRemarks } from "./named-columns.ts";

/** The usual names of this column in some countries' registers, without accents, the likeliest first. */
const names = [
  "number", "registrationnumber", "registrationno", "regnr", "regno", "registernummer", "casenumber", "caseno", "aktenzeichen",
  "ordernumber", "certificatenumber", "certificateno", "statefilenumber", "entrynumber", "entryno", "titlenumber", "titleno",
  "recordnumber", "titelnummer", "nummer", "numero", "parcelnumber", "parcelno", "parcelnum", "parcelid", "mapparid", "parid",
  "apn", "pin", "pinnum", "gpin", "pid", "parno", "printkey", "sbl", "maplot", "taxlot", "tlid", "tmk", "bbl", "folio", "landnr",
  "grundstuecknummer", "grundstuecknr", "grundbuchblatt", "blatt", "flurstueck", "flurstuecknr", "egrid", "egrid1", "matricula",
  "finca", "fastighet", "fastighetsbeteckning", "parnum", "plotnumber", "plotno", "nr", "no",
]; // biome-ignore format: a list of words

/** In a table of titles, these are the numbers of a lawsuit or a sale. */
const ofCase = /^(case|order|aktenzeichen)/;

/** Matches columns of numbers that are not record numbers: house, telephone and owner numbers, and row ids. */
const otherNumber =
  /haus|house|street|addr|phone|owner|company|unit|book|page|numberof|^(object|o|f|g|row|global|uu)id|^(shape|geom|centroid)/;

/** The columns that make up the record number; empty if none seems to. */
export function numberColumns(table: Table, hasHolders: boolean): string[] {
  const columns = table.columns.filter((column) => column !== "" && !otherNumber.test(plainName(column)));
  const wanted = hasHolders ? names.toSorted((a, b) => Number(ofCase.test(a)) - Number(ofCase.test(b))) : names;
  const named = findNamed(columns, hasHolders ? [...wanted, "parcel"] : wanted);
  if (named !== undefined) return [named];
  const lot = hasHolders ? blockAndLot(columns) : [];
  if (lot.length > 0) return lot;
  // The longest match wins: "Flurstücksnummer (alt)" has "flurstueck" as well as "nummer".
  const long = wanted.filter(({ length }) => length > 4).toSorted((a, b) => b.length - a.length);
  const like = long
    .flatMap((name) => columns.filter((column) => plainName(withoutRemarks(column)).includes(name)))
    .find((column) => mayBeNumbers(cellsOf(table, column), hasHolders));
  if (like !== undefined) return [like];
  const [first = ""] = table.columns;
  // pandas and R count the rows in a first column without a head.
  const mayCountRows = hasNoHead(first) && !table.columns.every(hasNoHead);
  return columns.includes(first) && !mayCountRows && areCodes(cellsOf(table, first)) ? [first] : [];
}

/** Many American cities number a parcel by its block and lot, and a flat by a qualifier too. */
function blockAndLot(columns: readonly string[]): string[] {
  const [block, lot, flat] = [["block", "blk"], ["lot"], ["qualifier", "qual"]].map((one) => findNamed(columns, one));
  return block === undefined || lot === undefined ? [] : [block, lot, ...(flat === undefined ? [] : [flat])];
}

/**
 * Whether the cells can be record numbers. A title's number repeats for each holder. Birth numbers must be nearly all
 * distinct, which rules out a column of page numbers.
 */
function mayBeNumbers(cells: readonly string[], hasHolders: boolean): boolean {
  const filled = cells.filter((cell) => cell !== "");
  return !areMostlyDays(filled) && (hasHolders || new Set(filled).size >= 0.9 * filled.length);
}

/** Whether the cells look like record numbers, and not like names, dates or coordinates. A few may be empty. */
function areCodes(cells: readonly string[]): boolean {
  const filled = cells.filter((cell) => cell !== "");
  return (
    filled.length > 0.9 * cells.length &&
    filled.every((cell) => /\d/.test(cell) && !/,|\.\d{4}/.test(cell)) &&
    new Set(filled).size === filled.length &&
    !areMostlyDays(filled)
  );
}
