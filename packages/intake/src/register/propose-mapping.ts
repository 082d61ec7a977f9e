/** Proposes a mapping for a table that has none. A column whose heading suggests nothing is left for a person to decide. */
import { isWellKnownText } from "../outline/polygons.ts";
import { areMostlyDates } from "../table/cells/parse-day.ts";
import { hasNoHeader } from "../table/column-names.ts";
import { isSameName, type Table } from "../table/read-table.ts";
import { findAddressColumns } from "./address-columns.ts";
import { findAreaParts } from "./area-parts.ts";
import { birthFieldOf, personWordsByField } from "./birth-headers.ts";
import { areaUnitOf, headerWordsOf, isBareNumber, isLandAreaHeader, isPercentHeader } from "./column-units.ts";
import { withProposedEmptyTexts } from "./empty-cells.ts";
import { findSplitNameColumns, holderColumnsOf } from "./holder-headers.ts";
import {
  type ColumnSource,
  defaultMapping,
  headerOf,
  type Mapping,
  mappedColumnsOf,
  unansweredPlaceholder,
} from "./mapping.ts";
import { findNumberColumns } from "./number-columns.ts";
import type { StandingTerms } from "./standing.ts";
import {
  columnCellsOf,
  findColumnByName,
  mapWellKnownColumns,
  normalizeHeader,
  stripHeaderRemarks,
} from "./well-known-columns.ts";

/** The mapping for a table of titles with the columns that the manual names. Its areas are square meters. */
function findDefaultMapping(table: Table): Mapping | undefined {
  const hasColumn = (name: string): boolean => table.columns.some((column) => isSameName(column, name));
  if (!mappedColumnsOf(defaultMapping).every(hasColumn)) return undefined;

  const mapPresentColumns = (...names: string[]) =>
    Object.fromEntries(names.filter(hasColumn).map((name) => [name, [name]]));
  return { ...defaultMapping, ...mapPresentColumns("parcel", "area"), fields: mapPresentColumns("address", "place") };
}

/** The usual names of these columns in some countries' registers, without accents. */
const commonHeaders = {
  share: ["share", "share1", "shares", "ownershare", "ownershipshare", "fraction", "part", "anteil", "eigentumsanteil", "quote", "quotepart", "cuota", "participacion", "andel", "hlutfall"],
  parcel: ["parcel", "parcelle", "parcela", "parzelle", "flurstueck", "spatialunit", "parcelnumber", "plotnumber", "egrid", "landparcel", "parcelno", "parcelid", "apn", "pin"],
}; // biome-ignore format: lists of words

/** @param hasHolders whether the register's records have holders */
export function proposeMapping(table: Table, hasHolders: boolean, terms: StandingTerms): Mapping {
  const usualMapping = hasHolders ? findDefaultMapping(table) : undefined;
  let mapping = usualMapping ?? { number: findNumberColumns(availableColumnsOf(table, { number: [] }), hasHolders) };

  const titleProposals = [...(usualMapping ? [] : [proposeHolders]), proposeArea, proposeEntry];
  for (const propose of hasHolders ? titleProposals : [])
    mapping = { ...propose(availableColumnsOf(table, mapping), table), ...mapping };
  if (hasHolders) mapping = { ...mapping, ...proposeParcel(table.columns) };
  mapping = { ...mapping, ...proposeState(table, terms) };

  const fields = proposeFields(table, availableColumnsOf(table, mapping), hasHolders, terms.fields);
  mapping = { ...mapping, fields: { ...fields, ...mapping.fields } };
  return usualMapping || isSameName(headerOf(mapping.number), "number")
    ? mapping
    : withProposedEmptyTexts(table, mapping);
}

/** A mapping cannot tell two columns of one name apart, so they are never proposed. */
function availableColumnsOf({ columns }: Table, mapping: Mapping): string[] {
  const duplicateColumns = columns.filter(
    (column, index) => columns.findIndex((candidate) => isSameName(candidate, column)) < index,
  );
  const usedColumns = [...mappedColumnsOf(mapping), ...duplicateColumns];
  return columns.filter(
    (column) => !hasNoHeader(column) && !usedColumns.some((candidate) => isSameName(candidate, column)),
  );
}

/** A column "state" has the record's state if it names one of the register's. Otherwise it may be part of an address. */
function proposeState(table: Table, { states }: StandingTerms): Partial<Mapping> {
  const isState = (cell: string): boolean => states.some((state) => isSameName(state, cell));
  const column = table.columns.find((name) => isSameName(name, "state") && columnCellsOf(table, name).some(isState));
  return column === undefined ? {} : { state: [column] };
}

function proposeHolders(columns: readonly string[]): Partial<Mapping> {
  const [first, ...otherHolders] = holderColumnsOf(columns);
  // A spreadsheet numbers repeated headers, so "Owner7" without an "Owner6" may be the owner of an earlier year.
  const furtherHolders = otherHolders.filter(
    ({ holder }) => Number(/\d+/.exec(holder[0] ?? "")?.[0] ?? 0) <= otherHolders.length + 1,
  );
  const share =
    findColumnByName(columns, commonHeaders.share) ??
    columns.find((candidate) => isPercentHeader(candidate) && /own|interest|eigent/i.test(candidate));
  const fraction = [
    ["numerator", "zaehler", "numerateur"],
    ["denominator", "nenner", "denominateur"],
  ].flatMap(
    (words) => columns.find((candidate) => words.some((word) => normalizeHeader(candidate).endsWith(word))) ?? [],
  );
  const areJointHolders = furtherHolders.every(
    (candidate) => candidate.holder.length === 1 && candidate.share === undefined,
  );
  return {
    ...(first && { holder: first.holder }),
    ...(share !== undefined && { share: [share] }),
    ...(fraction.length === 2 && { share: fraction }),
    ...first,
    ...(furtherHolders.length > 0 &&
      (areJointHolders ? { jointHolders: furtherHolders.flatMap(({ holder }) => holder) } : { furtherHolders })),
  };
}

const areaHeaderPattern =
  /^((land|lot|parcel|deed|legal|stated) ?)?area( ?land)?$|^lot ?size$|^(grundstu(e?)cks|amtliche ?)?(flae?che|surface|superficie|contenance|areal)\b/;

/**
 * Proposes the area column, preferring one whose unit is known. Otherwise the unit is inferred from the outlines, or
 * the user is asked.
 */
function proposeArea(columns: readonly string[], table: Table): Partial<Mapping> {
  const parts = findAreaParts(table);
  if (parts.length > 0) return { area: parts };
  const areaColumns = columns.filter((column) => areaHeaderPattern.test(headerWordsOf(column)));
  const columnWithUnit =
    areaColumns.find((column) => areaUnitOf(column) !== undefined) ?? columns.find(isLandAreaHeader);
  if (columnWithUnit !== undefined) return { area: [columnWithUnit] };
  // An assessor's AREA may also be the name of a district.
  const column = areaColumns.find((candidate) => areMostlyAreas(columnCellsOf(table, candidate)));
  if (column === undefined) return {};
  const hasUnitsInCells = !columnCellsOf(table, column).some(isBareNumber);
  return { area: [column], ...(!hasUnitsInCells && { areaUnit: { text: unansweredPlaceholder } }) };
}

/**
 * Whether most numeric cells are areas. A lot's size is often its frontage and depth instead, such as 25X100, which
 * does not give the area of an irregular lot.
 */
function areMostlyAreas(cells: readonly string[]): boolean {
  const numbers = cells.filter((cell) => /^[.,]?\d/.test(cell));
  return numbers.filter((cell) => /\d ?[x×] ?\d/i.test(cell)).length * 2 < numbers.length;
}

function proposeParcel(columns: readonly string[]): Partial<Mapping> {
  const column = findColumnByName(columns, commonHeaders.parcel);
  return column === undefined ? {} : { parcel: [column] };
}

/**
 * Proposes the columns of an entry. If an amount is a bare integer, the user is asked for the currency. It would
 * otherwise be read as cents, and offices do not write amounts in cents.
 */
function proposeEntry(columns: readonly string[], table: Table): Partial<Mapping> {
  const entryMapping = mapWellKnownColumns(columns);
  const amount = entryMapping["amount"];
  const isBare = Array.isArray(amount) && columnCellsOf(table, amount[0]).some((cell) => /^0*[1-9]\d*$/.test(cell));
  return { ...(isBare && { currency: { text: unansweredPlaceholder } }), ...entryMapping };
}

/** Maps the columns whose headings suggest one of the register's fields. */
function proposeFields(
  table: Table,
  columns: readonly string[],
  hasHolders: boolean,
  registerFields: readonly string[],
): Record<string, ColumnSource> {
  // A header of several rows has whose name it is above the part: "Name of child" over "Surname", "Child" over "Sex".
  const personPatternOf = (personWords: string): string => `(parents?)?(nameof)?(${personWords})(s?name)?`;
  const fieldOf = (column: string): string | undefined =>
    birthFieldOf(column, columns) ?? birthFieldOf(column.replace(childPrefixPattern, ""), columns);
  const multiColumnFields = Object.entries(
    hasHolders
      ? { address: findAddressColumns(columns) }
      : Object.fromEntries(
          Object.entries(personWordsByField).map(([field, personWords]) => [
            field,
            findSplitNameColumns(columns, personPatternOf(personWords)),
          ]),
        ),
  ).filter(([, partColumns]) => partColumns.length > 0);
  // On a title, these fields are public, and a column of that name may be about the owner.
  const namedFields = registerFields.filter((field) => !(hasHolders && /^(name|address|place)$/.test(field)));
  const suggestField = (column: string): string | undefined => {
    if (/^(outline|geometry|wkt)$/i.test(column) || columnCellsOf(table, column).some(isWellKnownText))
      return "outline";
    const namedField = namedFields.find((one) => normalizeHeader(one) === normalizeHeader(stripHeaderRemarks(column)));
    return namedField ?? namedFields.find((field) => field === fieldOf(column));
  };

  const fields = new Map<string, ColumnSource>(multiColumnFields.filter(([field]) => registerFields.includes(field)));
  const joinedColumns = [...fields.values()].flat();
  for (const column of columns.filter((candidate) => !joinedColumns.includes(candidate))) {
    const field = suggestField(column);
    if (field !== undefined && !fields.has(field))
      fields.set(field, areMostlyDates(columnCellsOf(table, column)) ? { date: column } : [column]);
  }
  return Object.fromEntries(fields);
}

const childPrefixPattern = /^(child|baby|kind|enfant|birth)(['’]s)?( details| particulars)? /i;
