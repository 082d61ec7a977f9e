/** Areas that are written in several columns: hectares, ares and centiares, or acres, roods and perches. */

import { squareMetersPerUnit } from "@attestry/core/internal/area";
import { isEmptyPlaceholder } from "../table/cells/no-value.ts";
import type { Table } from "../table/read-table.ts";
import { headerWordsOf } from "./column-units.ts";
import { type Mapping, sourceColumnsOf } from "./mapping.ts";
import { createAnswer, createIgnoreAnswer, UnreadableRowError } from "./mapping-question.ts";
import { positionsOf } from "./row-cells.ts";

const squareMetersPerAcre = squareMetersPerUnit.acres;
/** The units of each system, the largest first: the last word of a header, and its square meters. */
const unitSystems: readonly (readonly (readonly [head: RegExp, size: number])[])[] = [
  [[/\b(ha|hectares?|hektar)$/, 10_000], [/\b(a|ar|ares?)$/, 100], [/\b(ca|centiares?|m2|qm)$/, 1]],
  [[/\b(a|ac|acres?)$/, squareMetersPerAcre], [/\b(r|roods?)$/, squareMetersPerAcre / 4], [/\b(p|perch(es)?|poles?)$/, squareMetersPerAcre / 160]],
]; // biome-ignore format: a table

/** The square meters of each column's unit; undefined unless they are two or three descending units of one system. */
function unitSizesOf(columns: readonly string[]): number[] | undefined {
  if (columns.length < 2) return undefined;
  return unitSystems
    .map((units) =>
      columns.map((column) => units.find(([headerPattern]) => headerPattern.test(headerWordsOf(column)))?.[1] ?? 0),
    )
    .find((sizes) => sizes.every((size, index) => size > 0 && size < (sizes[index - 1] ?? Infinity)));
}

const readParts = (cells: readonly string[], positions: readonly number[]): string[] =>
  positions.map((index) => cells[index]?.trim() ?? "").map((part) => (isEmptyPlaceholder(part) ? "" : part));

/** A part is less than one of the unit before it, and only the last one may have decimals. */
function findBadPart(parts: readonly string[], sizes: readonly number[]): string | undefined {
  return parts.find(
    (part, index) =>
      !(index === parts.length - 1 ? /^(\d+([.,]\d\d?)?)?$/ : /^\d*$/).test(part) ||
      amountOf(part) >= Math.round((sizes[index - 1] ?? Infinity) / (sizes[index] ?? 1)),
  );
}

const amountOf = (part: string): number => Number(part.replace(",", "."));

/** Neighboring columns with the parts of one area; none if they seem to hold the same area in several units. */
export function findAreaParts(table: Table): string[] {
  const runs = [3, 2].flatMap((length) => table.columns.map((_, index) => table.columns.slice(index, index + length)));
  const partColumns = runs
    .toSorted((a, b) => b.length - a.length)
    .find((run) => {
      const sizes = unitSizesOf(run);
      const [subject, ...otherSubjects] = run.map((column) => headerWordsOf(column).replace(/ ?\w+$/, ""));
      if (sizes === undefined || otherSubjects.some((otherSubject) => otherSubject !== "" && otherSubject !== subject))
        return false;
      const positions = positionsOf(table, run);
      const rows = table.rows.slice(0, 200).map(({ cells }) => readParts(cells, positions));
      const nonZeroRows = rows.filter((parts) => parts.some((part) => /[1-9]/.test(part)));
      return nonZeroRows.filter((parts) => findBadPart(parts, sizes) === undefined).length * 2 > nonZeroRows.length;
    });
  return partColumns ?? [];
}

/**
 * Returns a function that adds up the parts to square meters or acres, without rounding, or throws
 * `UnreadableRowError`. Undefined for other areas.
 */
export function createAreaPartsReader(
  table: Table,
  { area }: Mapping,
): ((cells: readonly string[]) => string) | undefined {
  const sizes = unitSizesOf(sourceColumnsOf(area));
  const positions = positionsOf(table, area);
  if (sizes === undefined) return undefined;
  return (cells) => {
    const parts = readParts(cells, positions);
    const badPart = findBadPart(parts, sizes);
    if (badPart !== undefined) throw new UnreadableRowError(["area-part", badPart, sourceColumnsOf(area).join(", ")]);
    const squareMeters = parts.reduce((sum, part, index) => sum + amountOf(part) * (sizes[index] ?? 0), 0);
    const [unit, decimals] = Number.isInteger(sizes[0]) ? (["m2", 2] as const) : (["acres", 7] as const);
    return `${Number((squareMeters / squareMetersPerUnit[unit]).toFixed(decimals))} ${unit}`;
  };
}

/** Returns a function that asks about a row's parts of an area, if the mapping has only some of them. */
export function createAreaPartsCheck(
  table: Table,
  { area, ignore }: Mapping,
): (cells: readonly string[]) => UnreadableRowError | undefined {
  const parts = area === undefined ? [] : findAreaParts(table);
  const partPositions = positionsOf(table, parts);
  const mappedPositions = positionsOf(table, area);
  const handledPositions = [...mappedPositions, ...positionsOf(table, ignore)];
  const unmappedPositions = partPositions.some((index) => mappedPositions.includes(index))
    ? partPositions.filter((index) => !handledPositions.includes(index))
    : [];
  const question = new UnreadableRowError(["area-parts"], {
    code: "area-parts",
    about: parts.join(", "),
    answers: [
      createAnswer("yes", { area: parts }),
      createIgnoreAnswer(...unmappedPositions.flatMap((index) => table.columns[index] ?? [])),
    ],
  });
  return (cells) => (unmappedPositions.some((index) => /[1-9]/.test(cells[index] ?? "")) ? question : undefined);
}
