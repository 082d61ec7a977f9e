/**
 * What a workbook shows beside its values: merged cells (ECMA-376 §18.3.1.55), hidden rows and sheets,
 * comments, and text that is struck through.
 */
import type { MergedRange } from "../column-names.ts";
import type { Row } from "../split-rows.ts";
import { type Attributes, listElements, type Parts, readPartOf, visitXml } from "./workbook-xml.ts";

export interface SheetFormatting {
  readonly isHidden: boolean;
  readonly hiddenRows: readonly number[];
  readonly merges: readonly MergedRange[];
  /** By row, the positions of the cells with text that is struck through. */
  readonly struckColumnsByRow: ReadonlyMap<number, readonly number[]>;
  /** The cells that have a comment: "B6". */
  readonly commentedCells: readonly string[];
}

export const emptyFormatting: SheetFormatting = {
  isHidden: false,
  hiddenRows: [],
  merges: [],
  struckColumnsByRow: new Map(),
  commentedCells: [],
};

type ReadPart = (path: string) => string;

/** The positions of a workbook's cell styles and shared strings that are struck through. */
interface StruckParts {
  readonly styles: ReadonlySet<number>;
  readonly strings: ReadonlySet<number>;
}

/** @param parts the workbook's files @throws USAGE_FILE */
export function listSheets(parts: Parts): { name: string; path: string; isHidden: boolean }[] {
  const links = listElements(readPartOf(parts, "xl/_rels/workbook.xml.rels"), "Relationship");
  const targets = new Map(links.map(({ Id, Target }) => [Id, Target]));
  return listElements(readPartOf(parts, "xl/workbook.xml"), "sheet").map(({ id, name = "", state = "" }) => ({
    name,
    path: `xl/${targets.get(id)?.replace(/^\/xl\//, "")}`,
    isHidden: /hidden/i.test(state),
  }));
}

/** The formatting of each sheet, by its name. @throws USAGE_FILE */
export function readFormatting(parts: Parts): Map<string, SheetFormatting> {
  const readPart: ReadPart = (path) => readPartOf(parts, path);
  const struck = {
    styles: findStruckStyles(readPart("xl/styles.xml")),
    strings: findStruckItems(readPart("xl/sharedStrings.xml"), "sst"),
  };

  return new Map(
    listSheets(parts).map(({ name, path, isHidden }) => {
      const xml = readPart(path);
      const rows = xml.includes("hidden") ? listElements(xml, "row") : [];
      const formatting = {
        isHidden,
        hiddenRows: rows.filter(({ hidden }) => isTrue(hidden)).map(({ r }) => Number(r)),
        merges: listElements(xml, "mergeCell").flatMap(({ ref = "" }) => parseMergeRange(ref)),
        struckColumnsByRow: findStruckCells(xml, struck),
        commentedCells: listCommentedCells(readPart, path),
      };
      return [name, formatting];
    }),
  );
}

const isTrue = (value: string | undefined): boolean => value === "1" || value === "true";
const isStrikeOn = ({ val = "true" }: Attributes): boolean => isTrue(val);

function listCommentedCells(readPart: ReadPart, sheetPath: string): string[] {
  return listElements(readPart(sheetPath.replace(/[^/]+$/, "_rels/$&.rels")), "Relationship")
    .filter(({ Type }) => Type?.endsWith("/comments"))
    .flatMap(({ Target = "" }) => listElements(readPart(Target.replace(/^(\.\.|\/xl)\//, "xl/")), "comment"))
    .map(({ ref = "" }) => ref);
}

function findStruckStyles(xml: string): Set<number> {
  const fonts = findStruckItems(xml, "fonts");
  const styles = listElements(xml, "xf", "cellXfs");
  return new Set(styles.flatMap(({ fontId = 0 }, index) => (fonts.has(Number(fontId)) ? index : [])));
}

/** The positions of the items of a list, such as its fonts, that are struck through in whole or in part. */
function findStruckItems(xml: string, list: "fonts" | "sst"): Set<number> {
  const positions = new Set<number>();
  let position = -1;
  if (!xml.includes("strike")) return positions;
  visitXml(xml, {
    onElement(name, readAttributes, ancestors) {
      if (ancestors.at(-1) === list) position++;
      else if (name === "strike" && ancestors.includes(list) && isStrikeOn(readAttributes())) positions.add(position);
    },
  });
  return positions;
}

/** A cell is struck through by its style, by its shared string, or in a run of its own text. */
function findStruckCells(xml: string, { styles, strings }: StruckParts): Map<number, number[]> {
  const columnsByRow = new Map<number, number[]>();
  if (styles.size === 0 && strings.size === 0 && !xml.includes("strike")) return columnsByRow;

  const places = new Set<string | undefined>();
  let cell: Attributes = {};
  visitXml(xml, {
    onElement(name, readAttributes, ancestors) {
      if (name === "c") cell = readAttributes();
      if (name === "c" && styles.has(Number(cell["s"] ?? 0))) places.add(cell["r"]);
      if (name === "strike" && ancestors.includes("c") && isStrikeOn(readAttributes())) places.add(cell["r"]);
    },
    onText(text, ancestors) {
      if (ancestors.at(-1) === "v" && cell["t"] === "s" && strings.has(Number(text))) places.add(cell["r"]);
    },
  });

  for (const place of places) {
    const [, letters = "", row] = /^([A-Z]+)(\d+)$/.exec(place ?? "") ?? [];
    columnsByRow.set(Number(row), [...(columnsByRow.get(Number(row)) ?? []), columnIndexOf(letters)]);
  }
  return columnsByRow;
}

/** A column's position by its letters: 0 for A. */
export function columnIndexOf(letters: string): number {
  let column = 0;
  for (const letter of letters) column = column * 26 + letter.charCodeAt(0) - 64;
  return column - 1;
}

function parseMergeRange(text: string): MergedRange[] {
  const [, left = "", top, right = "", bottom] = /^([A-Z]+)(\d+):([A-Z]+)(\d+)$/.exec(text) ?? [];
  return left === ""
    ? []
    : [{ top: Number(top), bottom: Number(bottom), left: columnIndexOf(left), right: columnIndexOf(right) }];
}

/** Gives each row the value of a cell that is merged over it, as a title's number is over its owners' rows. */
export function fillMergedCells(
  rows: readonly Row[],
  merges: readonly MergedRange[],
): { rows: Row[]; filledMerges: MergedRange[] } {
  const cellsByRow = new Map(rows.map(({ row, cells }) => [row, cells]));
  const lastRow = rows.at(-1)?.row ?? 0;
  const filledMerges: MergedRange[] = [];
  for (const merge of merges) {
    const { top, bottom, left } = merge;
    const value = cellsByRow.get(top)?.[left];
    if (!value || bottom === top) continue;
    filledMerges.push(merge);
    for (let row = top + 1; row <= Math.min(bottom, lastRow); row++) {
      const cells = cellsByRow.get(row);
      if (cells?.[left] === "") cellsByRow.set(row, cells.with(left, value));
    }
  }
  return { rows: [...cellsByRow].map(([row, cells]) => ({ row, cells })), filledMerges };
}
