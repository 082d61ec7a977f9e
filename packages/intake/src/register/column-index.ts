/** Finds the column that a mapping names. */

import { hasNoHeader } from "../table/column-names.ts";
import { isSameName, type Table } from "../table/read-table.ts";
import { badSettingError } from "../words/reason.ts";

/** @throws USAGE if the table has no such column, or two that differ */
export function requireColumnIndex({ columns, header, rows }: Table, name: string): number {
  const index = columns.findIndex((column) => isSameName(column, name));
  const lastIndex = columns.findLastIndex((column) => isSameName(column, name));
  if (lastIndex !== index && rows.some(({ cells }) => cells[index] !== cells[lastIndex]))
    throw badSettingError(["two-columns", name]);
  if (index >= 0) return index;
  const mayLackHeader = header?.mayBeData || (hasNoHeader(name) && header?.rows[0] !== undefined);
  throw badSettingError(["no-column", name, columns.join(", "), mayLackHeader ? ["maybe-no-header"] : ""]);
}
