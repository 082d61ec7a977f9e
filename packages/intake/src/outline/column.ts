/**
 * Converts a table's column of outlines to the form that a register stores: one GeoJSON geometry for each record, in
 * degrees.
 */
import { AttestryError } from "@attestry/core";
import type { Table } from "../table/table.ts";
import type { Conversion } from "./coordinates.ts";
import { isInDegrees, type Polygon, readShape, writePolygons } from "./polygons.ts";

/** The `crs` value for coordinates in meters on an office's own grid. Such coordinates are not converted. */
const localGrid = "local";
const degrees = /(CRS:?84|EPSG[:/\d.]*[:/]4326)$/i;

export interface OutlineColumn {
  readonly column: number;
  /** The user's choice, which overrides the file's. */
  readonly crs?: string | undefined;
  /** The number of the row's record. */
  numberOf(cells: readonly string[]): string;
}

/** Rows with an unreadable outline are added to the table's `faults`. @throws USAGE */
export async function convertOutlines(table: Table, { column, crs, numberOf }: OutlineColumn): Promise<Table> {
  const faults = new Map(table.faults);
  const conversions = new Map<string, Conversion>();
  const notes = new Set(table.notes);

  async function convert(cell: string, row: number): Promise<string> {
    const shape = readShape(cell);
    if (shape.kind === "unreadable") faults.set(row, shape.why);
    if (shape.kind !== "area") return table.crs !== undefined && !degrees.test(table.crs) ? "" : cell;
    const system = crs ?? shape.crs ?? table.crs;
    if (system === undefined || system === localGrid || degrees.test(system)) {
      if (system !== localGrid && !isInDegrees(shape.polygons)) throw notInDegrees(row, shape.polygons);
      return /^\{\s*"(?!type":"GeometryCollection)/.test(cell) ? cell : writePolygons(shape.polygons);
    }
    const conversion = conversions.get(system) ?? (await (await import("./coordinates.ts")).conversionFrom(system));
    conversions.set(system, conversion);
    if (conversion.lacksShift) notes.add(noShift);
    const polygons = shape.polygons.map((rings) => rings.map((ring) => ring.map(conversion.convert)));
    if (!isInDegrees(polygons)) faults.set(row, "its outline lies outside the coordinate system; check --crs");
    return writePolygons(polygons);
  }

  const byNumber = new Map<string, string[]>();
  for (const row of table.rows) {
    const outline = await convert(row.cells[column]?.trim() ?? "", row.row);
    const known = byNumber.get(numberOf(row.cells));
    if (outline === "" || known?.includes(outline) || numberOf(row.cells) === "") continue;
    if (known === undefined) byNumber.set(numberOf(row.cells), [outline]);
    else known.push(outline);
  }
  const joined = new Map([...byNumber].map(([number, outlines]) => [number, joinOutlines(outlines)]));
  const rows = table.rows.map((row) => ({
    ...row,
    cells: Object.assign([...row.cells], { [column]: joined.get(numberOf(row.cells)) ?? "" }),
  }));
  return { ...table, rows, faults, notes: [...notes] };
}

/** A title of several parcels has one outline of several polygons. */
export function joinOutlines(cells: readonly string[]): string {
  if (cells.length === 1) return cells[0] as string;
  const shapes = cells.map(readShape);
  const polygons = shapes.flatMap((shape) => (shape.kind === "area" ? shape.polygons : []));
  const unreadable = cells[shapes.findIndex(({ kind }) => kind === "unreadable")];
  const [crs] = cells.flatMap((cell) => /^SRID=\d+;/i.exec(cell) ?? []);
  if (unreadable !== undefined || polygons.length === 0) return unreadable ?? cells.join("\n");
  if (crs === undefined) return writePolygons(polygons);
  const text = JSON.stringify(polygons.map((rings) => rings.map((ring) => ring.map((point) => point.join(" ")))));
  return `${crs}MULTIPOLYGON${text.replaceAll('"', "").replaceAll("[", "(").replaceAll("]", ")")}`;
}

const noShift =
  "The coordinate system has an older datum whose shift is not known here. Shapes are right, but may lie some hundred meters off. For their true place, convert the file to WGS 84 in QGIS first.";

function notInDegrees(row: number, polygons: readonly Polygon[]): AttestryError {
  const message = `The outline in row ${row} begins at ${polygons[0]?.[0]?.[0]?.join(", ")}, which is not longitude and latitude, and the file names no other coordinate system. Name it, as in --crs EPSG:2272. For meters of your own grid, use --crs ${localGrid}.`;
  return new AttestryError("USAGE", message);
}
