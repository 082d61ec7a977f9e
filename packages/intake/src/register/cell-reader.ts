/** Reads the text that a mapping takes from a row. */

import { decodeCsvCell } from "@attestry/core/internal/cell";
import type { Table } from "../table/read-table.ts";
import { requireColumnIndex } from "./column-index.ts";
import { createDayReader } from "./day-reader.ts";
import type { CellReader, ColumnSource, ToMappingPatch } from "./mapping.ts";

/**
 * Returns a function that reads a row's text for a source, or throws `UnreadableRowError`.
 * @throws USAGE for a column that the table does not have
 */
export function createCellReader(
  table: Table,
  source: ColumnSource | undefined,
  toPatch?: ToMappingPatch,
): CellReader | undefined {
  if (source === undefined) return undefined;
  if ("text" in source) return () => source.text;
  if ("date" in source) return createDayReader(table, source, toPatch);
  const positions = source.map((name) => requireColumnIndex(table, name));
  const decode = table.separator === undefined ? (cell: string) => cell : decodeCsvCell;
  return (cells) =>
    positions
      .map((index) => decode(cells[index]?.trim() ?? ""))
      .filter((text) => text !== "")
      .join(" ");
}
