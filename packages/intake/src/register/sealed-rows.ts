/** Finds rows that the table calls sealed, since the public would otherwise see their records. */

import { isEmptyPlaceholder, isNegativeAnswer } from "../table/cells/no-value.ts";
import type { Table } from "../table/read-table.ts";
import { headerWordsOf } from "./column-units.ts";
import type { Mapping } from "./mapping.ts";
import { positionsOf } from "./row-cells.ts";
import { findForeignColumns, type StandingTerms } from "./standing.ts";
import { createRefusal, type UnmappedColumn } from "./unmapped-columns.ts";

const sealHeaderPattern =
  /^(is |date |case |order |record )?(seal(ed)?|impounded|confidential|restricted)( on| date| dt| flag| ind| y n| case)?$/;
/** "Confidential" is missing, because it often stands for one withheld value, such as an address. */
const sealedCellPattern = /^(sealed|under seal|impounded)$/i;

/** A mapping that hides records, by a field or by an entry such as a seal, raises no question. */
export function findSealColumns(table: Table, mapping: Mapping, terms?: StandingTerms): UnmappedColumn[] {
  if (terms?.confidentialField === undefined || mapping.isOwn) return [];
  if (mapping.fields?.[terms.confidentialField] !== undefined || mapping.entry !== undefined) return [];

  const ignoredPositions = positionsOf(table, mapping.ignore);
  const positions = positionsOf(table, findForeignColumns(table, mapping, terms), mapping.state);

  return positions
    .filter((position) => !ignoredPositions.includes(position))
    .map((position) => {
      const column = table.columns[position] ?? "";
      const isFlag = sealHeaderPattern.test(headerWordsOf(column));
      return {
        column,
        findRefusal(cells) {
          const cell = cells[position]?.trim() ?? "";
          const isSet = cell !== "" && !isEmptyPlaceholder(cell) && !isNegativeAnswer(cell);
          const isSealed = isFlag ? isSet : sealedCellPattern.test(cell);
          return isSealed ? createRefusal("sealed", column, ["sealed", column, cell]) : undefined;
        },
      };
    });
}
