/** Finds rows that the table calls sealed, since the public would otherwise see their records. */

import { isEmptyPlaceholder, isNegativeAnswer } from "../table/cells/no-value.ts";
import type { Table } from "../table/read-table.ts";
import { headerWordsOf } from "./column-units.ts";
import type { Mapping } from "./mapping.ts";
import { createCellReader } from "./mapping.ts";
import { positionsOf } from "./row-cells.ts";
import { findForeignColumns, type StandingTerms } from "./standing.ts";
import { createRefusal, type UnmappedColumn } from "./unmapped-columns.ts";

/** For headers without their spaces. The surest pattern comes first. */
const sealHeaderPatterns = [
  /^(is|case|order|record)?(sealed|underseal)(flag|ind|indicator|yn|yesno|case|order|record|fromthepublic)?$/,
  /^(is|case|order|record)?seal(flag|ind|yn|case|fromthepublic)$/,
  /^(is|date|case|order|record)?(seal(ed)?|impounded)(on|date|dt|flag|ind|yn|case|fromthepublic)?$/,
  /^(is|date|case|order|record)?(confidential|restricted)(on|date|dt|flag|ind|yn|case)?$|^hiddenfromthepublic$/,
];
/** "Confidential" is missing, because it often stands for one withheld value, such as an address. */
const sealedCellPattern = /^(sealed|under seal|impounded)$/i;

/** The header that most likely marks sealed records. For example, "Sealed" is chosen before "Restricted". */
export function findSealHeader(headers: readonly string[]): string | undefined {
  return sealHeaderPatterns
    .flatMap((pattern) => headers.filter((header) => pattern.test(headerWordsOf(header).replaceAll(" ", ""))))
    .at(0);
}

const saysYes = (cell: string): boolean => cell !== "" && !isEmptyPlaceholder(cell) && !isNegativeAnswer(cell);

/** The register hides a record unless this field is exactly "no", and tables often have "N" or "0" instead. */
export function spellOutNo([name, value]: readonly [string, string], terms?: StandingTerms): [string, string] {
  return [name, name === terms?.confidentialField && /^(n|0|false)$/i.test(value) ? "no" : value];
}

/** A row that its field hides raises no question. Neither does a mapping with entries, since an entry can be a seal. */
export function findSealColumns(table: Table, mapping: Mapping, terms?: StandingTerms): UnmappedColumn[] {
  if (terms?.confidentialField === undefined || mapping.isOwn || mapping.entry !== undefined) return [];

  const readSecrecy = createCellReader(table, mapping.fields?.[terms.confidentialField]);
  const isHidden = (cells: readonly string[]): boolean => saysYes(readSecrecy?.(cells) ?? "");

  const ignoredPositions = positionsOf(table, mapping.ignore);
  const positions = positionsOf(table, findForeignColumns(table, mapping, terms), mapping.state);

  return positions
    .filter((position) => !ignoredPositions.includes(position))
    .map((position) => {
      const column = table.columns[position] ?? "";
      const isFlag = findSealHeader([column]) !== undefined;
      return {
        column,
        findRefusal(cells) {
          const cell = cells[position]?.trim() ?? "";
          const isSealed = isFlag ? saysYes(cell) : sealedCellPattern.test(cell);
          return isSealed && !isHidden(cells) ? createRefusal("sealed", column, ["sealed", column, cell]) : undefined;
        },
      };
    });
}
