/** Reads a row's parcel and its area. A bare number is taken as square meters only if nothing suggests another unit. */

import {
  type AreaUnit,
  type ParcelArea,
  parseFigure,
  squareMetersOf,
  squareMetersPerUnit,
} from "@attestry/core/internal/area";
import { isInDegrees, type Polygon, readShape } from "../outline/polygons.ts";
import { createEmptyTest } from "../table/cells/no-value.ts";
import { isSameName, type Table } from "../table/read-table.ts";
import type { Reason } from "../words/reason.ts";
import { createAreaPartsCheck, createAreaPartsReader } from "./area-parts.ts";
import { areaUnitOf, headerWordsOf, isBareNumber } from "./column-units.ts";
import { statedAreaColumn } from "./export-table.ts";
import { type CellReader, headerOf, type Mapping, type ReaderFactory, unansweredPlaceholder } from "./mapping.ts";
import { createAnswer, type MappingQuestion, UnreadableRowError } from "./mapping-question.ts";
import type { ParsedRow } from "./merge-rows.ts";
import { type DecimalMark, inferDecimalMark, isAreaUnit, parseAreaCell } from "./parse-number.ts";

export interface ParcelReader {
  /** The number is empty if the row has only an area. @throws UnreadableRowError */
  read(cells: readonly string[]): ParsedRow["parcel"];
  readonly notes: readonly Reason[];
}

/** How many rows are sampled to infer a column's unit. */
const sampleSize = 200;

export function createParcelReader(
  table: Table,
  createTextReader: ReaderFactory,
  mapping: Mapping,
  decimal?: DecimalMark,
): ParcelReader {
  const readNumber = createTextReader(mapping.parcel);
  const readStatedUnit = createTextReader(mapping.areaUnit);
  const [column = "", secondColumn] = Array.isArray(mapping.area) ? mapping.area : [];
  const isExport = secondColumn === statedAreaColumn;
  const readAreaText = createTextReader(isExport ? [column] : mapping.area);
  const readExportedArea = createTextReader(isExport ? [secondColumn] : undefined);
  const isEmpty = createEmptyTest(mapping.empty, column, "code");
  const readArea: CellReader = (cells) => (isEmpty(readAreaText(cells)) ? "" : readAreaText(cells));
  const usesDecimalPoint = mapping.area === undefined || table.numeric?.some((name) => isSameName(name, column));
  const decimalMark = usesDecimalPoint
    ? "."
    : (decimal ?? mapping.decimal ?? inferDecimalMark(table.rows.map(({ cells }) => readArea(cells))));
  const isUnitUnanswered =
    mapping.areaUnit !== undefined && "text" in mapping.areaUnit && mapping.areaUnit.text === unansweredPlaceholder;
  const isUnitStated = mapping.areaUnit !== undefined && !isUnitUnanswered;
  const headerUnit = areaUnitOf(headerOf(mapping.area));
  const readAreaParts = createAreaPartsReader(table, mapping);
  const checkAreaParts = createAreaPartsCheck(table, mapping);
  const isUnitKnown =
    column === "" || readAreaParts !== undefined || mapping.isOwn === true || isUnitStated || headerUnit !== undefined;
  const inferred = isUnitKnown
    ? { unit: headerUnit ?? "" }
    : inferUnit(table, createTextReader, mapping, { column, readArea, decimalMark, isUnitUnanswered });
  const decimalMarkAnswers = [".", ","].map((separator) => createAnswer("mark", { decimal: separator }, separator));
  const decimalMarkQuestion: MappingQuestion = { code: "mark", about: column, answers: decimalMarkAnswers };
  const readAreaWithUnit = (cells: readonly string[]): string => {
    const cell = readArea(cells);
    if (!isBareNumber(cell)) return cell;
    if (!/[1-9]/.test(cell)) return "";
    if ("why" in inferred) throw new UnreadableRowError(inferred.why, inferred.question);
    const unit = (isUnitStated && readStatedUnit(cells)) || inferred.unit;
    if (isUnitStated && unit === "") throw new UnreadableRowError(["no-unit", cell]);
    return `${cell} ${unit}`.trim();
  };
  const parse = (text: string, mark: DecimalMark | undefined): ParcelArea | undefined => {
    if (text === "") return undefined;
    const area = parseAreaCell(text, mark);
    if ("reason" in area) throw new UnreadableRowError(area.reason, area.isAmbiguous && decimalMarkQuestion);
    return squareMetersOf(area) > 0 ? area : undefined;
  };
  return {
    notes: "note" in inferred ? [inferred.note] : [],
    read(cells) {
      const question = checkAreaParts(cells);
      if (question !== undefined) throw question;

      const area = readAreaParts ? parse(readAreaParts(cells), ".") : parse(readAreaWithUnit(cells), decimalMark);
      const exportedArea = parse(readExportedArea(cells), ".");
      if (area && exportedArea && area.area !== exportedArea.area)
        throw new UnreadableRowError(["areas-differ", readArea(cells), readExportedArea(cells)]);

      const parcel = { number: readNumber(cells), ...(exportedArea ?? area) };
      return parcel.number === "" && parcel.area === undefined ? undefined : parcel;
    },
  };
}

interface AreaColumn {
  readonly column: string;
  readonly readArea: CellReader;
  readonly decimalMark: DecimalMark | undefined;
  /** Whether the mapping has "?" as the unit. A mapping without any unit implies square meters. */
  readonly isUnitUnanswered: boolean;
}

type UnitInference =
  | { readonly unit: string }
  | { readonly unit: string; readonly note: Reason }
  | { readonly why: Reason; readonly question: MappingQuestion };

const candidateUnits = ["m2", "sq ft", "acres", "ha", "ares"] as const;

/**
 * Infers the unit of a column whose header names none. If it cannot, returns the message with which the rows are
 * refused.
 */
function inferUnit(
  table: Table,
  createTextReader: ReaderFactory,
  mapping: Mapping,
  { column, readArea, decimalMark, isUnitUnanswered }: AreaColumn,
): UnitInference {
  const unitColumn = findUnitColumn(table);
  const createUnitQuestion = (reason: Reason): UnitInference => {
    const answers = candidateUnits.map((candidateUnit) =>
      createAnswer("unit", { areaUnit: { text: candidateUnit } }, candidateUnit),
    );
    if (unitColumn !== undefined) answers.unshift(createAnswer("column", { areaUnit: unitColumn }, unitColumn));
    return { why: reason, question: { code: "unit", about: column, answers } };
  };
  if (unitColumn !== undefined) return createUnitQuestion(["unit-column", unitColumn]);
  const readOutline = createTextReader(mapping.fields?.["outline"] ?? mapping.fields?.["geometry"]);
  const sampleInterval = Math.ceil(table.rows.length / sampleSize);
  const sample = table.rows.flatMap((row, index) => {
    const value =
      index % sampleInterval === 0 &&
      isBareNumber(readArea(row.cells)) &&
      Number(parseFigure(readArea(row.cells), decimalMark ?? "."));
    return value ? [{ value, outlineArea: outlineAreaOf(readOutline(table.converted?.(row) ?? row.cells)) }] : [];
  });
  const samplesWithOutline = sample.filter(({ outlineArea }) => outlineArea > 0);
  const fitsOutlines = (unit: AreaUnit): boolean =>
    samplesWithOutline.filter(
      ({ value, outlineArea }) => Math.abs((value * squareMetersPerUnit[unit]) / outlineArea - 1) < 0.1,
    ).length *
      2 >
    samplesWithOutline.length;
  const unit = candidateUnits.find(fitsOutlines);
  if (unit === "m2") return { unit };
  if (unit !== undefined && isUnitUnanswered) return { unit, note: ["unit-fits", column, unit] };
  if (unit !== undefined) return createUnitQuestion(["unit-drawn", column, unit]);
  // A column that a GIS computed, such as Shape_Area, is in the unit of the map's coordinate system. Values that are
  // mostly below 10 suggest acres or hectares: few parcels are smaller than 10 m².
  const isDoubtful =
    /^(shape|st) ?(st ?)?are/.test(headerWordsOf(column)) ||
    /[([].*\p{L}.*[)\]]| (in|en) \p{L}/u.test(column) ||
    sample.filter(({ value }) => value < 10).length * 2 > sample.length;
  return isUnitUnanswered || isDoubtful ? createUnitQuestion(["unit-unsaid", column]) : { unit: "" };
}

/**
 * Finds a column of area units, such as UNITS with the value AC, even if it is ignored. A column of apartment
 * units, with values such as "A", does not count.
 */
function findUnitColumn({ columns, rows }: Table): string | undefined {
  return columns.find(
    (column, index) =>
      /(units?|uom|einheit|unite|unidad|measure)\b/.test(headerWordsOf(column)) &&
      rows.some(({ cells }) => {
        const cell = cells[index]?.trim() ?? "";
        return isAreaUnit(cell) || (/^[AS]$/.test(cell) && /area|lot|land|size/i.test(column));
      }),
  );
}

const metersPerDegree = 111_195;

/**
 * The area of the outline in a cell, in square meters and accurate to about one percent; 0 if the cell has no outline.
 */
function outlineAreaOf(cell: string): number {
  const shape = readShape(cell);
  if (shape.kind !== "area") return 0;
  const latitude = shape.polygons[0]?.[0]?.[0]?.[1] ?? 0;
  const scale = isInDegrees(shape.polygons) ? metersPerDegree ** 2 * Math.cos((latitude * Math.PI) / 180) : 1;
  const signedAreas = shape.polygons.flatMap((rings) =>
    rings.map((ring, index) => (index === 0 ? 1 : -1) * ringAreaOf(ring)),
  );
  return scale * signedAreas.reduce((sum, area) => sum + area, 0);
}

function ringAreaOf(ring: Polygon[number]): number {
  const [[left, bottom] = [0, 0]] = ring;
  const doubleArea = ring.reduce((sum, [x, y], index) => {
    const [nextX, nextY] = ring[index + 1] ?? [x, y];
    return sum + (x - left) * (nextY - bottom) - (nextX - left) * (y - bottom);
  }, 0);
  return Math.abs(doubleArea) / 2;
}
