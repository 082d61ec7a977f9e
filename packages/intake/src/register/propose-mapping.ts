/** Makes a mapping for a table that has none: from the usual column names, or else as a proposal for review. */
import { isWellKnownText } from "../outline/polygons.ts";
import { areMostlyDates } from "../table/cells/parse-day.ts";
import { hasNoHeader } from "../table/column-names.ts";
import { isSameName, type Table } from "../table/read-table.ts";
import { findAddressColumns } from "./address-columns.ts";
import { findAreaParts } from "./area-parts.ts";
import { birthFieldOf, personWordsByField } from "./birth-headers.ts";
import { areaUnitOf, headerWordsOf, isBareNumber, isLandAreaHeader, isPercentHeader } from "./column-units.ts";
import { withProposedEmptyTexts } from "./empty-cells.ts";
import { fieldNameOf } from "./field-name.ts";
import { findSplitNameColumns, holderColumnsOf } from "./holder-headers.ts";
import { type ColumnSource, defaultMapping, type Mapping, mappedColumnsOf, unansweredPlaceholder } from "./mapping.ts";
import { findNumberColumns } from "./number-columns.ts";
import { findUnmappedColumns } from "./unmapped-columns.ts";
import {
  columnCellsOf,
  findColumnByName,
  mapWellKnownColumns,
  normalizeHeader,
  stripHeaderRemarks,
} from "./well-known-columns.ts";

/** The fields that a register's rules name. A column with such a header is proposed for that field. */
export type RuleFields = readonly string[];

/**
 * The mapping for a table with the usual column names. For titles, it also maps optional columns such as `address`. In
 * a register without holders, each row is a record and all columns are kept.
 */
export function findDefaultMapping(
  table: Table,
  hasHolders: boolean,
  ruleFields: RuleFields = [],
): Mapping | undefined {
  const hasColumn = (name: string): boolean => table.columns.some((column) => isSameName(column, name));
  if (hasHolders) {
    if (!mappedColumnsOf(defaultMapping).every(hasColumn)) return undefined;
    const mapPresentColumns = (...names: string[]) =>
      Object.fromEntries(names.filter(hasColumn).map((name) => [name, [name]]));
    const outlineColumn = ["geometry", "WKT"].find(hasColumn);
    const fields = {
      ...mapPresentColumns("address", "place", "outline"),
      ...(outlineColumn !== undefined && { outline: [outlineColumn] }),
    };
    const optionalMapping = { ...mapPresentColumns("parcel", "area"), ...proposeEntry(table.columns, table) };
    return { ...defaultMapping, ...optionalMapping, ...(Object.keys(fields).length > 0 && { fields }) };
  }
  if (!hasColumn("number")) return undefined;
  return addFieldMappings(table, { number: ["number"] }, hasHolders, ruleFields);
}

/** The usual names of these columns in some countries' registers, without accents. */
const commonHeaders = {
  share: ["share", "share1", "shares", "ownershare", "ownershipshare", "fraction", "part", "anteil", "eigentumsanteil", "quote", "quotepart", "cuota", "participacion", "andel", "hlutfall"],
  parcel: ["parcel", "parcelle", "parcela", "parzelle", "flurstueck", "spatialunit", "parcelnumber", "plotnumber", "egrid"],
}; // biome-ignore format: lists of words

/**
 * Proposes a mapping from the columns' names and cells; the user adds what is missing. A column that raises a question
 * is left out, so that the question is asked.
 * @param hasHolders whether the register's records have holders
 */
export function proposeMapping(table: Table, hasHolders = true, ruleFields: RuleFields = []): Mapping {
  let mapping: Mapping = { number: findNumberColumns(availableColumnsOf(table, { number: [] }), hasHolders) };
  for (const propose of hasHolders ? [proposeHolders, proposeArea, proposeParcel, proposeEntry] : [])
    mapping = { ...mapping, ...propose(availableColumnsOf(table, mapping), table) };
  return withProposedEmptyTexts(table, addFieldMappings(table, mapping, hasHolders, ruleFields));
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

function addFieldMappings(table: Table, mapping: Mapping, hasHolders: boolean, ruleFields: RuleFields): Mapping {
  const questionableColumns = findUnmappedColumns(table, mapping, hasHolders).map(({ column }) => column);
  const rest = availableColumnsOf(table, mapping).filter((column) => !questionableColumns.includes(column));
  return { ...mapping, ...(rest.length > 0 && { fields: proposeFields(table, rest, hasHolders, ruleFields) }) };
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
  const column = findColumnByName(columns, [...commonHeaders.parcel, "landparcel"]);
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

/** Maps each column to a field with its own name, or with the name that the rules use. */
function proposeFields(
  table: Table,
  columns: readonly string[],
  hasHolders: boolean,
  ruleFields: RuleFields,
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
  const usedNames = new Set(multiColumnFields.map(([field]) => field));
  const fields = columns
    .filter((column) => !multiColumnFields.some(([, partColumns]) => partColumns.includes(column)))
    .map((column) => {
      const cells = columnCellsOf(table, column);
      const isOutline = /^(geometry|wkt)$/i.test(column) || cells.some(isWellKnownText);
      // A column `address` that is not the land's address is renamed, since a field of that name is public.
      const ownersAddress = column === "address" ? "postal address" : undefined;
      let usualName: string | undefined = "outline";
      if (!isOutline) usualName = hasHolders ? ownersAddress : fieldOf(column);
      const ruleField = ruleFields
        .filter((field) => !(hasHolders && /^(name|address|place)$/.test(field)))
        .find((field) => normalizeHeader(field) === normalizeHeader(stripHeaderRemarks(column)));
      const preferredName = [ownersAddress && usualName, ruleField, usualName].find(
        (candidate) => candidate && !usedNames.has(candidate),
      );
      const name = fieldNameOf(preferredName ?? column, (candidate) => usedNames.has(candidate));
      usedNames.add(name);
      return [name, areMostlyDates(cells) ? { date: column } : [column]];
    });
  return Object.fromEntries([...fields, ...multiColumnFields]);
}

const childPrefixPattern = /^(child|baby|kind|enfant|birth)(['’]s)?( details| particulars)? /i;
